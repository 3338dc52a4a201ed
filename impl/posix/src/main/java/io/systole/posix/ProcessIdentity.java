package io.systole.posix;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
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

  private static final Path PROC = Path.of("/proc");
  private static final Path BOOT = PROC.resolve("sys/kernel/random/boot_id");
  private static final int MAX_BYTES = 4096;
  private static final Splitter FIELDS = Splitter.on(' ');

  /** {@code starttime} is field 22 of proc_pid_stat(5). Field 3 is the first after the name. */
  private static final int START = 22 - 3;

  /**
   * The process that has this number now.
   *
   * @return empty if there is none
   * @throws IOException if {@code /proc} can't be read
   */
  public static Optional<ProcessIdentity> of(long pid) throws IOException {
    Optional<String> status = status(pid);
    if (status.isEmpty()) {
      return Optional.empty();
    }
    // The name stands in parentheses and may itself contain parentheses and spaces.
    String afterName = status.get().substring(status.get().lastIndexOf(')') + 2);
    long startTicks = Long.parseLong(FIELDS.splitToList(afterName).get(START));
    return Optional.of(new ProcessIdentity(pid, startTicks, read(BOOT).strip()));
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

  private static Optional<String> status(long pid) throws IOException {
    try {
      return Optional.of(read(PROC.resolve(pid + "/stat")));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (IOException e) {
      // A process that ends between the opening and the reading makes the reading fail with ESRCH.
      if (Files.exists(PROC.resolve("self")) && !Files.exists(PROC.resolve(Long.toString(pid)))) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /**
   * Reads a file of the kernel at once. {@link Files#readString} begins with a single byte, and
   * some of these files have no more to give after the first read.
   */
  private static String read(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1);
    }
  }
}
