package io.systole.scheduler;

import io.systole.cib.graph.GraphDocument;
import io.systole.xml.Element;

/**
 * The result of one run of the scheduler.
 *
 * @param graph the actions that must run and what each waits for
 */
public record Schedule(GraphDocument graph) {

  /** The graph as Pacemaker writes it: {@code transition_graph} with one synapse per action. */
  public Element graphXml() {
    return graph.toXml();
  }
}
