package io.systole.scheduler.simulate;

import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;

/** Several transitions in the same second. */
final class SimulationUntilStableTest {

  private static final long NOW = 1_790_000_000L;

  @Property(tries = 100)
  void eachMoveOfAMachineIsOneMigration(
      @ForAll @Size(12) List<@IntRange(min = 1, max = 3) Integer> hops) {
    int node = 0;
    SimulationUntilStable played = play(wantedOn(node));
    for (int hop : hops) {
      int next = (node + hop) % 4;
      Element status = played.cluster().cib().child("status").orElseThrow();

      played = play(wantedOn(next).withoutChildren(part -> part.is("status")).plus(status));

      assertEquals(
          List.of("migrate_to n" + node, "migrate_from n" + next, "stop n" + node),
          played.steps().stream().map(step -> step.task() + " " + step.node()).toList());
      node = next;
    }
  }

  private static Element wantedOn(int node) {
    return CibBuilder.nodes("n0", "n1", "n2", "n3")
        .resources(primitive("vm", "allow-migrate=true"))
        .constraints("<rsc_location id='wish' rsc='vm' score='100' node='n" + node + "'/>")
        .build();
  }

  private static SimulationUntilStable play(Element cib) {
    return SimulationUntilStable.from(
        ClusterState.read(cib, NOW, Origin.LIVE), new SimulationUntilStable.Faultless());
  }
}
