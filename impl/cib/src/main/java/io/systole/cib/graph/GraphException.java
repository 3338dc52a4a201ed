package io.systole.cib.graph;

/** The input is not a valid transition graph. The message names the element and the problem. */
public final class GraphException extends Exception {

  private static final long serialVersionUID = 1L;

  public GraphException(String message) {
    super(message);
  }
}
