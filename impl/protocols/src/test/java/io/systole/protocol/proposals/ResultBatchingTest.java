package io.systole.protocol.proposals;

import static io.systole.protocol.controller.TestCluster.node;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.history.ClaimSection;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.TestCluster;
import io.systole.protocol.controller.TestGraphs;
import io.systole.protocol.controller.Timer;
import io.systole.protocol.status.HistoryEdits;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ResultBatchingTest {
  private static final int MANY = 2 * ResultBatching.MANY_ORDERS;

  private final TestCluster cluster = new TestCluster(3);

  private void orderProbes(int count) {
    order("monitor", count);
  }

  private void order(String task, int count) {
    List<Element> synapses = new ArrayList<>();
    for (int i = 1; i <= count; i++) {
      Element alone = TestGraphs.graph(TestGraphs.operation(i, "r" + i, task, 2));
      synapses.add(alone.children().getFirst().with("id", Integer.toString(i)));
    }
    cluster.executorsAnswer = false;
    cluster.scheduler = _ -> TestGraphs.graph().withChildren(synapses);
    cluster.start(1, 2, 3);
    cluster.scheduler = _ -> TestGraphs.graph();
  }

  private void finish(int count, int rc) {
    for (int i = 0; i < count; i++) {
      cluster.finish(
          cluster.at(2), (ControllerEffect.Execute) cluster.at(2).heldBack.removeFirst(), rc);
      cluster.run();
    }
  }

  private int recorded() {
    return cluster
        .cib
        .nodeState(node(2))
        .flatMap(state -> state.at("lrm", "lrm_resources"))
        .map(all -> all.children().size())
        .orElse(0);
  }

  @Test
  void aFewResultsDoNotWait() {
    orderProbes(ResultBatching.MANY_ORDERS);
    finish(1, 0);
    assertEquals(1, recorded());
  }

  @Test
  void manyResultsShareOneChangeThatFollowsTheLast() {
    orderProbes(MANY);
    CibVersion before = cluster.cib.version();
    finish(MANY, 0);
    assertEquals(MANY, recorded());
    // The second change has the claims that these probes have made.
    assertEquals(before.afterStatusChange().afterStatusChange(), cluster.cib.version());
    assertEquals(MANY, ClaimSection.read(cluster.cib.status()).size());
    assertTrue(cluster.dc().state().transition().run().isEmpty());
  }

  @Test
  void slowAgentsHoldResultsOnlyUntilTheTimerFires() {
    orderProbes(MANY);
    for (int round = 0; round < 2; round++) {
      finish(3, 0);
      assertEquals(3 * round, recorded());
      var _ = cluster.fire(2, new Timer(Timer.Kind.GATHERING, "PROBE"));
      assertEquals(3 * round + 3, recorded());
    }
  }

  @Test
  void operationsThatFillANodeEndInOneChange() {
    order("start", MANY);
    finish(3, 0);
    assertEquals(0, recorded());
    finish(1, 0);
    assertEquals(4, recorded());
  }

  @Test
  void oneOfTwoOperationsDoesNotWait() {
    order("start", 2);
    finish(1, 0);
    assertEquals(1, recorded());
  }

  @Test
  void aFailureDoesNotWait() {
    orderProbes(MANY);
    finish(3, 0);
    finish(1, 1);
    assertEquals(4, recorded());
  }

  @Test
  void joinedEditsGiveTheSameCib() {
    Element first = Element.of("lrm_resource", "id", "a").plus(Element.of("op", "id", "x"));
    Element second = Element.of("lrm_resource", "id", "b");
    ImmutableList<CibEdit> edits =
        ImmutableList.<CibEdit>builder()
            .add(HistoryEdits.add("1", node(1), first), HistoryEdits.add("1", node(1), second))
            .add(HistoryEdits.add("1", node(1), first.with("class", "ocf")))
            .add(HistoryEdits.add("2", node(2), second))
            .addAll(HistoryEdits.drop("2", node(2), "a"))
            .add(HistoryEdits.add("2", node(2), first))
            .build();

    ImmutableList<CibEdit> joined = HistoryEdits.joined(edits);

    assertEquals(edits.size() - 2, joined.size());
    assertEquals(CibEdits.apply(Cib.empty(), edits), CibEdits.apply(Cib.empty(), joined));
  }
}
