package io.systole.refinement.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import com.google.common.graph.Traverser;
import io.systole.cib.history.Duty;
import io.systole.conformance.tla.Tla;
import io.systole.kernel.Task;
import io.systole.refinement.checked.TlcGraphs;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.tlc.StateGraph;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * In each state of {@code Holds.tla}, the scheduler stores the same duty and has the same start.
 */
class HoldsGraphTest {

  private static final ImmutableMap<String, String> HISTORIES =
      ImmutableMap.of(
          "unknown", "",
          "erased", "",
          "absent", entry("last_0", "monitor", 0, 7, 7),
          "stopped", entry("last_0", "stop", 0, 0, 0),
          "started", entry("last_0", "start", 0, 0, 0),
          "promoted", entry("last_0", "promote", 0, 0, 0),
          "failed",
              entry("last_0", "promote", 0, 0, 0) + entry("last_failure_0", "monitor", 9, 8, 7));

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" have-quorum="1" dc-uuid="2"><configuration>
      <crm_config><cluster_property_set id="options">
      <nvpair id="fencing" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/></nodes>
      <resources><clone id="db-clone"><meta_attributes id="meta">
      <nvpair id="roles" name="promotable" value="true"/>
      <nvpair id="holds" name="hold-failed-primary" value="true"/></meta_attributes>
      <primitive id="db" class="ocf" provider="test" type="db"/></clone></resources>
      <constraints>BAN</constraints></configuration>
      <status><node_state id="1" uname="n1" STATE><lrm id="1"><lrm_resources>HISTORY
      </lrm_resources></lrm></node_state><ledger>CLAIMS<duties>DUTY</duties></ledger></status></cib>
      """;

  @Test
  void theSchedulerAgreesInEachState() throws Exception {
    Manifest manifest = Manifest.read(Path.of("..", "spec", "holds"));
    StateGraph graph = new TlcGraphs(manifest).walk(manifest.model("MCHolds")).graph();
    int states = 0;
    for (int state :
        Traverser.<Integer>forGraph(
                one -> graph.edges(one).stream().map(StateGraph.Edge::to).toList())
            .breadthFirst(graph.initial())) {
      Function<String, Tla> value = name -> variable(graph, state, name);
      Plan plan = LivePlan.of(cib(value), cib -> ClusterState.read(cib, 0, Origin.LIVE));
      String name = Stream.of("up", "history", "duty", "ban").map(value).toList().toString();
      assertEquals(
          variable(graph, after(graph, state, "Stores").orElse(state), "duty"),
          Tla.of(duty(Preferences.of(plan.cluster()).dutiesOfPrimaries())),
          name);
      if (!value.apply("history").equals(Tla.of("unknown"))) {
        assertEquals(after(graph, state, "Starts").isPresent(), starts(plan), name);
      }
      states++;
    }
    assertTrue(states > 20, states + " states");
  }

  private static Tla variable(StateGraph graph, int state, String name) {
    return Tla.parse(graph.state(state).values().get(graph.variables().indexOf(name)));
  }

  private static Optional<Integer> after(StateGraph graph, int state, String action) {
    return graph.edges(state).stream()
        .filter(edge -> edge.label().action().equals(action))
        .map(StateGraph.Edge::to)
        .findFirst();
  }

  private static String duty(List<Duty> duties) {
    assertTrue(duties.size() <= 1, duties.toString());
    return duties.isEmpty() ? "none" : duties.getFirst().task().word();
  }

  private static boolean starts(Plan plan) {
    return plan.cluster().resources().stream()
        .anyMatch(one -> one.isPrimitive() && plan.ordered().isPlanned(one, Task.START));
  }

  private static Element cib(Function<String, Tla> value) throws XmlException {
    String history =
        HISTORIES.entrySet().stream()
            .filter(one -> Tla.of(one.getKey()).equals(value.apply("history")))
            .map(one -> one.getValue())
            .findFirst()
            .orElseThrow();
    Tla duty = value.apply("duty");
    return Xml.parse(
        CIB.replace(
                "BAN",
                value.apply("ban").equals(Tla.of(true))
                    ? "<rsc_location id='failed-primary-1' rsc='db-clone' node='n1'"
                        + " score='-INFINITY'/>"
                    : "")
            .replace(
                "CLAIMS",
                value.apply("history").equals(Tla.of("erased")) ? "<claims dc='n2'/>" : "")
            .replace(
                "STATE",
                value.apply("up").equals(Tla.of(true))
                    ? "in_ccm='true' crmd='online' join='member' expected='member'"
                    : "in_ccm='false' crmd='offline' join='down' expected='down'")
            .replace(
                "HISTORY",
                history.isEmpty()
                    ? ""
                    : "<lrm_resource id='db' class='ocf' provider='test' type='db'>"
                        + history
                        + "</lrm_resource>")
            .replace(
                "DUTY",
                duty.equals(Tla.of("hold"))
                    ? "<duty resource='db-clone' node='n1' task='hold'/>"
                    : duty.equals(Tla.of("resign"))
                        ? "<duty resource='db' node='n1' task='resign'/>"
                        : ""));
  }

  private static String entry(String id, String task, int seconds, int expected, int rc) {
    return Element.builder("lrm_rsc_op")
        .attribute("id", "db_" + id)
        .attribute("operation", task)
        .attribute("operation_key", "db_" + task + "_" + seconds * 1000)
        .attribute("interval", seconds * 1000L)
        .attribute("call-id", 1 + seconds)
        .attribute("transition-key", "1:1:" + expected + ":dc")
        .attribute("op-status", 0)
        .attribute("rc-code", rc)
        .attribute("op-digest", "f2317cad3d54cec5d7d7aa7d0bf35cf8")
        .build()
        .toString();
  }
}
