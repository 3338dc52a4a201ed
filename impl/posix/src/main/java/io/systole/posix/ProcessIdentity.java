package io.systole.posix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Identifies a process so that it can be recognized later, also by another process and after a
 * reboot. The kernel reuses process ids, and processes of different boots may have equal start
 * ticks.
 *
 * @param startTicks the start time, in clock ticks since the machine's boot
 * @param boot the kernel's id of that boot
 */
public record ProcessIdentity(long pid, long startTicks, String boot) {

  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  /**
   * The identity of the process that currently has the id {@code pid}.
   *
   * @return empty if there is no such process
   * @throws IOException if {@code /proc} can't be read
   */
  public static Optional<ProcessIdentity> of(long pid) throws IOException {
    String boot = ProcessStatus.read(BOOT).strip();
    return ProcessStatus.of(pid).map(status -> new ProcessIdentity(pid, status.startTicks(), boot));
  }

  /**
   * Whether exactly this process still exists. An ended process exists until its parent reaps it.
   *
   * @throws PosixException if {@code /proc} can't be read
   */
  public boolean isPresent() throws PosixException {
    try {
      return of(pid).equals(Optional.of(this));
    } catch (IOException e) {
      throw new PosixException("can't read /proc: " + e, "mount it (mount -t proc proc /proc)", e);
    }
  }
}
