package io.systole.refinement.tlc;

/** Observes the exploration of a state graph, and ends it when enough is known. */
@FunctionalInterface
public interface Watch {

  Watch NONE = (graph, state) -> true;

  /** Whether to continue exploring. Called after all edges of {@code state} were added. */
  boolean goesOn(StateGraph graph, int state);
}
