package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProcessIdentityTest {

  @Test
  @DisplayName("a process keeps its identity until it has ended")
  void untilItEnds() throws Exception {
    Process process = new ProcessBuilder("sleep", "600").start();
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    assertEquals(Optional.of(identity), ProcessIdentity.of(process.pid()));
    assertEquals(Programs.run("cat", "/proc/sys/kernel/random/boot_id").strip(), identity.boot());
    assertTrue(identity.isPresent());
    process.destroyForcibly().waitFor();
    assertFalse(identity.isPresent());
    assertEquals(Optional.empty(), ProcessIdentity.of(process.pid()));
  }

  @Test
  @DisplayName("the time of the start is the one that ps works with, whatever the program's name")
  void strangeName(@TempDir Path folder) throws Exception {
    Path program = Files.copy(Path.of("/bin/sleep"), folder.resolve("a) S (b"));
    double before = uptimeSeconds();
    Process process = new ProcessBuilder(program.toString(), "600").start();
    try {
      long ticksPerSecond = Long.parseLong(Programs.run("getconf", "CLK_TCK").strip());
      double now = uptimeSeconds();
      double started =
          (double) ProcessIdentity.of(process.pid()).orElseThrow().startTicks() / ticksPerSecond;
      assertTrue(started <= now && started > before - 1, started + " of " + now);
    } finally {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  @DisplayName("a number that no process has gives no identity")
  void nobody() throws Exception {
    assertEquals(Optional.empty(), ProcessIdentity.of(0));
    assertEquals(Optional.empty(), ProcessIdentity.of(Long.MAX_VALUE));
    assertFalse(new ProcessIdentity(-1, 0, "").isPresent());
  }

  private static double uptimeSeconds() throws IOException {
    String uptime = Files.readString(Path.of("/proc/uptime"));
    return Double.parseDouble(uptime.substring(0, uptime.indexOf(' ')));
  }
}
