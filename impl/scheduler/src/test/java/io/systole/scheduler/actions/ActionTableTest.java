package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The table finds the same with few nodes and with so many that it has an index. */
class ActionTableTest {
  private final ClusterState cluster =
      nodes("a", "b", "c", "d", "e", "f", "g")
          .resources(primitive("r"))
          .to(Plans::explained)
          .cluster();
  private final Resource resource = cluster.resources().getFirst();
  private final Action.Name start = Action.Name.of(resource, "start", 0);
  private final ActionTable table = new ActionTable(1, cluster.nodes().size());

  private List<Action> onNodes(int count) {
    return cluster.nodes().stream().limit(count).map(node -> table.add(start, node)).toList();
  }

  private ActionsOfOneTask starts() {
    return Objects.requireNonNull(table.find(start, resource));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void theFirstActionOfANodeIsFound(int count) {
    List<Action> first = onNodes(count);
    List<Action> _ = onNodes(count);

    first.forEach(action -> assertSame(action, table.first(resource, "start", 0, action.node())));
    assertNull(table.first(resource, "start", 0, cluster.nodes().getLast()));
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 6})
  void anEarlierActionWithoutANodeIsGivenTheNode(int count) {
    Action unplaced = table.add(start, null);
    Node node = Objects.requireNonNull(onNodes(count).getFirst().node());

    assertSame(unplaced, starts().claim(node));
    assertSame(unplaced, table.first(resource, "start", 0, node));
  }

  @Test
  void aLaterActionWithoutANodeIsNot() {
    Action placed = onNodes(1).getFirst();
    Action unplaced = table.add(start, null);

    assertSame(placed, starts().claim(placed.node()));
    assertNull(unplaced.node());
  }

  @Test
  void aKeyOfItsOwnIsNeitherLostNorHandedOn() {
    Action.Name own = new Action.Name(resource, Task.START, 0, "own");

    assertEquals("own", start.sharedWith(own).key());
    assertEquals("r_start_0", own.sharedWith(start).key());
    assertSame(start, start.sharedWith(Action.Name.of(resource, "start", 0)));
  }

  @Test
  void anActionIsFoundThatComesAfterOneWasPlaced() {
    Plan plan =
        nodes("h", "i", "j", "k", "l", "m", "n").resources(primitive("a")).to(Plans::explained);
    List<Node> all = plan.cluster().nodes();
    Action.Name name = Action.Name.of(plan.cluster().resources().getFirst(), "stop", 0);
    ActionsOfOneTask stops = new ActionsOfOneTask("stop", 0, all.size());
    for (int i = 0; i < 5; i++) {
      stops.add(new Action(i, name, all.get(i)));
    }
    stops.add(new Action(5, name, null));
    var _ = stops.claim(all.get(5));
    Action last = new Action(6, name, all.get(6));

    stops.add(last);

    assertSame(last, stops.first(all.get(6)));
  }
}
