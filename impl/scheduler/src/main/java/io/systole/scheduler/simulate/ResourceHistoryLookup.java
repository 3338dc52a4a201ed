package io.systole.scheduler.simulate;

import io.systole.xml.Element;

/** Finds the history that an operation belongs to. */
final class ResourceHistoryLookup {

  private ResourceHistoryLookup() {}

  /**
   * Finds a resource's history on a node. The id of {@code primitive} is tried first, then the name
   * {@code resource}. If the node has no such history, creates an empty one.
   *
   * @param primitive an element with the configured id, {@code class}, {@code provider} and {@code
   *     type}
   */
  static StatusDraft.HistoryDraft of(
      StatusDraft.NodeDraft node, String resource, Element primitive) {
    StatusDraft.HistoryDraft history = node.history(primitive.id());
    if (history == null) {
      history = node.history(resource);
    }
    if (history == null) {
      // The history may be stored under the instance's numbered name, such as web:1.
      history = node.history(primitive.attribute("long-id", resource));
    }
    if (history != null) {
      return history;
    }
    Element.Builder empty = Element.builder("lrm_resource").attribute("id", primitive.id());
    for (String name : new String[] {"class", "provider", "type"}) {
      empty.attribute(name, primitive.attribute(name));
    }
    return node.addHistory(empty.build());
  }
}
