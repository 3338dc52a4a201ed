package io.systole.kernel;

/**
 * A machine reached a forbidden state. The output of this process can no longer be trusted, so the
 * shell stops the process, and the node gives up all its roles.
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
