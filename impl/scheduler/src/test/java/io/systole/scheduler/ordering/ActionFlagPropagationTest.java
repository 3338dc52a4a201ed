package io.systole.scheduler.ordering;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.actions.Actions;
import io.systole.scheduler.assignment.Assignment;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Propagation follows each change to its end, in small clusters that are drawn by seed. */
class ActionFlagPropagationTest {

  private static final int CLUSTERS = 400;

  /** An instance restarts on one node while its clone starts anyway on the other. */
  private static final int RARE = 8352;

  private static final int RESOURCES = 4;
  private static final List<String> NODES = List.of("m", "n");

  @Test
  void aSecondRunChangesNothing() {
    for (int seed : IntStream.concat(IntStream.range(0, CLUSTERS), IntStream.of(RARE)).toArray()) {
      Element cib = cluster(new Random(seed));
      ActionGraph graph = linked(cib);
      new ActionFlagPropagation(graph).run();
      List<String> once = flags(graph);
      new ActionFlagPropagation(graph).run();
      assertEquals(once, flags(graph), () -> Xml.writeIndented(cib));
    }
  }

  private static ActionGraph linked(Element cib) {
    ClusterState cluster = ClusterState.read(cib, 0);
    Preferences preferences = Preferences.of(cluster);
    Actions actions = Actions.of(cluster, preferences, Assignment.of(cluster, preferences));
    ActionGraph graph = new ActionGraph(actions, actions.orderings(), Optional.empty());
    new OrderingResolver(graph).resolve();
    return graph;
  }

  private static List<String> flags(ActionGraph graph) {
    return graph.all().stream().map(action -> action + "=" + graph.flags.of(action)).toList();
  }

  /** The constraints have no cycle, and lead in either direction of the configuration. */
  private static Element cluster(Random random) {
    CibBuilder cib = CibBuilder.nodes(NODES.toArray(String[]::new));
    boolean backwards = random.nextBoolean();
    for (int i = 0; i < RESOURCES; i++) {
      addResource(cib, "r" + (backwards ? RESOURCES - 1 - i : i), random);
      for (int first = 0; first < i; first++) {
        addConstraints(cib, "r" + first, "r" + i, random);
      }
    }
    return cib.build();
  }

  private static void addResource(CibBuilder cib, String id, Random random) {
    boolean isClone = random.nextBoolean();
    String inner = isClone ? id + "i" : id;
    List<String> members = random.nextInt(3) == 0 ? List.of(id + "a", id + "b") : List.of(inner);
    String role = "target-role=" + (random.nextInt(6) == 0 ? "Stopped" : "Started");
    String[] primitives =
        members.stream().map(member -> Resources.watched(member, role)).toArray(String[]::new);
    String content = members.size() > 1 ? Resources.group(inner, primitives) : primitives[0];
    cib.resources(
        isClone ? Resources.cloned(id, content, "interleave=" + (random.nextInt(3) > 0)) : content);
    for (String node : isClone ? NODES : List.of(one(random, "m", "n"))) {
      String history = one(random, "monitor=7", "start=0", "start=0", "start=0 monitor/10000=1");
      members.forEach(member -> cib.ran(node, member, history));
    }
    if (random.nextInt(4) == 0) {
      cib.constraints(
          "<rsc_location id='l%s' rsc='%s' node='n' score='-INFINITY'/>".formatted(id, id));
    }
  }

  private static void addConstraints(CibBuilder cib, String first, String then, Random random) {
    if (random.nextBoolean()) {
      String kind = one(random, "", "", "", "kind='Optional'", "symmetrical='false'");
      cib.constraints(
          "<rsc_order id='o%s%s' first='%s' then='%s' %s/>"
              .formatted(first, then, first, then, kind));
    }
    if (random.nextInt(5) == 0) {
      cib.constraints(
          "<rsc_colocation id='c%s%s' with-rsc='%s' rsc='%s' score='INFINITY'/>"
              .formatted(first, then, first, then));
    }
  }

  private static String one(Random random, String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
