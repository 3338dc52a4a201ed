package io.systole.scheduler.ordering;

import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.Plan;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ActionGraphTest {

  /** At first the actions have few links, and in the end many. */
  @Test
  void twoActionsAreLinkedOnceInEachWay() {
    String[] resources =
        IntStream.range(0, 12).mapToObj(i -> primitive("r" + i)).toArray(String[]::new);
    Plan plan = Plan.of(CibBuilder.nodes("n").resources(resources).build(), 0, Origin.LIVE);
    ActionGraph graph = new ActionGraph(plan.ordered().actions(), List.of(), Optional.empty());
    Map<List<Action>, Integer> linked = new LinkedHashMap<>();
    Random random = new Random(1);
    for (int i = 0; i < 3000; i++) {
      Action first = graph.all().get(random.nextInt(graph.all().size()));
      Action then = graph.all().get(random.nextInt(graph.all().size()));
      int relations = random.nextInt(8);
      int known = linked.getOrDefault(List.of(first, then), 0);
      boolean isNew = first != then && relations != 0 && (known & relations) == 0;
      assertEquals(isNew, graph.link(first, then, relations), "link " + i);
      if (isNew) {
        linked.put(List.of(first, then), known | relations);
        // A link that has proved not to apply is not requested again.
        graph.after(first).getLast().flags = 0;
      }
    }
  }
}
