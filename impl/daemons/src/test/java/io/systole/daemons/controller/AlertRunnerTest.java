package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentSettings;
import io.systole.agents.AlertAgents;
import io.systole.agents.CommandRunner;
import io.systole.agents.ProcessKiller;
import io.systole.cib.alerts.AlertCall;
import io.systole.cib.alerts.AlertEvent;
import io.systole.testing.roles.Inbox;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs agents that are written here. */
@Timeout(Timeouts.HANG_SECONDS)
class AlertRunnerTest {

  private static final AlertEvent LOST = new AlertEvent.NodeChanged("n2", "2", false);

  @TempDir Path folder;

  private final ExecutorService loop = Executors.newSingleThreadExecutor();
  private final Inbox<Element> ended = new Inbox<>();
  private final AlertRunner runs =
      new AlertRunner(
          new AlertAgents(
                  AgentSettings.standard(Path.of("/nowhere")),
                  new CommandRunner(new ProcessKiller()),
                  Optional.empty())
              ::start,
          loop,
          Logger.getLogger("test"),
          "1.0");

  @AfterEach
  void stop() {
    loop.shutdownNow();
  }

  private String agent(String name, String script) throws IOException {
    Path program = folder.resolve(name);
    Files.writeString(program, "#!/bin/sh\n" + script + "\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxr-xr-x"));
    return program.toString();
  }

  private void call(String alert, String agent, String recipient, Duration timeout) {
    AlertCall call =
        new AlertCall(
            alert, agent, recipient, timeout, "%s", ImmutableSortedMap.of("colour", "red"), LOST);
    loop.execute(() -> runs.call(call, ZonedDateTime.now(ZoneId.systemDefault()), ended::add));
  }

  private List<String> results() throws Exception {
    return loop.submit(() -> runs.results(ImmutableList.of("a", "b"))).get().stream()
        .map(r -> r.attribute("alert", "") + ":" + r.attribute("recipient", ""))
        .toList();
  }

  @Test
  void anAgentFindsAllInItsEnvironment() throws Exception {
    String agent =
        agent(
            "log", "env | grep '^CRM_alert_\\|^colour' | LC_ALL=C sort >\"$CRM_alert_recipient\"");
    Path file = folder.resolve("told");
    call("a", agent, file.toString(), Timeouts.HANG);
    Element result = ended.next();
    assertEquals("ok", result.attribute("status", ""), result::toString);
    List<String> told = Files.readAllLines(file);
    assertTrue(told.remove("CRM_alert_recipient=" + file));
    assertTrue(told.removeIf(line -> line.startsWith("CRM_alert_timestamp")));
    assertEquals(
        List.of(
            "CRM_alert_desc=lost",
            "CRM_alert_kind=node",
            "CRM_alert_node=n2",
            "CRM_alert_node_sequence=1",
            "CRM_alert_nodeid=2",
            "CRM_alert_version=1.0",
            "colour=red"),
        told);
  }

  @Test
  void theResultHasNoPasswordOfTheRecipient() throws Exception {
    String agent = agent("echo", "echo $CRM_alert_recipient; echo $CRM_alert_recipient >&2; false");
    call("a", agent, "https://ann:Sesame42@host/", Timeouts.HANG);

    String result = Xml.write(ended.next());
    assertFalse(result.contains("Sesame42"), result);
  }

  @Test
  void callsAreNumberedInOrderOverAllAlerts() throws Exception {
    String agent = agent("number", "echo $CRM_alert_node_sequence");
    call("a", agent, "", Timeouts.HANG);
    call("b", agent, "x", Timeouts.HANG);
    List<Element> both = List.of(ended.next(), ended.next());
    for (Element result : both) {
      assertEquals(
          result.attribute("alert", "").equals("a") ? "1" : "2",
          result.child("output").orElseThrow().text().strip());
    }
    assertEquals(2, results().size());
  }

  /** Its places are all taken, and yet another alert is called at once. */
  @Test
  @Tag("slow")
  void anAlertThatHangsHoldsUpNoOtherAndIsKilled() throws Exception {
    Path pid = folder.resolve("pid");
    String hangs = agent("hangs", "echo $$ >" + pid + ".$$; sleep 1000 & wait");
    String quick = agent("quick", "exit 0");
    for (int i = 0; i < AlertRunner.MAX_RUNNING + 1; i++) {
      call("a", hangs, "", Duration.ofSeconds(2));
    }
    call("b", quick, "", Timeouts.HANG);
    assertEquals("b", ended.next().attribute("alert", ""));
    for (int i = 0; i < AlertRunner.MAX_RUNNING + 1; i++) {
      Element killed = ended.next();
      assertEquals("failed", killed.attribute("status", ""));
      assertTrue(killed.attribute("reason", "").contains("did not end within"), killed::toString);
    }
    try (var pids = Files.newDirectoryStream(folder, "pid.*")) {
      for (Path one : pids) {
        long number = Long.parseLong(Files.readString(one).strip());
        assertTrue(ProcessHandle.of(number).filter(ProcessHandle::isAlive).isEmpty());
      }
    }
  }

  @Test
  void aMissingAgentAndAFailureAreExplained() throws Exception {
    call("a", "/nowhere/agent", "x", Timeouts.HANG);
    assertEquals(
        "there is no file /nowhere/agent on this node; install the agent on every node",
        ended.next().attribute("reason", ""));
    call("a", agent("fails", "echo no mail >&2; exit 3"), "x", Timeouts.HANG);
    Element failed = ended.next();
    assertEquals("the agent ended with exit status 3: no mail", failed.attribute("reason", ""));
    assertEquals("no mail", failed.child("errors").orElseThrow().text().strip());
    assertEquals(List.of("a:x"), results());
  }

  @Test
  @Tag("slow")
  void whatRunsIsLetEndAndNothingMoreBegins() throws Exception {
    Path done = folder.resolve("done");
    call("a", agent("slow", "sleep 0.3; touch " + done), "", Timeouts.HANG);
    loop.submit(runs::close).get();
    assertTrue(Files.exists(done));
    call("b", agent("late", "exit 0"), "", Timeouts.HANG);
    for (Element result : List.of(ended.next(), ended.next())) {
      boolean late = result.attribute("alert", "").equals("b");
      assertEquals(late ? "the node stops" : "none", result.attribute("reason", "none"));
    }
  }
}
