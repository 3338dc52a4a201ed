package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestGraphs.event;
import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static io.systole.protocol.controller.TestGraphs.unordered;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The fencing that is requested before the plan. */
class EarlyFencingTest {
  private static final String FENCE = "n1 has n2 fenced: off";
  private static final String PLAN = "n1 asks the scheduler";
  private static final Element FENCING = event(2, "stonith", 2, "CRM_meta_stonith_action", "off");

  @Test
  void aLostNodeIsFencedOnceAndThePlanStillSeesItUnclean() {
    TestCluster cluster = with("batch-limit", "0");
    List<String> expected = new ArrayList<>();
    cluster.scheduler =
        cib -> {
          expected.add(WebService.state(cib, 2, "expected"));
          return WebService.webOnTwo(cib);
        };
    cluster.crash(2);
    assertEquals(FENCE, requests(cluster).getFirst());
    assertEquals("member", expected.getFirst());
    assertRecovered(cluster);
  }

  @ParameterizedTest
  @CsvSource({"stonith-enabled,false", "maintenance-mode,true", "priority-fencing-delay,5s"})
  void theSchedulerDecidesWhereAnOptionMayMatter(String name, String value) {
    TestCluster cluster = with(name, value);
    cluster.crash(2);
    assertEquals(PLAN, requests(cluster).getFirst());
  }

  @Test
  void aNodeThatOnlyLostItsControllerIsNotFenced() {
    TestCluster cluster = with("batch-limit", "0");
    cluster.killController(2);
    assertFalse(cluster.story.contains(FENCE));
  }

  @Test
  void whatTheFencerDeclinesIsRequestedByThePlan() {
    TestCluster cluster = with("batch-limit", "0");
    cluster.fencerDeclines = true;
    cluster.crash(2);
    assertEquals(PLAN, requests(cluster).getFirst());
    assertRecovered(cluster);
  }

  @Test
  void aFailureStartsNothingAndIsRetried() {
    TestCluster cluster = with("batch-limit", "0");
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    assertEquals(List.of(FENCE, PLAN), requests(cluster));
    assertFalse(WebService.runsOn(cluster.cib.root(), 3));
    cluster.story.clear();
    cluster.fencingSucceeds = true;
    cluster.fire(1, Timer.of(Timer.Kind.FENCING_RETRY));
    assertRecovered(cluster);
  }

  /** Once the fencing is recorded, no plan has the notifications about the node's instances. */
  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void theResultWaitsForTheFirstOrdersOfAPlanThatIsNotDropped(int dropped) {
    TestCluster cluster = with("batch-limit", "0");
    AtomicInteger plans = new AtomicInteger();
    cluster.scheduler =
        cib -> {
          if (isRecorded(cib)) {
            return graph();
          }
          if (plans.getAndIncrement() < dropped) {
            // It comes just after the plan, and before the CIB has the entries of its orders.
            cluster.queue.add(() -> cluster.queue.add(() -> addResource(cluster, "r" + plans)));
          }
          return unordered(operation(1, "db", "notify", 3), FENCING);
        };

    cluster.crash(2);

    assertEquals(1, Collections.frequency(cluster.story, "n3 executes db_notify_0"));
    assertEquals(1, Collections.frequency(cluster.story, FENCE));
    assertTrue(isRecorded(cluster.cib.root()));
  }

  @Test
  void theResultDoesNotWaitForTheEndOfThoseOrders() {
    TestCluster cluster = with("batch-limit", "0");
    cluster.executorsAnswer = false;
    cluster.scheduler = _ -> unordered(operation(1, "db", "notify", 3), FENCING);
    cluster.crash(2);
    assertEquals(1, cluster.at(3).heldBack.size());
    assertTrue(isRecorded(cluster.cib.root()));
  }

  @Test
  void aPlanWithoutActionsReleasesTheResultToo() {
    TestCluster cluster = with("batch-limit", "0");
    cluster.scheduler = _ -> graph();
    cluster.crash(2);
    assertTrue(isRecorded(cluster.cib.root()));
  }

  private static boolean isRecorded(Element cib) {
    return WebService.state(cib, 2, "expected").equals("down");
  }

  private static void addResource(TestCluster cluster, String id) {
    Element resource = Element.of("primitive", "id", id, "class", "lsb", "type", "x");
    EditResult result =
        CibEdits.apply(cluster.cib, ImmutableList.of(new CibEdit.Create("resources", resource)));
    cluster.changeCib(((EditResult.Applied) result).cib());
  }

  private static void assertRecovered(TestCluster cluster) {
    assertEquals(1, Collections.frequency(cluster.story, FENCE), cluster.story::toString);
    assertTrue(WebService.runsOn(cluster.cib.root(), 3));
  }

  private static List<String> requests(TestCluster cluster) {
    return cluster.story.stream().filter(line -> line.equals(FENCE) || line.equals(PLAN)).toList();
  }

  static TestCluster with(String option, String value) {
    TestCluster cluster = WebService.running();
    Element options =
        Element.of("cluster_property_set", "id", "set")
            .plus(Element.of("nvpair", "id", "a", "name", "stonith-action", "value", "off"))
            .plus(Element.of("nvpair", "id", "b", "name", option, "value", value));
    Element device = Element.of("primitive", "id", "st", "class", "stonith", "type", "fence_x");
    EditResult result =
        CibEdits.apply(
            cluster.cib,
            ImmutableList.of(
                new CibEdit.Modify("crm_config", options, true),
                new CibEdit.Modify("resources", device, true)));
    cluster.changeCib(((EditResult.Applied) result).cib());
    cluster.run();
    cluster.story.clear();
    return cluster;
  }
}
