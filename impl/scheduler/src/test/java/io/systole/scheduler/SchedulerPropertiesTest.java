package io.systole.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.Generators;
import io.systole.testing.seeds.Cases;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/**
 * Properties of the plan for any cluster. The clusters are drawn from a seed: a few nodes in all
 * conditions, resources of all shapes, constraints between any of them, histories at random.
 */
class SchedulerPropertiesTest {

  private static final int TRIES = 400;

  private static GraphDocument schedule(Element cib) {
    return Plan.of(cib, 0, Origin.LIVE).graph();
  }

  private static String name(Synapse synapse) {
    return synapse.action().attribute("internal_operation_key", "")
        + synapse.action().attribute("operation_key", "")
        + "@"
        + synapse.action().attribute("on_node", "");
  }

  @Test
  void twoRunsGiveTheSameBytes() {
    Cases.check(
        TRIES,
        10 * TRIES,
        random -> {
          Element cib = Generators.DISTURBED.draw(random);
          assertEquals(Xml.write(schedule(cib).toXml()), Xml.write(schedule(cib).toXml()));
        });
  }

  @Test
  void theOrderOfNodesInTheConfigurationDoesNotMatter() {
    Cases.check(
        TRIES,
        10 * TRIES,
        random -> {
          Element cib = Generators.DISTURBED.draw(random);
          assertEquals(names(schedule(cib)), names(schedule(reversed(cib))));
        });
  }

  private static Element reversed(Element element) {
    List<Element> children = new ArrayList<>(element.children());
    if (element.is("nodes")) {
      return Element.builder("nodes").children(children.reversed()).build();
    }
    Element.Builder copy = Element.builder(element.name()).attributes(element.attributes());
    children.forEach(child -> copy.child(element.is("status") ? child : reversed(child)));
    return copy.build();
  }

  private static Set<String> names(GraphDocument graph) {
    Set<String> names = new LinkedHashSet<>();
    graph.synapses().stream().map(SchedulerPropertiesTest::name).sorted().forEach(names::add);
    return names;
  }

  @Test
  void everyActionCanBeReached() {
    Cases.check(
        TRIES,
        10 * TRIES,
        random -> {
          assertEquals(List.of(), unreachable(Generators.DISTURBED.draw(random)));
        });
  }

  /** The actions that wait for each other. */
  private static List<String> unreachable(Element cib) {
    GraphDocument graph = schedule(cib);
    Set<Integer> done = new LinkedHashSet<>();
    boolean progress = true;
    while (progress) {
      progress = false;
      for (Synapse synapse : graph.synapses()) {
        if (!done.contains(synapse.actionId()) && done.containsAll(synapse.inputs())) {
          done.add(synapse.actionId());
          progress = true;
        }
      }
    }
    return graph.synapses().stream()
        .filter(s -> !done.contains(s.actionId()))
        .map(SchedulerPropertiesTest::name)
        .toList();
  }

  /** An instance whose peers are notified, and that might migrate from a node that shuts down. */
  @Test
  void notificationsDoNotWaitForAMigration() {
    assertEquals(List.of(), unreachable(PastFindings.migrationOfNotifiedInstance()));
  }

  @Test
  void anOrderedCloneDoesNotWaitForAMigration() {
    assertEquals(List.of(), unreachable(PastFindings.migrationInOrderedClone()));
  }

  @Test
  void nothingIsStartedTwice() {
    Cases.check(
        TRIES,
        10 * TRIES,
        random -> {
          Map<String, List<String>> starts = new LinkedHashMap<>();
          for (Synapse synapse : schedule(Generators.DISTURBED.draw(random)).synapses()) {
            Element action = synapse.action();
            if (action.is("rsc_op") && action.attribute("operation", "").equals("start")) {
              String key =
                  action.attribute("internal_operation_key", action.attribute("operation_key", ""));
              starts
                  .computeIfAbsent(key, k -> new ArrayList<>())
                  .add(action.attribute("on_node", ""));
            }
          }
          starts.forEach((key, nodes) -> assertEquals(1, nodes.size(), key + " on " + nodes));
        });
  }

  @Test
  void nothingStartsBeforeTheFencingThatItNeeds() {
    Cases.check(
        TRIES,
        10 * TRIES,
        random -> {
          GraphDocument graph = schedule(Generators.DISTURBED.draw(random));
          GraphWords plan = new GraphWords(graph);
          List<String> fencings =
              plan.work().stream().filter(a -> a.startsWith("stonith-")).toList();
          for (Synapse synapse : graph.synapses()) {
            Element action = synapse.action();
            boolean starts =
                action.is("rsc_op")
                    && action.attribute("operation", "").equals("start")
                    && !action.attribute("operation_key", "").startsWith("dev_");
            if (starts) {
              String start =
                  action.attribute("operation_key", "") + " " + action.attribute("on_node", "");
              fencings.forEach(f -> assertTrue(plan.waits(start, f), start + " before " + f));
            }
          }
        });
  }
}
