package io.systole.refinement.recovery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.graph.Traverser;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.OperationRecord;
import io.systole.conformance.tla.Tla;
import io.systole.refinement.checked.TlcGraphs;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.tlc.StateGraph;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The scheduler walks the graph of {@code Duties.tla}. In each state its plan has to be one of the
 * specification's, and it has to store its duties where the specification does.
 */
class DutiesGraphTest {

  private static final String NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  private StateGraph graph = new StateGraph(ImmutableList.of());

  /**
   * What the specification leaves out of a state.
   *
   * @param write the duties that the DC has proposed
   * @param last the duties that the running plan stores at its end
   */
  private record World(
      int state, List<Tla.Function> calls, List<Duty> stored, List<Duty> write, List<Duty> last) {}

  @Test
  void theSchedulerFollowsEachEdge() throws Exception {
    Manifest manifest = Manifest.read(Path.of("..", "spec", "recovery"));
    graph = new TlcGraphs(manifest).walk(manifest.model("DutiesRestart")).graph();
    World first = new World(graph.initial().getFirst(), List.of(), List.of(), List.of(), List.of());
    Set<Integer> reached = new TreeSet<>();
    Set<String> taken = new TreeSet<>();
    for (World world : Traverser.<World>forGraph(one -> next(one, taken)).breadthFirst(first)) {
      reached.add(world.state);
      assertEquals(
          steps(items(world.state, "stored").stream().map(one -> field(one, "step"))),
          steps(world.stored),
          way(world));
    }
    assertEquals(Set.of("Bans", "Calls", "Finishes", "Plans", "Writes"), taken);
    assertTrue(reached.stream().anyMatch(state -> value(state, "resting").equals(Tla.of(true))));
  }

  private List<World> next(World world, Set<String> taken) {
    List<World> next = new ArrayList<>();
    List<Synapse> plan =
        LivePlan.of(cib(world), cib -> ClusterState.read(cib, 0, Origin.LIVE)).graph().synapses();
    boolean planned = false;
    for (StateGraph.Edge edge : graph.edges(world.state)) {
      int to = edge.to();
      List<Tla> calls = items(to, "calls");
      String action =
          calls.size() > items(world.state, "calls").size() ? "Calls" : edge.label().action();
      taken.add(action);
      switch (action) {
        case "Plans" -> {
          if (value(to, "plan").equals(orders(plan))) {
            planned = true;
            next.add(
                new World(
                    to,
                    world.calls,
                    world.stored,
                    duties(plan, false).orElse(world.stored),
                    duties(plan, true).orElse(List.of())));
            assertTrue(!items(to, "write").isEmpty() || duties(plan, false).isEmpty(), way(world));
          }
        }
        case "Writes" -> next.add(new World(to, world.calls, world.write, world.write, world.last));
        case "Finishes" ->
            next.add(new World(to, world.calls, world.stored, world.last, world.last));
        case "Calls" ->
            next.add(
                new World(
                    to,
                    Stream.concat(world.calls.stream(), Stream.of((Tla.Function) calls.getLast()))
                        .toList(),
                    world.stored,
                    world.write,
                    world.last));
        default -> next.add(new World(to, world.calls, world.stored, world.write, world.last));
      }
    }
    assertTrue(planned, () -> "no such plan: " + orders(plan) + " " + way(world));
    return next;
  }

  private String way(World world) {
    return "after " + graph.wayTo(world.state);
  }

  // The specification's values

  private Tla value(int state, String variable) {
    return Tla.parse(graph.state(state).values().get(graph.variables().indexOf(variable)));
  }

  private List<Tla> items(int state, String variable) {
    Tla value = value(state, variable);
    return value instanceof Tla.Elements set
        ? set.elements().asList()
        : ((Tla.Function) value).pairs().values().asList();
  }

  private static Tla field(Tla record, String name) {
    return ((Tla.Function) record).get(name);
  }

  private static Tla step(String resource, String task, String node) {
    return task.equals("review")
        ? Tla.record("resource", Tla.of("base"), "task", Tla.of(task), "node", Tla.of(0))
        : Tla.record(
            "resource",
            Tla.of(resource),
            "task",
            Tla.of(task),
            "node",
            Tla.of(Long.parseLong(node.substring(1))));
  }

  private static Tla steps(Stream<Tla> steps) {
    return Tla.set(steps.toList());
  }

  private static Tla steps(List<Duty> duties) {
    return steps(
        duties.stream().map(one -> step(one.resource(), one.task().word(), one.node().value())));
  }

  // The scheduler's values

  private static Tla orders(List<Synapse> plan) {
    return steps(
        plan.stream()
            .map(Synapse::action)
            .filter(one -> one.is("rsc_op"))
            .map(one ->
                step(
                    one.child("primitive").orElseThrow().id(),
                    one.attribute("operation", ""),
                    one.attribute("on_node", ""))));
  }

  /** The duties that a plan stores at its beginning, or at its end. */
  private static Optional<List<Duty>> duties(List<Synapse> plan, boolean atEnd) {
    return plan.stream()
        .filter(one -> one.action().attribute("operation", "").equals(LedgerXmlNames.OWE))
        .filter(one -> one.inputs().isEmpty() != atEnd)
        .<List<Duty>>map(one -> DutySection.among(one.action()))
        .findFirst();
  }

  private Element cib(World world) {
    List<Element> constraints = new ArrayList<>();
    constraints.add(Element.of("rsc_order", "id", "order", "first", "base", "then", "dependent"));
    constraints.add(ban("dependent", 2));
    IntStream.of(1, 2)
        .filter(node -> !items(world.state, "allowed").contains(Tla.of(node)))
        .forEach(node -> constraints.add(ban("base", node)));
    Element options =
        Element.of("cluster_property_set", "id", "options")
            .plus(
                Element.of("nvpair", "id", "fencing", "name", "fencing-enabled", "value", "false"));
    Element configuration =
        Element.of("configuration")
            .plus(Element.of("crm_config").plus(options))
            .plus(Element.of("nodes").plus(node("node", 1)).plus(node("node", 2)))
            .plus(
                Element.of("resources")
                    .plus(agent("primitive", "base"))
                    .plus(agent("primitive", "dependent")))
            .plus(Element.of("constraints").withChildren(constraints));
    Element status = Element.of("status").plus(state(world, 1)).plus(state(world, 2));
    return Element.of("cib", "have-quorum", "1", "dc-uuid", "1")
        .plus(configuration)
        .plus(DutySection.with(status, world.stored));
  }

  private static Element ban(String resource, int node) {
    return Element.of(
        "rsc_location",
        "id",
        resource + node,
        "rsc",
        resource,
        "node",
        "n" + node,
        "score",
        "-INFINITY");
  }

  private static Element node(String tag, int number) {
    return Element.of(tag, "id", Integer.toString(number), "uname", "n" + number);
  }

  private static Element agent(String tag, String id) {
    return Element.of(tag, "id", id, "class", "ocf", "provider", "test", "type", "plain");
  }

  private static Element state(World world, int node) {
    Element histories =
        Element.of("lrm_resources")
            .plus(history(world, "base", node))
            .plus(history(world, "dependent", node));
    return node("node_state", node)
        .with("in_ccm", "true")
        .with("crmd", "online")
        .with("join", "member")
        .with("expected", "member")
        .plus(Element.of("lrm").plus(histories));
  }

  private static Element history(World world, String resource, int node) {
    String task = resource.equals("dependent") && node == 1 ? "start" : "stop";
    int call = 1;
    for (int i = 0; i < world.calls.size(); i++) {
      Tla.Function step = world.calls.get(i);
      if (step.get("resource").equals(Tla.of(resource)) && step.get("node").equals(Tla.of(node))) {
        task = ((Tla.Text) step.get("task")).value();
        call = i + 2;
      }
    }
    return agent("lrm_resource", resource)
        .plus(
            Element.builder(OperationRecord.TAG)
                .attribute("id", resource + "_last_0")
                .attribute("operation", task)
                .attribute("transition-key", new TransitionKey(call, 1, 0, "dc").toString())
                .attribute("call-id", call)
                .attribute("interval", 0)
                .attribute("op-digest", NO_PARAMETERS)
                .attributes(OperationRecord.result(0, OperationRecord.DONE))
                .build());
  }
}
