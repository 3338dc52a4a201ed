package io.systole.daemons.executor;

import static io.systole.daemons.executor.ExecutorNode.execute;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.ipc.IpcException;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.Secrets;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Orders a real executor process, which runs real agents, and kills it. */
@Timeout(Timeouts.HANG_SECONDS)
@Tag("slow")
final class ExecutorRoleTest {

  @TempDir Path folder;

  @Test
  void ordersAreCarriedOutAndToldAndRemembered() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "monitor", 0));
      assertEquals("a_monitor_0 0:7", node.next());
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      node.order(node.order("a", "monitor", 200));
      assertEquals("a_monitor_200 0:0", node.next());
      Files.delete(node.stateOf("a"));
      assertEquals("a_monitor_200 0:7", node.next());
      assertEquals(
          "[a_last_failure_0, a_last_0, a_monitor_200]",
          operations(node).map(Element::id).toList().toString());
      node.order(node.order("a", "stop", 0));
      assertEquals("a_stop_0 0:0", node.next());
      assertEquals(
          "[a_last_failure_0, a_last_0]", operations(node).map(Element::id).toList().toString());
    }
  }

  @Test
  void aClosedExecutorTakesNoOrderUntilAControllerSubscribes() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Element last = node.ask(Element.of("executor-state", "close", "true"));
      assertEquals("0 0", last.attribute("active", "") + " " + last.attribute("due", ""));
      Element start = node.order("a", "start", 0);
      assertEquals(
          "closed", assertThrows(IpcException.class, () -> node.order(start)).error().code());

      Element _ = node.ask(Element.of("subscribe"));
      node.order(start);
      assertEquals("a_start_0 0:0", node.next());
    }
  }

  private static Stream<Element> operations(ExecutorNode node) throws IpcException {
    return node.ask(Element.of("history"))
        .descendants()
        .filter(element -> element.is("lrm_rsc_op"));
  }

  /** The agent receives the value, but the journal and the reported results do not contain it. */
  @Test
  void aSecretIsForTheAgentAlone() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Secrets secrets = Secrets.of(NodeConfiguration.read(folder.resolve("systole.xml")));
      Path state = folder.resolve("hidden-place");
      secrets.set("a", "state", state.toString());
      node.order(node.order("a", "start", 0, "state", Secrets.ELSEWHERE));
      assertEquals("a_start_0 0:0", node.next());
      assertTrue(Files.exists(state));
      assertFalse(node.ask(Element.of("history")).toString().contains("hidden-place"));
      secrets.delete("a", "state");
      node.order(node.order("a", "stop", 0, "state", Secrets.ELSEWHERE));
      assertEquals("a_stop_0 0:0", node.next(), "a stop runs without its secret");
      node.order(node.order("a", "start", 0, "state", Secrets.ELSEWHERE));
      assertEquals("a_start_0 11:2", node.next());
    }
  }

  @Test
  void aFailureIsExplainedWithoutSecretsAndForgottenAtACleanup() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Path agent = Files.createDirectories(folder.resolve("ocf/resource.d/test")).resolve("Talker");
      Files.writeString(
          agent,
          """
          #!/bin/sh
          echo "$PCMK_service uses $OCF_RESKEY_key and $OCF_RESKEY_password" >&2
          printf 'Dec 29 10:00:00 Talker(a)[12]:    ERROR: no \\033 volume\\n' >>"$HA_LOGFILE"
          exit 5
          """);
      Files.setPosixFilePermissions(agent, PosixFilePermissions.fromString("rwxr-xr-x"));
      Secrets.of(NodeConfiguration.read(folder.resolve("systole.xml")))
          .set("a", "key", "k3y-value");
      Element order = node.order("a", "start", 0, "key", Secrets.ELSEWHERE, "password", "hunter2");
      Element talker =
          Element.of("primitive", "id", "a", "class", "ocf", "provider", "test", "type", "Talker");
      node.order(order.withChildren(ImmutableList.of(talker, order.children().getLast())));
      assertEquals("a_start_0 0:5", node.next());

      String log = Files.readString(folder.resolve("out"));
      assertTrue(log.contains("a_start_0 stderr: pacemaker-execd uses (hidden) and (hidden)"), log);
      assertTrue(log.contains("(not installed) ERROR: no \\u001b volume"), log);
      Element failure = operations(node).findFirst().orElseThrow();
      assertEquals("ERROR: no \\u001b volume", failure.attribute("exit-reason", ""));

      node.ask(
          Element.builder("forget-failure")
              .attribute("rsc", "a")
              .attribute("call-id", failure.attribute("call-id"))
              .attribute("last-rc-change", failure.attribute("last-rc-change"))
              .build());
      node.crash();
      assertEquals(List.of("a_last_0"), operations(node).map(Element::id).toList());
    }
  }

  @Test
  void theFirstHistoryAfterACrashShowsWhatWasDoneByHand() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      node.order(node.order("b", "stop", 0));
      assertEquals("b_stop_0 0:0", node.next());
      Files.move(node.stateOf("a"), node.stateOf("b"));
      node.crash();
      assertEquals(
          List.of("a_monitor_0 7"),
          operations(node)
              .map(op -> op.attribute("operation_key", "") + " " + op.attribute("rc-code", ""))
              .toList());
    }
  }

  @Test
  void anOrderIsCarriedOutOnceAndFromTheNewestCoordinatorAlone() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Element start = node.order("a", "start", 0);
      node.order(start);
      node.order(start);
      assertEquals("a_start_0 0:0", node.next());
      node.order(start);
      assertEquals(Element.of("accepted"), node.ask(execute(2, node.order("a", "monitor", 0))));
      assertEquals("a_monitor_0 0:0", node.next());
      IpcException stale =
          assertThrows(IpcException.class, () -> node.ask(execute(1, node.order("a", "stop", 0))));
      assertEquals("stale-epoch", stale.error().code());
      assertEquals(ImmutableList.of("node1 a start", "node1 a started"), node.noted());
    }
  }

  @Test
  void whatIsNotUnderstoodIsRefusedWithAReason() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      assertEquals("unknown-request", refusal(node, Element.of("dance")));
      assertEquals("bad-request", refusal(node, Element.of("execute")));
      assertEquals("bad-request", refusal(node, execute(1, Element.of("rsc_op"))));
      assertEquals(
          "bad-request",
          refusal(
              node, Element.of("cancel", "epoch", "1", "coordinator", "node1", "operation", "x")));
    }
  }

  private static String refusal(ExecutorNode node, Element request) {
    return assertThrows(IpcException.class, () -> node.ask(request)).error().code();
  }

  @Test
  void anAgentThatCannotRunIsAResult() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Element order = node.order("a", "start", 0);
      Element other = Element.of("primitive", "id", "b", "class", "lsb", "type", "no-such-script");
      node.order(order.withChildren(ImmutableList.of(other, order.children().getLast())));
      assertEquals("b_start_0 7:5", node.next());
    }
  }

  @Test
  void aFenceDeviceRunsWhereItWasStarted() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(fence(node, "monitor"));
      assertEquals("f_monitor_0 0:7", node.next());
      node.order(fence(node, "start"));
      assertEquals("f_start_0 0:0", node.next());
      node.crash();
      node.order(fence(node, "monitor"));
      assertEquals("f_monitor_0 0:0", node.next());
      node.order(fence(node, "stop"));
      assertEquals("f_stop_0 0:0", node.next());
      node.order(fence(node, "monitor"));
      assertEquals("f_monitor_0 0:7", node.next());
    }
  }

  private Element fence(ExecutorNode node, String operation) {
    Element order = node.order("f", operation, 0, "folder", folder.toString(), "cluster", "test");
    Element device =
        Element.of("primitive", "id", "f", "class", "stonith", "type", "fence_systole_demo");
    return order.withChildren(ImmutableList.of(device, order.children().getLast()));
  }

  @Test
  void aCrashOfTheExecutorRestartsNothingAndLosesNothing() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      node.order(node.order("a", "monitor", 300));
      assertEquals("a_monitor_300 0:0", node.next());
      String before = node.ask(Element.of("history")).toString();
      node.crash();
      assertEquals(before, node.ask(Element.of("history")).toString());
      assertEquals(ImmutableList.of("node1 a start", "node1 a started"), node.noted());
      Files.delete(node.stateOf("a"));
      assertEquals("a_monitor_300 0:7", node.next(), "the monitor goes on");
    }
  }

  @Test
  void theEpochAndTheOrdersOutliveACrash() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Element start = execute(2, node.order("a", "start", 0));
      node.ask(start);
      assertEquals("a_start_0 0:0", node.next());
      node.ask(execute(2, node.order("a", "stop", 0)));
      assertEquals("a_stop_0 0:0", node.next());
      node.crash();
      assertEquals("stale-epoch", refusal(node, execute(1, node.order("b", "start", 0))));
      node.ask(start);
      node.ask(execute(2, node.order("a", "monitor", 0)));
      assertEquals("a_monitor_0 0:7", node.next());
    }
  }

  @Test
  void aServiceOutlivesTheExecutorThatHasStartedIt() throws Exception {
    Path script = Files.createDirectories(folder.resolve("init.d")).resolve("service");
    Files.writeString(script, "#!/bin/sh\nsetsid sleep 600 </dev/null >/dev/null 2>&1 &\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Element order = node.order("a", "start", 0);
      Element service = Element.of("primitive", "id", "a", "class", "lsb", "type", "service");
      node.order(order.withChildren(ImmutableList.of(service, order.children().getLast())));
      assertEquals("a_start_0 0:0", node.next());
      List<ProcessHandle> before = node.living();
      node.crash();
      assertFalse(Collections.disjoint(before, node.living()), "the service was killed");
    }
  }

  @Test
  void aStopDoesNotWaitForAMonitorThatHangs() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "monitor", 1000, "op_sleep", "600", "CRM_meta_timeout", "600000"));
      node.order(node.order("a", "stop", 0));
      assertEquals("a_monitor_1000 1:1", node.next());
      assertEquals("a_stop_0 0:0", node.next());
    }
  }

  @Test
  void whatWasUnderWayIsEndedAndToldOrDoneAgain() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0, "op_sleep", "60"));
      // It is stopped with what it was started with.
      node.order(node.order("b", "start", 0, "op_sleep", "3"));
      assertEquals("b_start_0 0:0", node.next());
      node.order(node.order("b", "stop", 0));
      while (!node.noted().contains("node1 a start")
          || !node.noted().contains("node1 b stopping")) {
        LockSupport.parkNanos(10_000_000);
      }
      node.crash();
      assertEquals("b_stop_0 0:0", node.next(), "a stop is done again");
      assertEquals(2, node.noted().stream().filter("node1 b stopping"::equals).count());
      String history = node.ask(Element.of("history")).toString();
      assertTrue(history.contains("exit-reason=\"the executor was restarted"), history);
      assertFalse(node.noted().contains("node1 a started"), "its agent outlived the executor");
    }
  }

  @Test
  void anotherRunOfTheNodeKnowsNothing() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      node.losePower();
      assertEquals("<lrm_resources/>", node.ask(Element.of("history")).toString());
    }
  }

  @Test
  void aStartDoesNotOutliveItsExecutorWhenTheJournalIsLost() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0, "op_sleep", "60"));
      while (!node.noted().contains("node1 a start")) {
        LockSupport.parkNanos(10_000_000);
      }
      List<ProcessHandle> agents = node.agents();
      assertFalse(Collections.disjoint(agents, node.living()));
      node.limitFiles("0");
      node.order(node.order("b", "monitor", 0));
      assertEquals("b_monitor_0 0:7", node.next());
      assertFalse(Files.exists(folder.resolve("run/executor/journal")));
      node.crash();
      assertTrue(Collections.disjoint(agents, node.living()), "the start goes on unwatched");
    }
  }

  @Test
  void withAFullDiskNothingStartsAndAllCanStop() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      // Enough for what agents write, and not for the journal.
      node.limitFiles("300");
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 4:1", node.next());
      assertEquals(ImmutableList.of(), node.noted());
      node.order(node.order("a", "stop", 0));
      assertEquals("a_stop_0 0:0", node.next());
      node.limitFiles("unlimited");
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
    }
  }

  /** A pipe that nobody opens stands for a file on a disk that hangs. */
  @Test
  void resourcesAreMonitoredAndStoppedWhileTheDisksHang() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      Path state = folder.resolve("hidden-place");
      Secrets.of(NodeConfiguration.read(folder.resolve("systole.xml")))
          .set("a", "state", state.toString());
      node.order(node.order("a", "start", 0, "state", Secrets.ELSEWHERE));
      assertEquals("a_start_0 0:0", node.next());
      hang("state/secrets/a/state");
      node.order(node.order("a", "stop", 0, "state", Secrets.ELSEWHERE));
      assertEquals("a_stop_0 0:0", node.next());
      assertFalse(Files.exists(state), "the stop had its secret");

      node.order(node.order("b", "start", 0));
      assertEquals("b_start_0 0:0", node.next());
      node.order(node.order("b", "monitor", 200));
      assertEquals("b_monitor_200 0:0", node.next());
      hang("state/executor/in-use");
      hang("log/executor.log");
      node.crash();
      Files.delete(node.stateOf("b"));
      assertEquals("b_monitor_200 0:7", node.next());
      node.order(node.order("b", "stop", 0));
      assertEquals("b_stop_0 0:0", node.next());
    }
  }

  @Test
  void theExecutorStartsWhereNoStateAndNoLogCanBeWritten() throws Exception {
    Files.createFile(folder.resolve("state"));
    Files.createFile(folder.resolve("log"));
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      Files.delete(folder.resolve("log"));
      node.order(node.order("a", "stop", 0));
      assertEquals("a_stop_0 0:0", node.next());
      while (!Files.exists(folder.resolve("log/executor.log"))
          || !Files.readString(folder.resolve("log/executor.log")).contains("were lost")) {
        LockSupport.parkNanos(10_000_000);
      }
    }
  }

  private void hang(String file) throws Exception {
    Files.delete(folder.resolve(file));
    assertEquals(0, new ProcessBuilder("mkfifo", folder + "/" + file).start().waitFor());
  }

  @Test
  void aStartWaitsForItsDelay() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("late", "start", 0, "CRM_meta_start_delay", "3600000"));
      node.order(node.order("soon", "start", 0, "CRM_meta_start_delay", "300"));
      assertEquals("soon_start_0 0:0", node.next());
      assertEquals(ImmutableList.of("node1 soon start", "node1 soon started"), node.noted());
    }
  }

  @Test
  void aReloadStandsForTheStartAndKeepsTheDigestOfWhatNeedsARestart() throws Exception {
    try (ExecutorNode node = ExecutorNode.start(folder)) {
      node.order(node.order("a", "start", 0));
      assertEquals("a_start_0 0:0", node.next());
      Element started = operations(node).findFirst().orElseThrow();
      node.order(node.order("a", "reload-agent", 0, "op_sleep", "1"));
      assertEquals("a_start_0 by reload-agent 0:0", node.next());
      node.crash();
      Element reloaded = operations(node).findFirst().orElseThrow();
      assertEquals(" state ", reloaded.attribute("op-force-restart", ""));
      assertEquals(started.attribute("op-restart-digest"), reloaded.attribute("op-restart-digest"));
      assertNotEquals(started.attribute("op-digest"), reloaded.attribute("op-digest"));
    }
  }
}
