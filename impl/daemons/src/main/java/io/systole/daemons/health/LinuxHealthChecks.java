package io.systole.daemons.health;

import io.systole.posix.PrivateFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.UserPrincipalNotFoundException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The health checks of a Linux machine. All of them may block. */
final class LinuxHealthChecks {

  private static final Pattern MEMORY =
      Pattern.compile("MemTotal: *(\\d+).*?MemAvailable: *(\\d+)", Pattern.DOTALL);

  /**
   * Health turns yellow below 512 MiB of available memory, and red below 128 MiB. Both limits are
   * lower on small hosts.
   */
  private static final long LOW_MEBIBYTES = 512;

  private static final int LOW_PART = 20;

  private LinuxHealthChecks() {}

  /** Checks that the disk can write and sync {@code file}. */
  static Optional<Symptom> disk(Path file) throws IOException {
    try (FileChannel channel =
        PrivateFiles.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      int _ = channel.write(ByteBuffer.allocate(1));
      channel.force(false);
    }
    return Optional.empty();
  }

  /** Looks up a nonexistent user, which checks that every user database (e.g. LDAP) responds. */
  static Optional<Symptom> users() throws IOException {
    try {
      var _ =
          FileSystems.getDefault()
              .getUserPrincipalLookupService()
              .lookupPrincipalByName("systole-health-check");
    } catch (UserPrincipalNotFoundException expected) {
      // Expected: the name is made up. The check only tests that the lookup does not hang.
    }
    return Optional.empty();
  }

  /** Checks that systemd responds. Any answer will do, even a refusal. */
  static Optional<Symptom> systemd() throws IOException {
    if (Files.isDirectory(Path.of("/run/systemd/system"))) {
      ProcessBuilder question =
          new ProcessBuilder("systemctl", "is-system-running")
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD);
      question.environment().remove("NOTIFY_SOCKET");
      try {
        int _ = question.start().waitFor();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
    return Optional.empty();
  }

  static Optional<Symptom> memory(String meminfo) {
    Matcher found = MEMORY.matcher(meminfo);
    if (!found.find()) {
      return Optional.empty();
    }
    long low = Math.min(LOW_MEBIBYTES, Long.parseLong(found.group(1)) / 1024 / LOW_PART);
    long available = Long.parseLong(found.group(2)) / 1024;
    // Name the limit, not the free memory: each change of this text makes the DC plan again.
    if (available < low / 4) {
      return Symptom.red("less than " + low / 4 + " MiB are available");
    }
    return available < low
        ? Symptom.yellow("less than " + low + " MiB are available")
        : Optional.empty();
  }
}
