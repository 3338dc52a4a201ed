package io.systole.admin.validation;

import com.google.common.collect.ImmutableSet;
import com.google.common.graph.Traverser;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the starts, incoming migrations and reloads in a transition graph. */
final class PlannedStartsAndReloads {

  private static final ImmutableSet<Task> TASKS =
      ImmutableSet.of(Task.START, Task.MIGRATE_FROM, Task.RELOAD, Task.RELOAD_AGENT);

  private final Map<String, Synapse> byId = new HashMap<>();
  private final Map<Place, Synapse> byPlace = new HashMap<>();

  private record Place(String resource, String node) {}

  PlannedStartsAndReloads(GraphDocument graph) {
    for (Synapse synapse : graph.synapses()) {
      Element action = synapse.action();
      byId.put(action.id(), synapse);
      if (TASKS.contains(Task.of(action.attribute("operation", "")))) {
        service(action)
            .ifPresent(id -> byPlace.put(new Place(id, action.attribute("on_node", "")), synapse));
      }
    }
  }

  boolean has(Resource primitive, Node node) {
    return byPlace.containsKey(new Place(primitive.nameOnNodes(), node.name()));
  }

  /** The ids of the primitives that the plan starts, reloads or promotes before the given one. */
  List<String> before(Resource primitive, Node node) {
    Synapse own = byPlace.get(new Place(primitive.nameOnNodes(), node.name()));
    if (own == null) {
      return List.of();
    }
    Set<String> found = new TreeSet<>();
    for (Synapse earlier : Traverser.forGraph(this::inputs).breadthFirst(own)) {
      Task task = Task.of(earlier.action().attribute("operation", ""));
      if (TASKS.contains(task) || task == Task.PROMOTE) {
        service(earlier.action()).map(ActivePrimitives::configuredId).ifPresent(found::add);
      }
    }
    found.remove(primitive.configId());
    return List.copyOf(found);
  }

  private List<Synapse> inputs(Synapse synapse) {
    return synapse.inputs().stream()
        .map(id -> Objects.requireNonNull(byId.get(id.toString())))
        .toList();
  }

  /** The id of an action's primitive. Fence devices are skipped: no validation depends on them. */
  private static Optional<String> service(Element action) {
    return action
        .child("primitive")
        .filter(one -> action.is("rsc_op") && !one.attribute("class", "").equals("stonith"))
        .map(Element::id);
  }
}
