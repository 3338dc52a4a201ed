package io.systole.conformance.graph;

/** Watches a graph while it is walked, and ends the walk when more would add no information. */
@FunctionalInterface
public interface Watch {

  /** Nothing ends the walk. */
  Watch NONE = (graph, state) -> true;

  /** Whether the walk goes on, after all edges of {@code state} were added. */
  boolean goesOn(StateGraph graph, int state);
}
