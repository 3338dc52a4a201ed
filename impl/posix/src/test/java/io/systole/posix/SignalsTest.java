package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.BufferedReader;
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
    Group group = Group.start("sleep 600 & echo $!; wait");
    assertTrue(Signals.killGroup(group.leader().pid()));
    assertEquals(128 + 9, group.leader().waitFor());
    group.child().onExit().join();
    assertFalse(Signals.killGroup(group.leader().pid()));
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

  /** A process group with its leader and one more process, whose number the leader prints. */
  private record Group(Process leader, ProcessHandle child) {

    static Group start(String script) throws IOException {
      Process leader = new ProcessBuilder("setsid", "sh", "-c", script).start();
      BufferedReader said = leader.inputReader();
      return new Group(leader, ProcessHandle.of(Long.parseLong(said.readLine())).orElseThrow());
    }
  }
}
