package io.systole.cib.graph;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.xml.Element;

/**
 * A transition graph to be written as XML: actions and their dependencies.
 *
 * @param attributes the attributes of the whole graph: {@code cluster-delay}, {@code
 *     fencing-timeout}, {@code batch-limit} and so on
 * @param synapses one synapse per action
 */
public record GraphDocument(
    ImmutableMap<String, String> attributes, ImmutableList<Synapse> synapses) {

  /**
   * One action with the actions that it waits for.
   *
   * @param priority the urgency; a greater number is more urgent
   * @param action the element {@code rsc_op}, {@code pseudo_event} or {@code crm_event}; its {@code
   *     id} is unique in the graph
   * @param inputs the ids of the actions that must complete first
   */
  public record Synapse(int priority, Element action, ImmutableList<Integer> inputs) {

    public int actionId() {
      return Integer.parseInt(action.id());
    }
  }

  /** The graph in Pacemaker's format. */
  public Element toXml() {
    return Element.builder("transition_graph")
        .attributes(attributes)
        .build()
        .withChildren(new SynapseWriter(synapses).write());
  }
}
