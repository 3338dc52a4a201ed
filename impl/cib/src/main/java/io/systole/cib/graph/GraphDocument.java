package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.xml.Element;
import java.util.Map;

/**
 * Actions and what each waits for.
 *
 * @param attributes of the whole graph: {@code cluster-delay}, {@code fencing-timeout}, {@code
 *     batch-limit} and so on
 * @param synapses one an action
 */
public record GraphDocument(
    ImmutableMap<String, String> attributes, ImmutableList<Synapse> synapses) {

  private static final Element SYNAPSE = Element.of("synapse", "id", "");
  private static final Element ACTION_SET = Element.of("action_set");
  private static final Element INPUTS = Element.of("inputs");
  private static final Element TRIGGER = Element.of("trigger");

  /**
   * One action with what it waits for.
   *
   * @param priority greater is more urgent
   * @param action the element {@code rsc_op}, {@code pseudo_event} or {@code crm_event}; its {@code
   *     id} is unique in the graph
   * @param inputs the ids of the actions that must be confirmed first
   */
  public record Synapse(int priority, Element action, ImmutableList<Integer> inputs) {

    /** The action's id in its graph. */
    public int actionId() {
      return Integer.parseInt(action.id());
    }
  }

  /** The graph in Pacemaker's format. */
  public Element toXml() {
    Map<Integer, Element> triggers = Maps.newLinkedHashMapWithExpectedSize(synapses.size());
    for (Synapse synapse : synapses) {
      Element before = triggers.put(synapse.actionId(), trigger(synapse.action()));
      if (before != null) {
        throw new IllegalStateException("two actions have the id " + synapse.actionId());
      }
    }
    Element.Builder root = Element.builder("transition_graph").attributes(attributes);
    for (int id = 0; id < synapses.size(); id++) {
      Synapse synapse = synapses.get(id);
      Element element = SYNAPSE.with("id", Integer.toString(id));
      if (synapse.priority() > 0) {
        element = element.with("priority", Integer.toString(synapse.priority()));
      }
      Element set = ACTION_SET.withChildren(ImmutableList.of(synapse.action()));
      root.child(element.withChildren(ImmutableList.of(set, inputs(id, triggers))));
    }
    return root.build();
  }

  private Element inputs(int id, Map<Integer, Element> triggers) {
    ImmutableList<Integer> inputs = synapses.get(id).inputs();
    if (inputs.isEmpty()) {
      return INPUTS;
    }
    ImmutableList.Builder<Element> found = ImmutableList.builderWithExpectedSize(inputs.size());
    for (Integer input : inputs) {
      Element trigger = triggers.get(input);
      if (trigger == null) {
        throw new IllegalStateException(
            "synapse " + id + " waits for action " + input + ", which is not in the graph");
      }
      found.add(trigger);
    }
    return INPUTS.withChildren(found.build());
  }

  /** An action as it is referred to: its name without what it carries. */
  private static Element trigger(Element action) {
    return TRIGGER.withChildren(ImmutableList.of(action.withChildren(ImmutableList.of())));
  }
}
