package io.systole.scheduler.underway;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Constraints.order;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.needing;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.kernel.NodeName;
import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.scheduler.simulate.InterruptedPlan;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans beside one running operation. A call that waits for it has a star. */
class LivePlanTest {
  private final CibBuilder cib = CibBuilder.nodes("n1", "n2");
  private Element status = Element.of("status");

  @Test
  void onlyDependentsWait() {
    cib.resources(primitive("base"), primitive("db"), primitive("app"), primitive("sibling"))
        .constraints(order("base", "db"), order("db", "app"), order("base", "sibling"))
        .attribute("n2", "standby", "on");
    during("db start n1");
    assertEquals("[app start n1*, sibling start n1]", calls());
  }

  @Test
  void aStartThatHasLostItsReasonIsUndoneInOrder() {
    cib.resources(group("g", primitive("fs"), primitive("db")));
    during("db start n1");
    cib.set("g", "target-role=Stopped");
    assertEquals("[db stop n1*, fs stop n1*]", calls());
  }

  @Test
  void aSerializedActionWaitsForTheLaterOneThatHasBegun() {
    cib.resources(primitive("a", "target-role=Stopped"), primitive("b"))
        .constraints(order("a", "b", "kind=Serialize"), at("b", "n2"));
    during("b start n2");
    cib.change("Stopped", "Started");
    assertEquals("[a start n1*]", calls());
  }

  @ParameterizedTest
  @CsvSource({"n1, [b start n1*]", "n2, [b start n2]"})
  void aRivalWaitsOnlyOnTheSameNode(String node, String wanted) {
    cib.resources(primitive("a")).to(Plans::running).set("a", "target-role=Stopped");
    during("a stop n1");
    cib.resources(primitive("b")).constraints(with("b", "a", "-INFINITY"), at("b", node));
    assertEquals(wanted, calls());
  }

  @ParameterizedTest
  @CsvSource({"1, [b start n1*]", "2, [b start n1]"})
  void aStopHoldsItsCapacity(int room, String wanted) {
    cib.option("placement-strategy", "utilization").capacity("n1", "cpu=" + room);
    cib.resources(needing(primitive("a"), "cpu=1"))
        .to(Plans::running)
        .set("a", "target-role=Stopped");
    during("a stop n1");
    cib.resources(needing(primitive("b"), "cpu=1"));
    assertEquals(wanted, calls());
  }

  @ParameterizedTest
  @CsvSource({"true, ''", "false, *"})
  void anInterleavedInstanceWaitsOnlyForItsPartner(boolean interleaved, String star) {
    cib.resources(
            cloned("as", primitive("a")), cloned("bs", primitive("b"), "interleave=" + interleaved))
        .constraints(order("as", "bs"))
        .ran("n2", "a", "start=0");
    during("a start n1");
    assertEquals("[b start n1*, b start n2" + star + "]", calls());
  }

  @Test
  void anInterleavedInstanceDoesNotFollowAPlannedStartElsewhere() {
    cib.resources(cloned("as", primitive("a")), cloned("bs", primitive("b"), "interleave=true"))
        .constraints(order("as", "bs"));
    during("b start n1");
    assertEquals("[a start n2, b start n2]", calls());
  }

  @Test
  void theInstancesOfAnOrderedCloneStopOneAfterTheOther() {
    cib.resources(cloned("as", primitive("a"), "ordered=true")).to(Plans::running);
    cib.attribute("n2", "standby", "on");
    during("a stop n2");
    cib.attribute("n1", "standby", "on");
    assertEquals("[a stop n1*]", calls());
  }

  @Test
  void aLostResourceStartsAfterTheStopsOfItsDependents() {
    cib.resources(primitive("db"), group("app", primitive("a1"), primitive("a2")))
        .constraints(order("db", "app"))
        .attribute("n2", "standby", "on")
        .ran("n1", "a1", "start=0")
        .ran("n1", "a2", "start=0");
    during("a2 stop n1");
    assertEquals("[a1 start n1*, a1 stop n1*, a2 start n1*, db start n1*]", calls());
    during("a1 stop n1");
    assertEquals("[a1 start n1*, a2 start n1*, db start n1*]", calls());
  }

  @Test
  void aFailureDoesNotExpireBeforeItsRecovery() {
    cib.resources(
            group(
                "g",
                monitored(primitive("db", "failure-timeout=1s"), "interval=10s"),
                primitive("app")))
        .attribute("n2", "standby", "on")
        .ran("n1", "db", "start=0", "last-rc-change=1")
        .ran("n1", "db", "monitor/10000=1", "last-rc-change=1")
        .status("n1", "fail-count-db#monitor_10000", "1")
        .status("n1", "last-failure-db#monitor_10000", "1")
        .ran("n1", "app", "start=0");
    assertTrue(
        new InterruptedPlan(cib.build())
            .graph().synapses().stream()
                .noneMatch(
                    one -> one.action().attribute("operation", "").equals("clear_failcount")));
    during("app stop n1");
    assertEquals("[app start n1*, db start n1*, db stop n1*]", calls());
  }

  @Test
  void aRestartOutlastsTheDemotionThatBeginsIt() {
    cib.resources(cloned("dbs", primitive("db"), "promotable=true", "clone-max=1"))
        .status("n1", "master-db", "10")
        .ran("n1", "db", "promote=0", "op-digest=old")
        .ran("n2", "db", "monitor=7")
        .underWay("n1", "db", "demote");
    status = cib.build().child("status").orElseThrow();
    assertEquals("[db promote n1*, db start n1*, db stop n1*]", calls());
  }

  @Test
  void aMigrationGoesOn() {
    migrating();
    assertEquals("[vm migrate_from n2*, vm stop n1*]", calls());
  }

  @Test
  void aMigrationThatAnotherDcHasCompletedIsNotRepeated() {
    migrating();
    List<LedgerEntry> ledger =
        Lists.transform(LedgerSection.read(status), one -> one.at(LedgerEntry.Stage.DONE));
    status =
        LedgerSection.with(cib.to(Plans::running).build().child("status").orElseThrow(), ledger);
    assertEquals("[]", calls());
  }

  @Test
  void aMigrationHaltsInMaintenance() {
    migrating();
    cib.option("maintenance-mode", "true");
    assertEquals("[]", calls());
  }

  @Test
  void aMigrationOfADisabledResourceEndsWithTwoStops() {
    migrating();
    cib.set("vm", "target-role=Stopped");
    assertEquals("[vm stop n1*, vm stop n2*]", calls());
  }

  @ParameterizedTest
  @ValueSource(strings = {"stop_start", "block", "stop_unexpected"})
  void theTargetIsStoppedAfterTheFencingOfTheSource(String multipleActive) {
    cib.fencing();
    migrating();
    cib.set("vm", "multiple-active=" + multipleActive).lost("n1");
    GraphWords plan =
        new GraphWords(
            new InterruptedPlan(InterruptedPlan.withLedger(cib.build(), LedgerSection.read(status)))
                .graph());
    assertTrue(plan.waits("vm_stop_0 n2", "stonith-n1-reboot n1"), plan.actions()::toString);
    assertTrue(plan.waits("vm_start_0 n2", "vm_stop_0 n2"));
    assertTrue(plan.waits("vm_release_0", "vm_stop_0 n2"));
  }

  @Test
  void aGuestIsNotFencedWhileItsMachineMigrates() {
    cib.fencing()
        .resources(primitive("vm", "remote-node=g", "allow-migrate=true"), primitive("app"))
        .constraints(at("app", "g"), at("vm", "n1", "10"), at("dev", "n1"));
    cib.to(Plans::running).to(Plans::running).constraints(ban("vm", "n1"));
    during("g stop n1");
    assertEquals(
        List.of(),
        plan().calls().keySet().stream()
            .filter(call -> call.matches("app .*|vm start.*"))
            .toList());
  }

  @Test
  void aGuestIsConnectedAgainBeforeItsMachineRestarts() {
    cib.fencing()
        .resources(primitive("vm", "remote-node=g", "allow-migrate=true"), primitive("app"))
        .constraints(at("app", "g"), at("vm", "n1", "10"), at("dev", "n1"));
    cib.to(Plans::running).to(Plans::running).constraints(ban("vm", "n1"));
    during("vm stop n1");
    cib.parameter("vm", "memory=2");

    InterruptedPlan plan = plan();

    GraphDocument.Synapse connection = requireNonNull(plan.calls().get("g start n2"));
    GraphDocument.Synapse stop = requireNonNull(plan.calls().get("vm stop n2"));
    assertTrue(connection.action().has(LedgerXmlNames.REPLANS) && plan.awaits(connection));
    assertTrue(plan.follows(stop, connection));
    assertTrue(plan.canEnd());
  }

  @Test
  void aGuestWhoseMachineWasDeletedHasAPlan() {
    cib.resources(primitive("vm", "remote-node=g"), primitive("app"))
        .to(Plans::running)
        .to(Plans::running);
    Element before = cib.build().child("status").orElseThrow();
    Element after = CibBuilder.nodes("n1", "n2").build().withoutChildren(part -> part.is("status"));

    assertTrue(new InterruptedPlan(after.plus(before)).canEnd());
  }

  @Test
  void aGuestIsProbedBeforeItsMachineRestarts() {
    cib.resources(primitive("vm", "remote-node=g"))
        .constraints(at("vm", "n1"))
        .to(Plans::running)
        .to(Plans::running);
    cib.resources(primitive("app")).parameter("vm", "memory=2");

    GraphWords plan = new GraphWords(new InterruptedPlan(cib.build()).graph());

    assertTrue(plan.waits("g_stop_0 n1", "app_monitor_0 g"), plan.actions()::toString);
    assertFalse(plan.waits("app_monitor_0 g", "g_start_0 n1"));
  }

  @ParameterizedTest
  @CsvSource({"0, monitor=7, *", "1, monitor=7, ''", "0, start=0 monitor/10000=1!, ''"})
  void aStartWaitsForAConnectionOnlyIfItsResourceMayBeThere(int fenced, String ran, String star) {
    cib.resources(Resources.connection("r"), primitive("web"))
        .constraints(at("web", "n1"), at("r", "n1"))
        .connected("n1", "r", "stop=0")
        .state("r", "node_fenced='" + fenced + "'")
        .ran("n1", "web", ran);
    during("r start n1");
    assertEquals("[web start n1" + star + "]", calls().replace(", web stop n1", ""));
  }

  @Test
  void aStartDoesNotWaitForTheBootOfAGuest() {
    cib.resources(primitive("vm", "remote-node=g"), primitive("web"))
        .constraints(at("web", "n1"), at("vm", "n1"));
    during("vm start n1");
    assertEquals("[g start n1*, web start n1]", calls());
  }

  @Test
  void aNotificationIsNotRepeated() {
    promoting("db pre-promote n2");
    assertEquals(
        "[db post-promote n1*, db post-promote n2*, db pre-promote n1, db promote n1*]", calls());
  }

  @Test
  void theNotificationAfterAnOperationIsOwed() {
    promoting("db promote n1");
    assertEquals("[db post-promote n1*, db post-promote n2*]", calls());
    Element given =
        requireNonNull(plan().calls().get("db post-promote n2"))
            .action()
            .child("attributes")
            .orElseThrow();
    assertEquals("n1", given.attribute("CRM_meta_notify_promote_uname", ""));
    assertEquals(" ", given.attribute("CRM_meta_notify_promoted_uname", ""));
  }

  @Test
  void aFailedOperationIsReportedToo() {
    promoting("db promote n1");
    status =
        LedgerSection.with(
            status,
            Lists.transform(
                LedgerSection.read(status),
                one -> one.isOpen() ? one.at(LedgerEntry.Stage.FAILED) : one));
    cib.set("dbs", "target-role=Unpromoted");
    assertEquals("[db post-promote n1, db post-promote n2]", calls());
  }

  @Test
  void anInstanceThatWasFencedMeanwhileIsReportedAsStopped() {
    promoting("db promote n1");
    status =
        status.withChild(
            1,
            Element.of(
                "node_state", "id", "2", "uname", "n2", "in_ccm", "false", "expected", "down"));
    assertEquals("[db post-promote n1*, db post-stop n1*, db pre-stop n1*]", calls());
  }

  /** Another part has ordered the stop, so the ledger has none of its notifications. */
  @Test
  void aFencedInstanceWhoseStopHadBegunIsReportedOnce() {
    promoting("db promote n1");
    List<LedgerEntry> ledger = new ArrayList<>(LedgerSection.read(status));
    LedgerEntry.Call promotion = ledger.getFirst().call();
    NodeName lost = new NodeName("n2");
    ledger.add(
        new LedgerEntry(
            new TransitionKey(99, 1, 0, "other"),
            new LedgerEntry.Call("db", promotion.agent(), "stop", 0, lost, lost),
            LedgerEntry.Stage.DONE,
            true,
            new LedgerEntry.Details("", 0, Duration.ZERO, ImmutableSortedMap.of())));
    Element fenced =
        Element.of("node_state", "id", "2", "uname", "n2", "in_ccm", "false", "expected", "down");
    status = LedgerSection.with(status.withChild(1, fenced), ledger);

    assertEquals(
        1,
        plan().graph().synapses().stream()
            .filter(one -> one.action().attribute("operation_key", "").contains("post_notify_stop"))
            .count());
  }

  /** A fencing and a clean-up both erase the history of n2. Only the probe shows which it was. */
  @Test
  void aRoundGoesOnOnlyAfterTheProbeOfAnInstanceThatMayBeLost() {
    CibBuilder three = CibBuilder.nodes("n1", "n2", "n3");
    three
        .resources(cloned("dbs", primitive("db"), "notify=true", "clone-max=2"))
        .to(Plans::running);
    Element before =
        new InterruptedPlan(three.change("value='2'", "value='3'").build())
            .during("db pre-start n1");
    Element known = before.child("status").orElseThrow();
    Element erased = known.withChild(1, known.children().get(1).withoutChildren(_ -> true));
    InterruptedPlan plan =
        new InterruptedPlan(before.withoutChildren(part -> part.is("status")).plus(erased));

    Synapse probe =
        plan.graph().synapses().stream()
            .filter(one -> one.action().attribute("operation", "").equals("monitor"))
            .collect(onlyElement());
    assertTrue(plan.follows(requireNonNull(plan.calls().get("db pre-start n1")), probe));
    assertTrue(probe.action().has(LedgerXmlNames.REPLANS));
    assertTrue(plan.canEnd());
  }

  @Test
  void onlyTheInstancesThatLackItReceiveIt() {
    promoting("db post-promote n1");
    assertEquals("[db post-promote n2]", calls());
  }

  @Test
  void instancesThatStartInDifferentPlansShareOneRound() {
    cib.resources(cloned("dbs", primitive("db"), "notify=true"));
    during("db start n1");
    assertEquals("[db post-start n1*, db post-start n2*, db start n2]", calls());
  }

  @ParameterizedTest
  @CsvSource({"false", "true"})
  void aNodeThatHasLostItsJournalIsProbedInAnyCase(boolean lost) throws Exception {
    cib.resources(primitive("db"), primitive("ip"))
        .constraints(at("db", "n2", "0", "resource-discovery=never"))
        .ran("n2", "ip", "start=0");
    String text =
        cib.build()
            .toString()
            .replace("<lrm_resources", lost ? "<lrm_resources forgotten='true'" : "<lrm_resources");
    assertEquals(
        lost,
        new GraphWords(new InterruptedPlan(Xml.parse(text)).graph())
            .probes()
            .contains("db_monitor_0 n2"));
  }

  @Test
  void aNodeLeavesOnlyAfterItsProbes() {
    cib.resources(primitive("db")).status("n2", "shutdown", "1");
    assertTrue(
        new GraphWords(new InterruptedPlan(cib.build()).graph())
            .waits("do_shutdown-n2 n2", "db_monitor_0 n2"));
  }

  @Test
  void aNodeLeavesOnlyAfterItsStopsAndKeepsTheirLocks() {
    cib.option("shutdown-lock", "true")
        .resources(primitive("db"))
        .to(Plans::running)
        .status("n1", "shutdown", "1");
    during("db stop n1");
    assertEquals("[]", calls());
    assertTrue(new GraphWords(plan().graph()).waits("do_shutdown-n1 n1", "db_stop_0 n1"));
  }

  @ParameterizedTest
  @CsvSource({"quorum, 2", "ticket, 2", "standby, 0"})
  void aProtectiveStopAndThoseBeforeItAreUrgent(String cause, int urgent) {
    cib.resources(group("g", primitive("fs"), primitive("db"))).to(Plans::running);
    switch (cause) {
      case "quorum" -> cib.withoutQuorum("stop");
      case "ticket" -> cib.constraints("<rsc_ticket id='t' rsc='fs' ticket='site'/>");
      default -> cib.attribute("n1", "standby", "on");
    }
    assertEquals(
        urgent,
        new InterruptedPlan(cib.build())
            .calls().values().stream()
                .filter(one -> one.action().has(LedgerXmlNames.URGENT))
                .count());
  }

  private void migrating() {
    cib.resources(primitive("vm", "allow-migrate=true"))
        .constraints(at("vm", "n1", "10"))
        .to(Plans::running)
        .constraints(ban("vm", "n1"));
    during("vm migrate_to n1");
  }

  private void promoting(String call) {
    cib.resources(cloned("dbs", primitive("db"), "notify=true", "promotable=true"))
        .to(Plans::running)
        .status("n1", "master-db", "10");
    during(call);
  }

  private void during(String call) {
    status = new InterruptedPlan(cib.build()).during(call).child("status").orElseThrow();
  }

  /** For the present configuration, and the status of {@link #during}. */
  private InterruptedPlan plan() {
    return new InterruptedPlan(cib.build().withoutChildren(part -> part.is("status")).plus(status));
  }

  private String calls() {
    InterruptedPlan plan = plan();
    assertTrue(plan.canEnd());
    return plan.calls().entrySet().stream()
        .map(call -> call.getKey() + (plan.awaits(call.getValue()) ? "*" : ""))
        .toList()
        .toString();
  }
}
