package io.systole.kernel;

/**
 * Thrown when a machine has reached a forbidden state. The output of this process cannot be trusted
 * after that, so the shell stops the process.
 */
public final class BrokenInvariant extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public BrokenInvariant(String machine, NodeName node, Object event, Iterable<String> broken) {
    super(
        "machine "
            + machine
            + " on "
            + node
            + " broke "
            + String.join(", ", broken)
            + " at "
            + event
            + "; the process must stop");
  }
}
