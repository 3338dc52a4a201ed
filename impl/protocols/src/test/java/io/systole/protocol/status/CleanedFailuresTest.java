package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.TestCluster;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CleanedFailuresTest {

  private static final Element FAILURE = entry("last_failure_0", 5);
  private static final Element LAST = entry("last_0", 7);

  @Test
  void aFailureThatTheCibHasNoMoreIsGone() {
    assertEquals(history(LAST), told(history(FAILURE, LAST), history(LAST)));
  }

  @Test
  void aFailureThatTheCibHasOrDoesNotKnowYetStays() {
    Element both = history(FAILURE, LAST);
    assertEquals(both, told(both, both));
    assertEquals(both, told(both, history(entry("last_0", 4))));
    assertEquals(both, told(both, Element.of("lrm_resources")));
    assertEquals(both, CleanedFailures.without(both, Optional.empty()));
  }

  @Test
  void theExecutorOfThatNodeForgetsAFailureThatLeavesTheCib() {
    Element failure = FAILURE.with("last-rc-change", "1").with("on_node", "n2");
    for (Element removed : List.of(failure, Element.of("lrm_resource", "id", "db"))) {
      TestCluster cluster = new TestCluster(3).start(1, 2, 3);
      Element resource = history(failure).children().getFirst();
      edit(cluster, HistoryEdits.add("2", TestCluster.node(2), resource));
      edit(cluster, new CibEdit.Delete("status", removed));
      assertEquals(
          List.of("n2 forgets the failure of db"),
          cluster.lastLines(20).stream().filter(line -> line.contains("forgets")).toList());
    }
  }

  @Test
  void aMonitorMayFailAfterALaterCall() {
    Element failure =
        FAILURE.with("interval", "1000").with("last-rc-change", "20").with("on_node", "n2");
    Element later = LAST.with("last-rc-change", "10").with("on_node", "n2");
    assertEquals(history(failure, later), told(history(failure, later), history(later)));

    TestCluster cluster = new TestCluster(3).start(1, 2, 3);
    edit(cluster, HistoryEdits.add("2", TestCluster.node(2), history(later).children().getFirst()));
    cluster.happen(
        2,
        new ControllerEvent.Executed(
            new TransitionKey(1, 1, 0, "x"), 7, history(failure).children().getFirst()));
    assertTrue(cluster.cib.status().descendants().anyMatch(failure::equals));
  }

  private static void edit(TestCluster cluster, CibEdit edit) {
    EditResult result = CibEdits.apply(cluster.cib, ImmutableList.of(edit));
    cluster.changeCib(((EditResult.Applied) result).cib());
    cluster.run();
  }

  private static Element told(Element history, Element known) {
    Element state =
        Element.of("node_state", "id", "1", "uname", "n1")
            .plus(Element.of("lrm", "id", "1").plus(known));
    return CleanedFailures.without(history, Optional.of(state));
  }

  private static Element history(Element... entries) {
    Element.Builder resource = Element.builder("lrm_resource").attribute("id", "db");
    for (Element entry : entries) {
      resource.child(entry);
    }
    return Element.of("lrm_resources").plus(resource.build());
  }

  private static Element entry(String name, int call) {
    return Element.of("lrm_rsc_op", "id", "db_" + name, "call-id", Integer.toString(call));
  }
}
