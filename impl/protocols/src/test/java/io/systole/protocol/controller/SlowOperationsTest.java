package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static io.systole.protocol.controller.TestGraphs.unordered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.protocol.status.ResultInCib;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The DC n1 beside operations that do not end until the test ends them. */
class SlowOperationsTest {
  private static final Element START = operation(1, "db", "start", 2);
  private static final Element MIGRATION =
      operation(
          1,
          "vm",
          "migrate_to",
          2,
          "CRM_meta_migrate_source",
          "n2",
          "CRM_meta_migrate_target",
          "n3");

  private final TestCluster cluster = new TestCluster(3).start(1, 2, 3);
  private int changes;

  @BeforeEach
  void holdAllOperations() {
    cluster.executorsAnswer = false;
  }

  @Test
  void anOperationIsInTheCibUntilItsResult() {
    plan(graph(START));
    assertEquals(List.of("db start OPEN"), ledger());
    finish(2, 0);
    assertEquals(List.of(), ledger());
    assertTrue(cluster.dc().state().isRestingDc());
  }

  @Test
  void aNewPlanRunsBesideIt() {
    plan(graph(START));
    plan(graph(operation(1, "web", "start", 3)));
    assertEquals(List.of("n2 executes db_start_0", "n3 executes web_start_0"), lines("executes"));
  }

  @ParameterizedTest
  @CsvSource({"0, false, 1", "1, false, 0", "0, true, 0"})
  void aLaterPlanGoesOnOnlyAfterTheEndThatItHasForeseen(int rc, boolean replans, int starts) {
    plan(graph(START));
    Element await =
        event(1, LedgerXmlNames.AWAIT, 2).with(LedgerXmlNames.INTENT, held(2).key().toString());
    plan(
        graph(
            replans ? await.with(LedgerXmlNames.REPLANS, "true") : await,
            operation(2, "web", "start", 3)));
    assertEquals(List.of(), lines("executes web"));
    finish(2, rc);
    assertEquals(starts, lines("executes web").size());
  }

  @ParameterizedTest
  @CsvSource({"0, start, 4", "1, start, 1", "5, start, 5", "0, monitor, 6", "2, monitor, 2"})
  void aNodeReceivesAsManyOrdersAsItHasPlaces(String limit, String task, int orders) {
    set("node-action-limit", limit);
    plan(sixOf(task));
    assertEquals(orders, lines("executes").size());
    finish(2, 0);
    assertEquals(Math.min(6, orders + 1), lines("executes").size());
  }

  @Test
  void theResultOfAnEarlierPlanEndsNoActionWithTheSameId() {
    plan(graph(START));
    plan(graph(operation(1, "fs", "start", 3), operation(2, "web", "start", 3)));
    finish(2, 0);
    assertEquals(List.of(), lines("executes web"));
  }

  @Test
  void aNewPlanWithdrawsTheOrdersThatWait() {
    plan(sixOf("stop"));
    plan(graph());
    finish(2, 0);
    assertEquals(4, lines("executes").size());
  }

  @Test
  void aNodesOwnLimitComesBeforeThatOfTheCluster() {
    cluster.places = NodeActionLimits.of(2, 64);
    cluster.restartController(2, 2);
    set("node-action-limit", "5");
    plan(sixOf("start"));
    assertEquals(2, lines("executes").size());
  }

  @Test
  void anOverdueOrderEndsWhenTheExecutorDoesNotHaveIt() {
    plan(graph(START));
    cluster.fire(1, new Timer(Timer.Kind.OPERATION, held(2).key().toString()));
    assertEquals(List.of(), ledger());
  }

  @Test
  void anOverdueOrderStaysWhileTheExecutorRunsIt() {
    plan(graph(START));
    cluster.showAsPending(cluster.at(2), held(2));
    cluster.fire(1, new Timer(Timer.Kind.OPERATION, held(2).key().toString()));
    assertEquals(List.of("db start OPEN"), ledger());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anOrderOfAnEarlierRoundEndsAtOnceIfARestartedExecutorHasDroppedIt(boolean dropped) {
    plan(graph(START));
    Element pending = TestResults.pending(TestCluster.node(2), held(2));
    cluster.showAsPending(cluster.at(2), held(2));
    cluster.formView();
    cluster.story.clear();
    cluster.withoutExecutor.add(TestCluster.node(2));
    Element history =
        Element.of("lrm_resources").withChildren(dropped ? List.of() : List.of(pending));

    cluster.happen(2, new ControllerEvent.HistoryTold(history));
    assertEquals(dropped ? 1 : 0, lines("opens epoch").size());
    cluster.happen(2, new ControllerEvent.HistoryTold(history));
    assertEquals(dropped ? List.of() : List.of("db start OPEN"), ledger());
  }

  @Test
  void anEntryOutlastsTheDc() {
    plan(graph(START));
    cluster.showAsPending(cluster.at(2), held(2));
    cluster.crash(1);
    assertEquals(List.of("db start OPEN"), ledger());
    finish(2, 0);
    assertEquals(List.of(), ledger());
    assertEquals(0, pendingEntries());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyAMigrationOutlastsTheFencingOfItsNode(boolean migrates) {
    addMachine();
    plan(graph(migrates ? MIGRATION : START));
    cluster.crash(2);
    assertEquals(1, ledger().size());
    plan(graph(event(1, "stonith", 2, "CRM_meta_stonith_action", "off")));
    assertEquals(migrates ? List.of("vm migrate_to LOST") : List.of(), ledger());
  }

  @Test
  void aSourceThatReturnsWithoutItsHistoryProvesNothing() {
    addMachine();
    plan(graph(MIGRATION));
    cluster.crash(2);
    cluster.restartController(2, 2);
    assertEquals(List.of("vm migrate_to LOST"), ledger());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aMigrationBeginsOnlyIfItsTargetHasTheEntry(boolean cutOff) {
    addMachine();
    if (cutOff) {
      cluster.paused.add(node(3));
    }
    plan(graph(MIGRATION));
    assertEquals(cutOff ? 0 : 1, lines("executes").size());
  }

  @Test
  void nothingStartsUntilAMissingControllerHasReported() {
    cluster.scheduler =
        _ -> unordered(operation(1, "web", "start", 3), operation(2, "db", "stop", 3));
    cluster.killController(2);
    cluster.fire(1, Timer.of(Timer.Kind.RETURN_HOLD));
    assertEquals(List.of("n3 executes db_stop_0"), lines("executes"));
    cluster.restartController(2, 2);
    assertEquals(List.of("n3 executes web_start_0"), lines("executes web"));
  }

  @Test
  void aFencingOutlastsItsPlanAndIsRequestedOnce() {
    cluster.fencerAnswers = false;
    Element recovery =
        graph(
            event(1, "stonith", 2, "CRM_meta_stonith_action", "off"),
            operation(2, "db", "start", 3));
    plan(recovery);
    plan(recovery);
    assertEquals(1, lines("has n2 fenced").size());
    assertEquals(List.of(), lines("executes"));
    cluster.happen(
        1, new ControllerEvent.FenceEnded(cluster.dc().state().seen(), node(2), "off", true, ""));
    assertEquals(List.of("n3 executes db_start_0"), lines("executes"));
  }

  @Test
  void aNodeThatIsBeingFencedReceivesNoOrder() {
    cluster.fencerAnswers = false;
    plan(graph(event(1, "stonith", 2, "CRM_meta_stonith_action", "off")));
    plan(graph(START));
    assertEquals(List.of(), lines("executes"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theHistoryShowsASlowOperationIfThatIsWanted(boolean wanted) {
    Element start =
        operation(1, "db", "start", 2, "CRM_meta_record_pending", Boolean.toString(wanted));
    plan(graph(start.withChild(0, start.children().getFirst().with("type", "Dummy"))));
    Timer timer = new Timer(Timer.Kind.PENDING_ENTRY, held(2).key().toString());
    assertEquals(wanted, cluster.at(2).timers.containsKey(timer));
    if (wanted) {
      int plans = lines("asks the scheduler").size();
      cluster.fire(2, timer);
      assertEquals(1, pendingEntries());
      finish(2, 0);
      assertEquals(0, pendingEntries());
      assertEquals(plans, lines("asks the scheduler").size());
    }
  }

  @Test
  void eventsDuringTheTransitionDelayShareOnePlan() {
    int plans = lines("asks the scheduler").size();
    set("transition-delay", "5s");
    plan(graph(START));
    assertEquals(plans, lines("asks the scheduler").size());
    assertEquals(
        Duration.ofSeconds(5), cluster.at(1).timers.get(Timer.of(Timer.Kind.TRANSITION_DELAY)));
    cluster.fire(1, Timer.of(Timer.Kind.TRANSITION_DELAY));
    assertEquals(plans + 1, lines("asks the scheduler").size());
    assertEquals(1, lines("executes").size());
  }

  @Test
  void anAttributeThatNeverStopsChangingStarvesNothing() {
    cluster.scheduler = _ -> lines("executes").isEmpty() ? graph(START) : graph();
    for (int turn = 0; turn < 100 && lines("executes").isEmpty(); turn++) {
      cluster.at(1).happen(anotherColor());
      cluster.queue.remove().run();
    }
    assertEquals(List.of("n2 executes db_start_0"), lines("executes"));
  }

  @Test
  void aResourceThatIsDeletedAfterACleanUpGetsItsHistoryBack() {
    Element db = Element.of("primitive", "id", "db", "class", "lsb", "type", "db");
    edit(new CibEdit.Create("resources", db));
    plan(graph(START));
    finish(2, 0);
    edit(new CibEdit.Delete("status", Element.of("lrm_resource", "id", "db")));
    assertEquals(Optional.empty(), ResultInCib.resource(cluster.cib.nodeState(node(2)), "db"));
    edit(new CibEdit.Delete("resources", db));
    assertTrue(ResultInCib.resource(cluster.cib.nodeState(node(2)), "db").isPresent());
  }

  private static Element sixOf(String task) {
    return unordered(
        IntStream.rangeClosed(1, 6)
            .mapToObj(i -> operation(i, "r" + i, task, 2))
            .toArray(Element[]::new));
  }

  /** An attribute changes. The next plan is this one, and later ones are empty. */
  private void addMachine() {
    Element option =
        Element.of("nvpair", "id", "vm-live", "name", "allow-migrate", "value", "true");
    edit(
        new CibEdit.Create(
            "resources",
            Element.of("primitive", "id", "vm", "class", "ocf", "provider", "test", "type", "Vm")
                .plus(Element.of("meta_attributes", "id", "vm-meta").plus(option))));
  }

  private void plan(Element graph) {
    Iterator<Element> plans = List.of(graph).iterator();
    cluster.scheduler = _ -> plans.hasNext() ? plans.next() : graph();
    cluster.happen(1, anotherColor());
  }

  private ControllerEvent anotherColor() {
    return new ControllerEvent.AttributeChanged(node(1), "color", Optional.of("c" + changes++));
  }

  private void set(String option, String value) {
    Element pair = Element.of("nvpair", "id", option, "name", option, "value", value);
    edit(
        new CibEdit.Create(
            "crm_config", Element.of("cluster_property_set", "id", "set").plus(pair)));
  }

  private void edit(CibEdit edit) {
    cluster.changeCib(((EditResult.Applied) CibChange.of(edit).applyTo(cluster.cib)).cib());
    cluster.run();
  }

  private ControllerEffect.Execute held(int node) {
    return (ControllerEffect.Execute) cluster.at(node).heldBack.getFirst();
  }

  private void finish(int node, int rc) {
    cluster.finish(cluster.at(node), held(node), rc);
    cluster.run();
    Timer gathering = new Timer(Timer.Kind.GATHERING, "OPERATION");
    if (cluster.at(node).timers.containsKey(gathering)) {
      cluster.fire(node, gathering);
    }
  }

  private List<String> lines(String text) {
    return cluster.story.stream().filter(line -> line.contains(text)).toList();
  }

  private List<String> ledger() {
    return LedgerSection.read(cluster.cib.status()).stream()
        .map(one -> one.call().resource() + " " + one.call().operation() + " " + one.stage())
        .toList();
  }

  private long pendingEntries() {
    return cluster
        .cib
        .status()
        .descendants()
        .map(OperationRecord::new)
        .filter(OperationRecord::isPending)
        .count();
  }
}
