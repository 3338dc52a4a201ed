package io.systole.scheduler.simulate;

import io.systole.xml.Element;

/** Finds the history that an operation belongs to. */
final class Histories {

  private Histories() {}

  /**
   * The history of a resource on a node: the one under the name that the node receives, else the
   * one under the name that it is shown by, else a new one under the former.
   *
   * @param primitive has the configuration's name as its id, and {@code class}, {@code provider}
   *     and {@code type}
   */
  static StatusDraft.HistoryDraft of(
      StatusDraft.NodeDraft node, String resource, Element primitive) {
    StatusDraft.HistoryDraft history = node.history(primitive.id());
    if (history == null) {
      history = node.history(resource);
    }
    if (history == null) {
      // An instance may have a numbered history on this node, and a plain one on another.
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
