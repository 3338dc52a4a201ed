package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class SignalsTest {

  @Test
  @DisplayName("a group that is killed ends with all its processes")
  void killGroup() throws Exception {
    Process leader = joining(0);
    Process member = joining(leader.pid());
    assertTrue(Signals.killGroup(leader.pid()));
    assertEquals(128 + 9, leader.waitFor());
    assertEquals(128 + 9, member.waitFor());
    assertFalse(Signals.killGroup(leader.pid()));
  }

  @Test
  @DisplayName("a process is sent a signal, and another one with its number is not")
  void send() throws Exception {
    Process process = new ProcessBuilder("sleep", "600").start();
    ProcessIdentity identity = ProcessIdentity.of(process.pid()).orElseThrow();
    ProcessIdentity earlier =
        new ProcessIdentity(process.pid(), identity.startTicks() - 1, identity.boot());
    assertFalse(Signals.send(earlier, Signal.KILL));
    assertTrue(process.isAlive());
    assertTrue(Signals.send(identity, Signal.TERM));
    assertEquals(128 + 15, process.waitFor());
    assertFalse(Signals.send(identity, Signal.TERM));
  }

  @ParameterizedTest
  @DisplayName("there is no way to name all processes")
  @ValueSource(longs = {1, 0, -7, 1L << 32})
  void all(long leader) {
    assertThrows(IllegalArgumentException.class, () -> Signals.killGroup(leader));
  }

  @ParameterizedTest
  @DisplayName("signals have the numbers of the system's kill command")
  @CsvSource({"HUP", "INT", "QUIT", "ABRT", "KILL", "TERM", "STOP", "CONT"})
  void numbers(Signal signal) throws Exception {
    assertEquals(Programs.run("sh", "-c", "kill -l " + signal.number()).strip(), signal.name());
  }

  /**
   * Starts a process in a group, or in a new one for 0. It is a child of this process, so its end
   * does not depend on when the init process reaps orphans.
   */
  private static Process joining(long group) throws IOException {
    String program = "import os; os.setpgid(0, " + group + "); print('in', flush=True); input()";
    Process process = new ProcessBuilder("python3", "-c", program).start();
    assertEquals("in", process.inputReader().readLine());
    return process;
  }
}
