package io.systole.daemons.supervisor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.RoleException;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A whole supervisor in virtual time, with daemons and a machine that the test plays. */
class SupervisorRoleTest {

  private static final ImmutableList<String> ROLES =
      ImmutableList.of("fencer", "executor", "controller");
  private static final String WATCHDOG = "watchdog='device'";
  private static final String TERMINATE_ALL =
      "terminate controller, terminate executor, terminate fencer";
  private static final String KILL_ALL = "kill fencer, kill executor, kill controller";

  private final List<String> owner = new ArrayList<>();

  @TempDir private Path folder;

  private ManualNode node;
  private PlayedHost host;
  private SupervisorRole role;

  @BeforeEach
  void prepare() throws Exception {
    prepare("");
  }

  @Test
  void theNodeIsReadyOnceWhenAllDaemonsAnswer() throws Exception {
    role.start(node);
    node.driver().settle();
    assertEquals("launch fencer, launch executor, launch controller", host.done());
    assertEquals(List.of("INFO executor runs as process 102"), node.logged("executor"));

    pass(9);

    assertEquals(List.of("ready"), owner);
    assertEquals(
        List.of(
            "READY=1", "WATCHDOG=1", "STATUS=up; all daemons answer; restarts: 0", "WATCHDOG=1"),
        host.notices());
    assertEquals(0, node.played("executor").asked("executor-state"), "only a watchdog needs it");
  }

  @Test
  void aDaemonThatCannotStartKeepsTheNodeUnready() throws Exception {
    host.launchFails = true;
    role.start(node);
    node.driver().settle();
    assertEquals("WARNING fencer can't be started: no memory", node.logged("fencer").getFirst());

    pass(1);

    assertEquals(List.of(), owner);
    assertEquals(
        "STATUS=up; fencer sought, executor down, controller down; restarts: 2",
        host.notices().getLast());
  }

  @Test
  void aCrashedDaemonIsRestartedAloneAndCounted() throws Exception {
    start();

    host.daemon("executor").end();
    node.driver().settle();

    assertEquals("launch executor", host.done());
    Element report = node.ask(role, Element.of("supervisor-state")).answer();
    assertEquals("n1 up", report.attribute("node", "") + " " + report.attribute("phase", ""));
    assertEquals(
        Xml.parse(
            "<role name='executor' phase='running' pid='104' build='%s' restarts='1'/>"
                .formatted(node.build())),
        report.children().get(1));
    pass(1);
    assertEquals(1, node.played("executor").connections());
  }

  @Test
  void aSilentDaemonShowsItsStacksAndIsReplaced() throws Exception {
    start();
    node.played("fencer").ignores("ping");

    pass(37);
    assertEquals("", host.done());
    pass(1);
    assertEquals("dump fencer", host.done());
    assertEquals(1, node.logged("is stuck: no answer for 39000 ms").size());
    pass(2);
    assertEquals("kill fencer, launch fencer", host.done());
  }

  @Test
  void aDaemonThatHasNeverAnsweredGetsTheStartTimeout() throws Exception {
    host.leaveBehind("fencer");
    node.played("fencer").ignores("ping");
    role.start(node);

    pass(59);
    assertEquals("", host.done());
    pass(1);
    assertEquals("dump fencer", host.done());
  }

  @Test
  void aDaemonThatHangsAtEachStartMakesTheNodeGiveUp() throws Exception {
    host.startsHang = true;
    role.start(node);

    pass(110);
    assertEquals(0, node.logged("stuck again and again").size());
    pass(20);
    assertEquals(1, node.logged("stuck again and again").size());
  }

  @Test
  void aDaemonThatIgnoresItsStopGetsTheStopTimeout() throws Exception {
    start();
    host.daemon("controller").stubborn = true;
    node.ask(role, Element.of("stop", "force", "true"));

    pass(9);
    assertEquals("terminate controller", host.done());
    pass(3);
    assertEquals(
        "dump controller, kill controller, terminate executor, terminate fencer", host.done());
  }

  @ParameterizedTest
  @CsvSource({"59, 'kill executor, kill controller'", "60, launch fencer"})
  void aRestartCountsForOneMinute(int seconds, String reaction) throws Exception {
    prepare("restarts-per-minute='1' ping-interval='1s'");
    start();
    host.daemon("executor").end();
    pass(seconds);
    assertEquals("launch executor", host.done());

    host.daemon("fencer").end();
    node.driver().settle();

    assertEquals(reaction, host.done());
  }

  @Test
  void aSecondStopDoesNotPutOffTheEscalation() throws Exception {
    prepare("shutdown-escalation='30s'");
    start();
    node.ask(role, Element.of("stop"));
    pass(20);

    node.ask(role, Element.of("stop"));
    pass(10);

    assertEquals(TERMINATE_ALL, host.done());
    assertEquals(1, node.played("controller").asked("leave"));
  }

  @Test
  void theEndOfAnAdoptedDaemonIsNoticedAtOnce() throws Exception {
    ROLES.forEach(host::leaveBehind);
    role.start(node);
    pass(1);
    assertEquals("", host.done());

    host.daemon("fencer").end();
    node.driver().settle();

    assertEquals("launch fencer", host.done());
  }

  @Test
  void anAdoptedDaemonWithoutAConnectionIsLookedForEachSecond() throws Exception {
    ROLES.forEach(host::leaveBehind);
    start();
    node.played("fencer").vanish();
    node.driver().settle();

    host.daemon("fencer").end();
    pass(1);

    assertEquals("launch fencer", host.done());
  }

  @Test
  void aStopWaitsUntilTheControllerHasLeft() throws Exception {
    start();

    assertEquals(Element.of("stopping"), node.ask(role, Element.of("stop")).answer());
    assertEquals("STOPPING=1", host.notices().getLast());
    pass(5);
    assertEquals("", host.done());
    node.played("controller").answers("leave", Element.of("left"));
    node.driver().settle();

    assertEquals(TERMINATE_ALL, host.done());
    assertEquals(ROLES, host.swept());
    assertEquals("STOP", owner.getLast());
  }

  @Test
  void aControllerThatCrashesWhileTheNodeLeavesIsAskedAgain() throws Exception {
    start();
    role.askStop();
    node.driver().settle();

    host.daemon("controller").end();
    node.driver().settle();

    assertEquals(2, node.played("controller").asked("leave"));
    assertEquals(1, node.logged("WARNING the controller did not leave").size());
  }

  @Test
  void aForcedStopAsksNobody() throws Exception {
    start();

    node.ask(role, Element.of("stop", "force", "true"));

    assertEquals(TERMINATE_ALL, host.done());
    assertEquals(0, node.played("controller").asked("leave"));
  }

  @Test
  void aStopBeforeTheStartLaunchesNothing() throws Exception {
    role.askStop();
    role.start(node);
    node.driver().settle();

    assertEquals("", host.done());
    assertEquals(List.of("STOP"), owner);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anotherBuildWaitsForTheAnswerOfTheExecutor(boolean understood) throws Exception {
    start();
    host.installed = "next";
    host.daemon("controller").end();
    pass(2);
    assertEquals("", host.done());

    if (understood) {
      node.played("executor").answers("finish", Element.of("finished"));
    } else {
      node.played("executor").refuses("finish", "unknown-request");
    }
    node.driver().settle();

    assertEquals("terminate executor, terminate fencer", host.done());
    assertEquals("NEW_BUILD", owner.getLast());
  }

  @ParameterizedTest
  @CsvSource({"stop, ''", "panic, 'restart machine, '"})
  void aFencedNodeKillsItsDaemons(String reaction, String first) throws Exception {
    start();
    node.played("controller").publish(Element.of("other-event"));
    node.driver().settle();
    assertEquals("", host.done());

    node.played("controller").publish(Element.of("own-fencing", "reaction", reaction));
    node.driver().settle();

    assertEquals(first + KILL_ALL, host.done());
    assertEquals("FENCED", owner.getLast());
  }

  @Test
  void aSupervisorThatEndsLeavesItsDaemonsToTheNext() throws Exception {
    startWithWatchdog();
    assertTrue(host.chores);
    assertEquals(
        "unknown-request", node.ask(role, Element.of("other")).answer().attribute("code", ""));

    role.stop();

    assertEquals("", host.done());
    assertFalse(host.chores);
    ROLES.forEach(name -> assertEquals(0, node.played(name).connections(), name));
  }

  @Test
  void theWatchdogIsFedEachSecondAndDisarmedAtAnOrderlyStop() throws Exception {
    startWithWatchdog();
    pass(20);
    assertEquals(feeds(20), host.done());

    node.played("controller").answers("leave", Element.of("left"));
    node.ask(role, Element.of("stop"));

    assertEquals(TERMINATE_ALL + ", disarm", host.done());
  }

  /** The lease of 7.5 s counts from the last request that was answered. */
  @ParameterizedTest
  @CsvSource({"withheld, 7", "revoked, 1"})
  void feedingEndsWithTheLease(String status, int feeds) throws Exception {
    startWithWatchdog();

    node.played("fencer").answers("watchdog-lease", Element.of("lease", "status", status));
    pass(20);

    assertEquals(feeds(feeds), host.done());
  }

  @ParameterizedTest
  @CsvSource({"unknown-request, 20", "busy, 7"})
  void onlyAFencerOfAnOlderBuildNeedsNoLease(String code, int feeds) throws Exception {
    startWithWatchdog();

    node.played("fencer").ignores("watchdog-lease");
    node.played("fencer").refuses("watchdog-lease", code);
    pass(20);
    assertEquals(feeds(feeds), host.done());

    node.played("fencer").ignores("watchdog-lease");
    pass(7);
    host.done();
    pass(5);
    assertEquals("", host.done());
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "0, 20"})
  void withoutQuorumOnlyAnEmptyNodeFeeds(String active, int feeds) throws Exception {
    startWithWatchdog();

    node.played("executor").answers("executor-state", Element.of("state", "active", active));
    node.played("controller").answers("controller-state", Element.of("state", "quorate", "false"));
    pass(20);

    assertEquals(feeds(feeds), host.done());
  }

  /** The executor's periodic answers have shown an empty node. */
  @ParameterizedTest
  @CsvSource({
    "0, due, 0, true",
    "1, due, 0, false",
    "0, due, 1, false",
    "0, waiting, 0, true",
    "0, waiting, 1, false"
  })
  void theAnswerOfTheClosedExecutorDecidesOnTheWatchdog(
      String active, String queue, String queued, boolean disarms) throws Exception {
    startWithWatchdog();
    node.played("executor").answers("executor-state", Element.of("state", "active", "0"));
    pass(2);
    node.played("executor")
        .answers("executor-state", Element.of("state", "active", active, queue, queued));

    host.installed = "next";
    node.played("executor").answers("finish", Element.of("finished"));
    host.daemon("controller").end();
    node.driver().settle();

    assertEquals("NEW_BUILD", owner.getLast());
    assertEquals(disarms, host.done().endsWith("disarm"));
  }

  /** To open the device would feed it. */
  @Test
  void anInheritedWatchdogIsNotOpenedWithoutQuorum() throws Exception {
    prepareWatchdog();
    host.inherited = true;
    node.played("controller").answers("controller-state", Element.of("state", "quorate", "false"));

    role.start(node);
    pass(5);

    assertEquals("launch fencer, launch executor, launch controller", host.done());
    assertEquals(1, node.logged("not fed: the node may run resources and has no quorum").size());
  }

  @Test
  void aWatchdogThatFailsEndsTheNode() throws Exception {
    startWithWatchdog();

    host.failWatchdog("the device has gone");
    node.driver().settle();

    assertEquals(KILL_ALL, host.done());
    assertEquals("MISCONFIGURED", owner.getLast());
  }

  @ParameterizedTest
  @CsvSource({"true, 0, false", "true, 121, true", "false, 0, true"})
  void aRebootDoesNotCutTheTimeAwayShort(boolean managed, int untilReboot, boolean joins)
      throws Exception {
    prepare("restarts-per-minute='1'");
    host.managed = managed;
    start();
    host.daemon("executor").end();
    pass(1);
    host.daemon("fencer").end();
    pass(untilReboot);

    assertEquals(joins, launchedAfterReboot(managed).contains("launch controller"));
    assertTrue(launchedAfterReboot(managed).contains("launch controller"), "it waits only once");
  }

  private String launchedAfterReboot(boolean managed) throws Exception {
    prepare("");
    host.managed = managed;
    role.start(node);
    pass(1);
    return host.done();
  }

  private void prepare(String supervision) throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(3) + "<supervision " + supervision + "/>");
    PlayedHost machine = new PlayedHost(node);
    host = machine;
    role =
        new SupervisorRole(
            new ProcessLayout(ROLES, false),
            _ -> machine,
            new SupervisorRole.Owner() {
              @Override
              public void ready() {
                owner.add("ready");
              }

              @Override
              public void ended(NodeStopReason ending) {
                owner.add(ending.name());
              }
            });
  }

  /** The node has quorum, a lease and one resource. */
  private void prepareWatchdog() throws Exception {
    prepare(WATCHDOG);
    node.played("controller").answers("controller-state", Element.of("state", "quorate", "true"));
    node.played("executor").answers("executor-state", Element.of("state", "active", "1"));
    node.played("fencer")
        .answers("watchdog-lease", Element.of("lease", "status", "granted", "millis", "7500"));
  }

  private void startWithWatchdog() throws Exception {
    prepareWatchdog();
    role.start(node);
    pass(1);
    assertEquals("launch fencer, launch executor, launch controller, arm, feed", host.done());
  }

  private void start() throws RoleException {
    role.start(node);
    pass(1);
    host.done();
  }

  private void pass(int seconds) {
    node.driver().pass(Duration.ofSeconds(seconds));
  }

  private static String feeds(int count) {
    return String.join(", ", Collections.nCopies(count, "feed"));
  }
}
