package io.systole.protocol.controller;

import static io.systole.protocol.controller.TestGraphs.graph;
import static io.systole.protocol.controller.TestGraphs.operation;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When the DC asks the scheduler though nothing has happened. */
class SchedulerRequestsTest {

  /**
   * A failure that expires or a rule that begins to hold has effect when it does, and not when the
   * cluster happens to look again.
   */
  @ParameterizedTest
  @CsvSource({
    "15min, '', 900",
    "15min, 30, 30",
    "10s, 30, 10",
    "10s, -5, 1",
    "0, 30, 30",
    "0, '', never",
  })
  void theSchedulerIsAskedAgainWhenItSaysSoAndAfterTheIntervalAtTheLatest(
      String interval, String after, String expected) {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.scheduler =
        cib ->
            after.isEmpty()
                ? graph()
                : graph()
                    .with("recheck-by", Long.toString(TestCluster.NOW + Long.parseLong(after)));
    ControllerTest.change(cluster, "crm_config", options("cluster-recheck-interval", interval));
    Duration recheck = cluster.at(1).timers.get(Timer.of(Timer.Kind.RECHECK));
    assertEquals(expected, recheck == null ? "never" : Long.toString(recheck.toSeconds()));
  }

  private static Element options(String name, String value) {
    return Element.of("cluster_property_set", "id", "cib-bootstrap-options")
        .plus(Element.of("nvpair", "id", "option-" + name, "name", name, "value", value));
  }

  @Test
  void aGraphThatDoesNotSayWhenToLookAgainInANumberIsRefused() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.scheduler = cib -> graph().with("recheck-by", "soon");
    ControllerTest.change(cluster, "crm_config", options("stop-all-resources", "false"));
    Timer retry = Timer.of(Timer.Kind.SCHEDULE_RETRY);
    assertTrue(cluster.at(1).timers.containsKey(retry), cluster.at(1).timers::toString);
  }

  @ParameterizedTest
  @CsvSource({"false, address, true", "true, address, false", "true, far, true"})
  void theResourcesOfARemoteNodeThatHasLeftAreStartedBeforeTheNextPlan(
      String connected, String stopping, boolean finished) {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.executorsAnswer = false;
    cluster.scheduler =
        cib -> graph(operation(1, stopping, "stop", 3), operation(2, "web", "start", 3));
    ControllerTest.change(cluster, "crm_config", options("stop-all-resources", "false"));
    cluster.scheduler = cib -> graph();
    ControllerTest.change(
        cluster,
        "status",
        Element.of("node_state", "id", "far", "uname", "far", "remote_node", "true")
            .with("in_ccm", connected)
            .plus(Element.of("transient_attributes", "id", "far")));
    TestCluster.Node host = cluster.at(3);
    cluster.finish(host, (ControllerEffect.Execute) host.heldBack.removeFirst(), 0);
    cluster.run();
    assertEquals(finished, cluster.story.contains("n3 executes web_start_0"));
  }

  @Test
  void theStopOfAMonitoredResourceDoesNotEndItsTransition() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    Deque<Element> plans = new ArrayDeque<>();
    plans.add(
        graph(
            operation(1, "db", "monitor", 3, "CRM_meta_interval", "10000"),
            operation(2, "db", "stop", 3),
            operation(3, "db", "start", 2),
            operation(4, "web", "start", 2)));
    cluster.scheduler = cib -> plans.isEmpty() ? graph() : plans.remove();
    ControllerTest.change(cluster, "crm_config", options("stop-all-resources", "false"));
    assertTrue(cluster.story.contains("n2 executes web_start_0"), cluster.story::toString);
  }

  @Test
  void aRuleAboutTheTimeDoesNotWaitForWhatIsUnderWay() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    cluster.executorsAnswer = false;
    cluster.scheduler =
        cib -> graph(operation(1, "db", "start", 3), operation(2, "db", "monitor", 3));
    ControllerTest.change(cluster, "crm_config", options("stop-all-resources", "false"));
    cluster.story.clear();
    cluster.fire(1, Timer.of(Timer.Kind.RECHECK));
    assertTrue(cluster.story.contains("n1 asks the scheduler"), cluster.story::toString);
  }

  @Test
  void aTicketIsActedOnAtOnce() {
    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    AtomicInteger asked = new AtomicInteger();
    cluster.scheduler =
        cib -> {
          asked.incrementAndGet();
          return graph();
        };
    ControllerTest.change(
        cluster,
        "status",
        Element.of("tickets").plus(Element.of("ticket_state", "id", "t", "granted", "true")));
    assertEquals(1, asked.get());
  }
}
