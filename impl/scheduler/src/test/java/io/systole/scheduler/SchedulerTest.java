package io.systole.scheduler;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import org.junit.jupiter.api.Test;

class SchedulerTest {

  private final CibBuilder cib = CibBuilder.nodes("a", "b").fencing().resources(primitive("r"));

  private List<String> actions() {
    return Plan.of(cib.build(), 0, Origin.LIVE).graph().synapses().stream()
        .map(Synapse::action)
        .filter(a -> !a.attribute("operation_key", "").startsWith("dev_"))
        .map(a -> a.attribute("operation_key", "") + " " + a.attribute("on_node", "-"))
        .sorted()
        .toList();
  }

  @Test
  void looksEverywhereBeforeItStarts() {
    assertEquals(List.of("r_monitor_0 a", "r_monitor_0 b", "r_start_0 b"), actions());
  }

  @Test
  void leavesAloneWhatRuns() {
    cib.ran("a", "r", "monitor=7").ran("b", "r", "start=0");
    assertEquals(List.of(), actions());
  }

  @Test
  void fencesALostNodeAndThenRecovers() {
    cib.ran("a", "r", "monitor=7").ran("b", "r", "start=0");
    cib.state("b", "in_ccm='false' crmd='online' join='member' expected='member'");
    assertEquals(List.of("r_start_0 a", "r_stop_0 -", "stonith-b-reboot b"), actions());
  }

  @Test
  void twoRunsGiveTheSameBytes() {
    Element withClone = cib.resources(cloned("c", primitive("instance"))).build();
    assertEquals(
        Xml.write(Plan.of(withClone, 0, Origin.LIVE).graph().toXml()),
        Xml.write(Plan.of(withClone, 0, Origin.LIVE).graph().toXml()));
  }
}
