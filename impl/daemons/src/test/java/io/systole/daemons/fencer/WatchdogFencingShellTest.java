package io.systole.daemons.fencer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.daemons.runtime.ManualNode;
import io.systole.ipc.IpcError;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.fencing.ActionTerms;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.CallId;
import io.systole.protocol.fencing.FenceDevice;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.OperationId;
import io.systole.protocol.watchdog.WatchdogMessage;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.testing.roles.NodeSettings;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The shell of watchdog fencing on {@code n1}, in virtual time. The test plays the engine. */
class WatchdogFencingShellTest {

  private static final NodeName SELF = new NodeName("n1");
  private static final NodeName OTHER = new NodeName("n2");
  private static final NodeName TARGET = new NodeName("n3");
  private static final String WATCHDOG = "<supervision watchdog='device'/>";
  private static final Duration WAIT = Duration.ofSeconds(43);
  private static final Duration LIMIT = Duration.ofSeconds(96);
  private static final Duration MOMENT = Duration.ofMillis(1);
  private static final CallId CALL = new CallId(new OperationId(1, OTHER, 1), 1);
  private static final WatchdogTargets TARGETS =
      new WatchdogTargets(
          ImmutableSortedMap.of(SELF, WAIT, TARGET, WAIT),
          ImmutableSortedMap.of(OTHER, WatchdogRefusal.OLD_TARGET));

  private final List<Element> sent = new ArrayList<>();
  private final List<FencingEvent.AgentFinished> finished = new ArrayList<>();
  private final List<String> leases = new ArrayList<>();

  @TempDir private Path folder;

  private ManualNode node;
  private WatchdogFencingShell watchdog;

  @BeforeEach
  void start() throws Exception {
    start(NodeSettings.engine(3) + WATCHDOG);
  }

  @Test
  void aLeaseIsGrantedWhenTheOwnMessageReturns() {
    askLease();
    assertEquals(List.of(), leases);
    echo();
    view(SELF);
    askLease();

    assertEquals(List.of("granted 7500", "withheld 0"), leases);
  }

  @Test
  void aHangingEngineKeepsOnlyTheNewestRequests() {
    for (int i = 0; i < WatchdogFencingShell.MAX_REQUESTS; i++) {
      askLease();
    }
    assertEquals(List.of(), leases);

    askLease();
    watchdog.delivered(SELF, sent.getFirst());
    assertEquals(List.of("withheld 0"), leases);
    watchdog.delivered(SELF, sent.get(1));
    assertEquals(List.of("withheld 0", "granted 7500"), leases);
  }

  @Test
  void aResetIsAcknowledgedAndHoldsUntilTheNextBoot() throws Exception {
    watchdog.delivered(OTHER, new WatchdogMessage.Reset(SELF, node.runId()).encode());
    assertEquals(List.of(new WatchdogMessage.Acknowledged().encode()), sent);

    start();
    assertEquals("revoked 0", lease());

    Files.delete(folder.resolve("run/agents/run-id"));
    start();
    assertEquals("granted 7500", lease());
  }

  @Test
  void aResetThatCannotBeStoredIsObeyedButNotAcknowledged() throws Exception {
    Files.move(folder.resolve("run"), folder.resolve("gone"));

    watchdog.delivered(OTHER, new WatchdogMessage.Reset(SELF, "").encode());

    assertEquals(List.of(), sent);
    assertEquals("revoked 0", lease());
    assertEquals(1, node.logged("WARNING the peers wait longer").size());
  }

  @ParameterizedTest
  @CsvSource({
    "watchdog, n1, REBOOT, revoked 0",
    "watchdog, n1, ON, granted 7500",
    "watchdog, n2, REBOOT, granted 7500",
    "power, n1, REBOOT, granted 7500"
  })
  void theOrderForAnOldPeerCountsAsAReset(
      String device, String target, FencingAction action, String expected) {
    view(SELF, OTHER);

    watchdog.orderSeen(
        new FencingMessage.Execute(
            CALL, TARGET, device, new Aim(new NodeName(target), action), Optional.empty()));

    assertEquals(expected, lease());
  }

  @ParameterizedTest
  @CsvSource({"3, revoked 0", "2, granted 7500"})
  void aNodeFencesItselfOnlyWhereWatchdogsMayFence(int nodes, String expected) throws Exception {
    start(NodeSettings.engine(nodes) + WATCHDOG);

    watchdog.fenceSelf();

    assertEquals(expected, lease());
  }

  @Test
  void aLostNodeIsFencedAfterTheWholeWait() {
    view(SELF, OTHER);
    fence(TARGET);
    node.driver().pass(WAIT.minus(MOMENT));
    assertEquals(List.of(), sent);
    node.driver().pass(MOMENT);
    assertEquals(List.of(), finished);

    echo();
    node.driver().pass(LIMIT);

    assertEquals(
        List.of(new FencingEvent.AgentFinished(CALL, AgentOutcome.SUCCEEDED, "", LIMIT)), finished);
    assertEquals(1, node.logged("waits 43 s for the watchdog of n3").size());
  }

  @Test
  void aTargetThatStaysAMemberFailsAtTheLimit() {
    fence(TARGET);
    node.driver().pass(LIMIT.minus(MOMENT));
    echo();
    assertEquals(List.of(), finished);

    node.driver().pass(MOMENT);

    assertFailed("n3 is still a member, so its watchdog has not reset it; test it");
  }

  @Test
  void aRefusedTargetFailsAtOnce() {
    fence(OTHER);

    assertFailed(WatchdogRefusal.OLD_TARGET.message());
  }

  @Test
  void aRefusalThatComesDuringTheWaitFailsIt() {
    view(SELF, OTHER);
    fence(TARGET);
    node.driver().pass(WAIT);
    watchdog.permits().configured(configuration(WatchdogTargets.NONE));

    echo();

    assertFailed(WatchdogRefusal.NO_WATCHDOG.message());
  }

  @Test
  void aNodeWithoutAWatchdogFencesNobodyByOne() throws Exception {
    assertTrue(watchdog.isConfigured());
    start(NodeSettings.engine(3));

    assertFalse(watchdog.isConfigured());
    assertEquals(Optional.of(WatchdogRefusal.NO_WATCHDOG), watchdog.permits().refusal(TARGET));
  }

  @Test
  void aRefusalConcernsTheWatchdogAlone() {
    FenceDevice device = device();
    FenceDevice power =
        read(Element.of("device", "id", "power", "agent", "fence_ipmilan"))
            .device("power")
            .orElseThrow();

    assertTrue(watchdog.permits().allows(device, TARGET));
    assertFalse(watchdog.permits().allows(device, OTHER));
    assertTrue(watchdog.permits().allows(power, OTHER));
  }

  @Test
  void eachRefusalIsLoggedOnceAndReportedWithItsNodes() {
    assertEquals(List.of("old-target: n2"), refusals());
    view(SELF, OTHER);
    assertEquals(
        List.of("WARNING n2: " + WatchdogRefusal.OLD_TARGET.message()), node.logged("WARNING"));

    ImmutableSortedSet<NodeName> alone = ImmutableSortedSet.of(SELF);
    watchdog.viewChanged(new View(new ViewId(2, SELF), alone, alone, 1, true));

    assertEquals(List.of("expected-votes: n1 n2 n3"), refusals());
    assertEquals(3, node.logged("(expected-votes)").size());
  }

  @Test
  void theRefusalsFollowTheVotesOfCorosync() throws Exception {
    corosync("", 3);
    start(ManualNode.COROSYNC + WATCHDOG);
    assertEquals(List.of("old-target: n2"), refusals());
    corosync("last_man_standing: 1", 3);
    assertEquals(List.of("last-man-standing: n1 n2 n3"), refusals());
  }

  @Test
  void theLeaseGrowsWithTheNodesAsFarAsThePeersWait() throws Exception {
    corosync("", 3);
    start(ManualNode.COROSYNC + WATCHDOG);
    assertEquals("granted 7500", lease());
    corosync("", 16);
    assertEquals("granted 12000", lease());
    watchdog
        .permits()
        .configured(
            configuration(
                new WatchdogTargets(ImmutableSortedMap.of(SELF, LIMIT), ImmutableSortedMap.of())));
    assertEquals("granted 19120", lease());
  }

  @Test
  void anUnknownMessageIsLoggedAndALostEngineIsFatal() {
    watchdog.delivered(OTHER, Element.of("newer"));
    assertEquals(1, node.logged("WARNING n2 sent an unknown <newer>").size());

    assertThrows(AssertionError.class, () -> watchdog.disconnected("it has ended"));
    assertEquals(1, node.logged("cut off from the other watchdogs: it has ended").size());
  }

  private void start(String content) throws Exception {
    node = new ManualNode(folder, content);
    watchdog = new WatchdogFencingShell(node, sent::add, finished::add);
    view(SELF, OTHER, TARGET);
    watchdog.permits().configured(configuration(TARGETS));
  }

  private void corosync(String quorum, int nodes) throws IOException {
    Files.writeString(
        folder.resolve("corosync.conf"),
        "quorum {\n%s\n}\n".formatted(quorum) + ManualNode.nodelist(1, nodes));
    node.rereadEngine();
    node.driver().settle();
  }

  private void view(NodeName... members) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.copyOf(members);
    watchdog.viewChanged(new View(new ViewId(1, SELF), nodes, nodes, 2, nodes.size() >= 2));
  }

  /** Delivers this node's last message to itself. */
  private void echo() {
    watchdog.delivered(SELF, sent.removeLast());
    node.driver().settle();
  }

  private String lease() {
    sent.clear();
    askLease();
    if (!sent.isEmpty()) {
      echo();
    }
    return leases.removeLast();
  }

  private void askLease() {
    watchdog.lease(
        new ReplyDestination() {
          @Override
          public void reply(Element answer) {
            leases.add(answer.attribute("status", "") + " " + answer.attribute("millis", ""));
          }

          @Override
          public void fail(IpcError error) {
            throw new AssertionError(error);
          }
        });
  }

  private void fence(NodeName target) {
    watchdog.run(
        new FencingEffect.RunAgent(
            CALL, device(), new Aim(target, FencingAction.REBOOT), new ActionTerms(LIMIT, 1)));
    node.driver().settle();
  }

  private void assertFailed(String reason) {
    assertEquals(
        List.of(new FencingEvent.AgentFinished(CALL, AgentOutcome.FAILED, reason, LIMIT)),
        finished);
  }

  private List<String> refusals() {
    return watchdog.permits().report().stream()
        .map(one -> one.id() + ": " + one.attribute("targets", ""))
        .toList();
  }

  private static FenceDevice device() {
    return configuration(TARGETS).device(WatchdogTargets.DEVICE).orElseThrow();
  }

  private static FencingConfiguration configuration(WatchdogTargets targets) {
    return read(targets.device().stream().toArray(Element[]::new));
  }

  private static FencingConfiguration read(Element... devices) {
    return FencingConfigurationReader.read(
        Element.of("devices").withChildren(List.of(devices)), AgentAbilities.UNKNOWN);
  }
}
