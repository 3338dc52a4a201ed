package io.systole.scheduler.underway;

import com.google.common.collect.Iterables;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One synapse of a {@link GraphDraft}. */
final class Vertex {
  final int id;
  final int priority;

  /** The scheduler's action; null if the vertex only refers to the ledger. */
  final @Nullable Action action;

  final List<Vertex> inputs = new ArrayList<>(0);
  Element element;

  Vertex(int id, int priority, @Nullable Action action, Element element) {
    this.id = id;
    this.priority = priority;
    this.action = action;
    this.element = element;
  }

  String task() {
    return action == null ? "" : action.task();
  }

  boolean is(String task) {
    return task().equals(task);
  }

  boolean isProbe() {
    return action != null && is("monitor") && action.interval() == 0;
  }

  /** Whether it is a probe that waits for no planned action, so that any may wait for it. */
  boolean isFirstProbe() {
    return isProbe() && inputs.stream().allMatch(input -> input.action == null);
  }

  boolean isFencing() {
    return is("stonith") && !meta("stonith_action").equals("on");
  }

  /** Whether a node receives an order for it. */
  boolean isOrder() {
    return element.is("rsc_op");
  }

  @Nullable Node node() {
    return action == null ? null : action.node();
  }

  @Nullable Resource resource() {
    return action == null ? null : action.resource();
  }

  String meta(String name) {
    return element.child("attributes").flatMap(all -> all.attribute("CRM_meta_" + name)).orElse("");
  }

  void putMeta(Map<String, String> values) {
    int place = Iterables.indexOf(element.children(), child -> child.is("attributes"));
    Element.Builder attributes = element.children().get(place).toBuilder();
    values.forEach((name, value) -> attributes.attribute("CRM_meta_" + name, value));
    element = element.withChild(place, attributes.build());
  }

  void mark(String flag) {
    element = element.with(flag, "true");
  }

  void waitFor(Vertex other) {
    inputs.add(other);
  }

  /** An earlier plan has ordered the same, so only its place in the order of things remains. */
  void skip() {
    element =
        Element.of(
            "pseudo_event",
            "id",
            element.id(),
            "operation",
            task(),
            "operation_key",
            element.attribute("operation_key", ""));
  }

  /** Lets actions wait for others. An action that those need goes first all the same. */
  static void hold(List<Vertex> actions, List<Vertex> first) {
    if (!actions.isEmpty()) {
      Set<Vertex> needed = withInputs(first);
      actions.stream()
          .filter(one -> !needed.contains(one))
          .forEach(one -> first.forEach(one::waitFor));
    }
  }

  /** These vertices and all for which they wait. */
  static Set<Vertex> withInputs(Collection<Vertex> last) {
    Set<Vertex> found = new LinkedHashSet<>(last);
    Deque<Vertex> open = new ArrayDeque<>(found);
    while (!open.isEmpty()) {
      open.pop().inputs.stream().filter(found::add).forEach(open::push);
    }
    return found;
  }
}
