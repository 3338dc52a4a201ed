package io.systole.cluster;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;

/**
 * The interface to the network layer: views, and multicast in agreed order within a view.
 *
 * <p>Promised: within one view all members that deliver messages deliver them in one order, each
 * once, and a sender's in the order in which it sent them; a message is delivered in the view in
 * which its sender's process was a member. Not promised: that two nodes that are parted deliver the
 * same set before they see the next view, that a message is delivered at all if the view ends, or
 * that a process runs without pauses of any length.
 */
public interface ClusterEngine extends AutoCloseable {

  /** The node on which this engine runs. */
  NodeName self();

  /**
   * Makes this process a member of a group. Views and messages are given to {@code listener} one
   * after another, the first view first.
   *
   * @param group a short name of letters and dashes; one process a node may be in it
   * @throws EngineException if the engine is not there or refuses, with what to do about it
   */
  Group join(String group, EngineListener listener) throws EngineException;

  /**
   * Returns the nodes that were recently rejected because this node's configuration does not list
   * them.
   */
  default ImmutableSortedSet<String> strangers() {
    return ImmutableSortedSet.of();
  }

  /**
   * Stops waiting for nodes that have lost their power, so that the next view comes soon. It
   * removes no other node, and none that answers the engine. Only one node of a view may call it.
   * If several nodes remain, each has to be {@linkplain #setPatient patient}. It may block for a
   * second.
   *
   * @param view of any group; nothing happens if the engine has formed another membership since
   * @throws EngineException if the engine goes on waiting, with the reason
   */
  default void expel(View view, ImmutableSortedSet<NodeName> lost) throws EngineException {
    throw new EngineException("this engine removes nodes only after its timeouts");
  }

  /**
   * While an engine is patient, an {@link #expel} on any node leaves a paused node as much time as
   * it has without one. Most engines need no change for that. It may block while the engine is
   * paused.
   */
  default void setPatient(boolean patient) throws EngineException {}

  /** Leaves all groups. */
  @Override
  void close();

  /** A process's membership of a group. */
  interface Group extends AutoCloseable {

    /**
     * Sends to all members, the sender included. Returns once the engine has taken the message; it
     * may block while the engine cannot take more. A message that is sent when the view is just
     * ending may be delivered in the next view or not at all.
     */
    void multicast(Element message);

    /** Leaves the group; the others see a view without this member. */
    @Override
    void close();
  }
}
