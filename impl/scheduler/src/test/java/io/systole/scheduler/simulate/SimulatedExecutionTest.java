package io.systole.scheduler.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import io.systole.scheduler.LivePlan;
import io.systole.scheduler.PastFindings;
import io.systole.scheduler.Plan;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibGenerator;
import io.systole.testing.cibs.Generators;
import io.systole.testing.cibs.Trait;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Properties of every transition, on clusters drawn from seeds. */
class SimulatedExecutionTest {

  private static final long NOW = 1_790_000_000L;

  private static final CibGenerator ONLY_MANDATORY_COLOCATIONS =
      Generators.COLD
          .without(Trait.OPTIONAL_COLOCATIONS, Trait.ANTI_COLOCATIONS)
          .with(25, Trait.COLOCATIONS);

  private static Plan plan(Element cib) {
    return Plan.of(cib, NOW, Origin.LIVE);
  }

  private static SimulatedExecution.Result execute(Element cib) {
    return SimulatedExecution.of(plan(cib), ImmutableList.of());
  }

  /** The plan of a DC. That of {@code crm_simulate} may leave work, as Pacemaker's does. */
  private static Plan live(Element cib) {
    return LivePlan.ofHistories(ClusterState.read(cib, NOW, Origin.LIVE));
  }

  private static List<String> work(Element cib) {
    return live(cib).graph().synapses().stream()
        .filter(s -> !s.action().is("pseudo_event"))
        .map(s -> s.action().attribute("operation_key", ""))
        .toList();
  }

  private static Element withStandby(Element cib, String node) {
    StatusDraft draft = new StatusDraft(cib);
    StatusDraft.NodeDraft state = draft.node(node, node);
    state.replace(
        Element.builder("transient_attributes")
            .attribute("id", state.id())
            .child(
                Element.builder("instance_attributes")
                    .attribute("id", "t-" + node)
                    .child(
                        Element.of(
                            "nvpair", "id", "t-" + node + "-s", "name", "standby", "value", "on"))
                    .build())
            .build());
    return draft.build();
  }

  @Test
  void afterATransitionNothingIsLeftToDo() {
    Cases.check(
        150,
        1500,
        random -> {
          assertComesToRest(ONLY_MANDATORY_COLOCATIONS.draw(random));
        });
  }

  private static void assertComesToRest(Element cib) {
    SimulatedExecution.Result started = SimulatedExecution.of(live(cib), ImmutableList.of());
    assertEquals(GraphRunner.End.COMPLETE, started.end());
    assertEquals(List.of(), work(started.cib()), "after the first start");
    SimulatedExecution.Result emptied =
        SimulatedExecution.of(live(withStandby(started.cib(), "n1")), ImmutableList.of());
    assertEquals(List.of(), work(emptied.cib()), "after a node went to standby");
  }

  @Test
  void aGroupAfterACloneWithInstancesThatCannotStartComesToRest() {
    assertComesToRest(PastFindings.groupAfterPartialClone());
  }

  @Test
  void twoRunsSayTheSame() {
    Cases.check(
        50,
        500,
        random -> {
          Element cib = Generators.COLD.draw(random);
          SimulationRequest request = SimulationRequest.execution(NOW);
          Simulation.Outcome one = Simulation.run(cib, request);
          Simulation.Outcome two = Simulation.run(cib, request);
          assertEquals(one.report(), two.report());
          assertEquals(one.output(), two.output());
          assertEquals(one.dot(true), two.dot(true));
        });
  }

  @Test
  void nothingIsDoneTwice() {
    Cases.check(
        50,
        500,
        random -> {
          Set<ExecutedAction> seen = new LinkedHashSet<>();
          Map<String, Integer> running = new LinkedHashMap<>();
          for (ExecutedAction each : execute(Generators.COLD.draw(random)).executed()) {
            assertEquals(true, seen.add(each), each.text());
            if (each instanceof ExecutedAction.ResourceAction a && a.task().equals("start")) {
              running.merge(a.resource() + " on " + a.node(), 1, Integer::sum);
            }
          }
          running.forEach((what, times) -> assertEquals(1, times, what + " was started again"));
        });
  }
}
