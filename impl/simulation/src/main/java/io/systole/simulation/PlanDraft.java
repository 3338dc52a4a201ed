package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.graph.GraphDocument;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.Synapse;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** A transition graph that is being edited. */
final class PlanDraft {

  private final ImmutableMap<String, String> attributes;
  private final List<GraphDocument.Synapse> synapses = new ArrayList<>();
  private int lastId;

  PlanDraft(Element graph) {
    attributes = ImmutableMap.copyOf(graph.attributes());
    try {
      for (Synapse one : GraphReader.read(graph).synapses()) {
        synapses.add(
            new GraphDocument.Synapse(
                one.priority(), one.action().element(), one.inputs().asList()));
        lastId = Math.max(lastId, one.action().id());
      }
    } catch (GraphException e) {
      throw new IllegalStateException("the scheduler has written a wrong graph", e);
    }
  }

  List<Element> actions() {
    return synapses.stream().map(GraphDocument.Synapse::action).toList();
  }

  /** Removes actions, and each wait for them. Returns whether there were any. */
  boolean drop(Predicate<Element> unwanted) {
    Set<Integer> ids =
        synapses.stream()
            .filter(one -> unwanted.test(one.action()))
            .map(GraphDocument.Synapse::actionId)
            .collect(Collectors.toSet());
    synapses.removeIf(one -> ids.contains(one.actionId()));
    dropInputs(ids::contains);
    return !ids.isEmpty();
  }

  /** Returns whether any action has lost an input. */
  boolean dropInputs(Predicate<Integer> unwanted) {
    return edit(one ->
        new GraphDocument.Synapse(
            one.priority(),
            one.action(),
            one.inputs().stream()
                .filter(unwanted.negate())
                .collect(ImmutableList.toImmutableList())));
  }

  /** Returns whether any action has changed. */
  boolean replace(UnaryOperator<Element> change) {
    return edit(
        one -> new GraphDocument.Synapse(one.priority(), change.apply(one.action()), one.inputs()));
  }

  /** Returns the id that the action gets. */
  int add(Element action, List<Integer> inputs) {
    lastId++;
    synapses.add(
        new GraphDocument.Synapse(
            0, action.with("id", Integer.toString(lastId)), ImmutableList.copyOf(inputs)));
    return lastId;
  }

  Element toXml() {
    return new GraphDocument(attributes, ImmutableList.copyOf(synapses)).toXml();
  }

  private boolean edit(UnaryOperator<GraphDocument.Synapse> change) {
    List<GraphDocument.Synapse> before = List.copyOf(synapses);
    synapses.replaceAll(change);
    return !synapses.equals(before);
  }
}
