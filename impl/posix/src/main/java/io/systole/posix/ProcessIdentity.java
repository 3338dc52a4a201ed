package io.systole.posix;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * A process that can be recognized later, also by another process and after a reboot. The kernel
 * uses the numbers of processes again, and after a reboot two processes may have started after the
 * same time.
 *
 * @param pid its number
 * @param startTicks when it started, in clock ticks since the machine started
 * @param boot the kernel's identifier of that start of the machine
 */
public record ProcessIdentity(long pid, long startTicks, String boot) {

  private static final Path BOOT = Path.of("/proc/sys/kernel/random/boot_id");

  /**
   * The process that has this number now.
   *
   * @return empty if there is none
   * @throws IOException if {@code /proc} can't be read
   */
  public static Optional<ProcessIdentity> of(long pid) throws IOException {
    String boot = ProcessStatus.read(BOOT).strip();
    return ProcessStatus.of(pid).map(status -> new ProcessIdentity(pid, status.startTicks(), boot));
  }

  /**
   * Whether this very process is still there. A process that has ended is there until its parent
   * has taken its exit status.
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
