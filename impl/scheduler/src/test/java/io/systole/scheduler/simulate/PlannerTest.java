package io.systole.scheduler.simulate;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.Patchset;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.Plan;
import io.systole.scheduler.graph.GraphBuilder;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Origin;
import io.systole.scheduler.state.RecordedHistory;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.Generators;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A planner that receives changes plans as a new one would. */
@Tag("slow")
class PlannerTest {

  private static final long NOW = 1_790_000_000L;

  @Test
  void afterRandomChangesTheGraphIsThatFromScratch() throws Exception {
    int withActions = 0;
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      CachingPlanner planner = new CachingPlanner();
      Cib cib = Cib.of(Generators.COLD.draw(seed));
      for (int step = 0; step < 12; step++) {
        Plan plan = planner.plan(cib.root(), NOW + step);
        Element parsed = Xml.parse(Xml.write(cib.root()));
        Element graph = Plan.of(parsed, NOW + step, Origin.LIVE).graph().toXml();
        assertEquals(
            Xml.write(graph), Xml.write(plan.graph().toXml()), "seed " + seed + " step " + step);
        withActions += graph.children().isEmpty() ? 0 : 1;
        cib = patched(cib, changed(plan, random));
      }
    }
    assertTrue(withActions > 900, withActions + " graphs have actions");
  }

  @Test
  void orderingsThatAreLeftOutChangeNothing() {
    int withFewer = 0;
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      Element cib = executed(Plan.of(Generators.COLD.draw(seed), NOW, Origin.LIVE));
      for (int step = 0; step < 6; step++) {
        Plan brief = Plan.of(cib, NOW, Origin.LIVE);
        OrderedActions full = OrderedActions.withAllLinks(brief.ordered().actions());
        assertEquals(GraphBuilder.build(full), brief.graph(), "seed " + seed + " step " + step);
        withFewer += brief.ordered().effort().links() < full.effort().links() ? 1 : 0;
        cib = changed(brief, random);
      }
    }
    assertTrue(withFewer > 300, withFewer + " plans have fewer links");
  }

  /** A history with a lock, be it of the time 0, is read in full. */
  @Test
  void absencesThatArePassedOverChangeNothing() throws Exception {
    int passedOver = 0;
    for (int seed = 0; seed < 150; seed++) {
      Random random = new Random(seed);
      Element cib = executed(Plan.of(Generators.COLD.draw(seed), NOW, Origin.LIVE));
      for (int step = 0; step < 4; step++) {
        Plan brief = Plan.of(cib, NOW, Origin.LIVE);
        Plan full = Plan.of(withLocks(cib), NOW, Origin.LIVE);
        assertEquals(full.graph().toXml(), brief.graph().toXml(), "seed " + seed);
        assertEquals(knowledge(full.cluster()), knowledge(brief.cluster()), "seed " + seed);
        passedOver += histories(full.cluster()) - histories(brief.cluster());
        cib = changed(brief, random);
      }
    }
    assertTrue(passedOver > 300, passedOver + " absences were passed over");
  }

  private static Element withLocks(Element element) {
    return element.is("lrm_resource")
        ? element.with("shutdown-lock", element.attribute("shutdown-lock", "0"))
        : element.withChildren(element.children().stream().map(PlannerTest::withLocks).toList());
  }

  private static List<String> knowledge(ClusterState cluster) {
    return cluster.resources().stream()
        .map(r ->
            List.of(
                    r.id(),
                    r.status().role(),
                    r.status().nextRole(),
                    cluster.nodes().stream().filter(r.status()::knownOn).toList())
                .toString())
        .toList();
  }

  private static int histories(ClusterState cluster) {
    return cluster.resources().stream().mapToInt(r -> r.status().histories().size()).sum();
  }

  @Test
  void theHistoriesOfOtherNodesAreNotReadAgain() throws Exception {
    CachingPlanner planner = new CachingPlanner();
    Cib cib = Cib.of(executed(Plan.of(Generators.COLD.draw(1), NOW, Origin.LIVE)));
    ClusterState before = planner.plan(cib.root(), NOW).cluster();
    Cib failed = patched(cib, failed(before, primitives(before).getFirst(), 1));
    assertSame(onFirstNode(before), onFirstNode(planner.plan(failed.root(), NOW).cluster()));
  }

  private static RecordedHistory onFirstNode(ClusterState cluster) {
    return primitives(cluster).stream()
        .flatMap(resource -> resource.status().histories().entrySet().stream())
        .filter(history -> history.getKey().index() == 0)
        .findFirst()
        .orElseThrow()
        .getValue()
        .recorded();
  }

  private static Element changed(Plan plan, Random random) {
    ClusterState cluster = plan.cluster();
    int node = random.nextInt(cluster.nodes().size());
    List<Resource> primitives = primitives(cluster);
    return switch (random.nextInt(5)) {
      case 0 -> failed(cluster, primitives.get(random.nextInt(primitives.size())), node);
      case 1 -> {
        List<NodeStateXmlValues> all = List.of(NodeStateXmlValues.values());
        NodeStateXmlValues presence = all.get(random.nextInt(all.size()));
        var change = new InjectedChanges.NodeChange(presence, cluster.nodes().get(node).name());
        yield new InjectedChanges(
                "", "", ImmutableList.of(change), ImmutableList.of(), ImmutableList.of())
            .apply(cluster)
            .cib();
      }
      case 2 -> replaced(cluster.cib(), "plain", "other");
      default -> executed(plan);
    };
  }

  /** Changes the agent of configured resources, and leaves their histories. */
  private static Element replaced(Element element, String agent, String other) {
    if (element.is("primitive")) {
      return element.with("type", element.attribute("type", "").equals(agent) ? other : agent);
    }
    return element.withChildren(
        element.children().stream()
            .map(child -> replaced(child, agent, other))
            .collect(ImmutableList.toImmutableList()));
  }

  private static Element failed(ClusterState cluster, Resource resource, int node) {
    String result = resource.id() + "_monitor_10000@" + cluster.nodes().get(node).name() + "=1";
    return new InjectedChanges(
            "", "", ImmutableList.of(), ImmutableList.of(), ImmutableList.of(result))
        .apply(cluster)
        .cib();
  }

  private static Element executed(Plan plan) {
    return SimulatedExecution.inSeries(plan, ImmutableList.of(), _ -> true).cib();
  }

  private static List<Resource> primitives(ClusterState cluster) {
    return cluster.resources().stream().filter(Resource::isPrimitive).toList();
  }

  /** As a scheduler gets it: what has not changed is the same element. */
  private static Cib patched(Cib before, Element after) throws Exception {
    return ((EditResult.Applied) Patchset.between(before, Cib.of(after)).applyTo(before)).cib();
  }
}
