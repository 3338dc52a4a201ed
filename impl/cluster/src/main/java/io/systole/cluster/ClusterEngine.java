package io.systole.cluster;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;

/**
 * The interface to the network layer: views, and multicast in agreed order within a view.
 *
 * <p>Guaranteed: within one view, members deliver messages in the same order, each message once,
 * and each sender's messages in the order of sending. A message is delivered in a view in which its
 * sender's process was a member. Not guaranteed: that two partitioned nodes deliver the same
 * messages before their next view, that a message is delivered at all if the view ends, or that a
 * process runs without long pauses.
 */
public interface ClusterEngine extends AutoCloseable {

  NodeName self();

  /**
   * Makes this process a member of a group. {@code listener} receives views and messages one at a
   * time, beginning with a view.
   *
   * @param group a short name of letters and dashes; one process per node may be in the group
   * @throws EngineException if the engine does not run or refuses; the message gives the remedy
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
   * Removes nodes that have lost their power from the view, without waiting for the usual timeouts.
   * The engine removes only nodes in {@code lost} that do not answer. Only one node of a view may
   * call this method. If several nodes remain, each must first call {@code setPatient(true)}, which
   * keeps slow nodes from being removed too. The call can block for a second.
   *
   * @param view the view of any group; nothing happens if the engine already has a newer view
   * @throws EngineException if the engine cannot remove the nodes early
   */
  default void expel(View view, ImmutableSortedSet<NodeName> lost) throws EngineException {
    throw new EngineException("this engine removes nodes only after its timeouts");
  }

  /**
   * Lengthens or restores the time that nodes have to answer while a new view forms. With the
   * longer time, {@link #expel} does not remove a node that is merely slow. Only Corosync needs
   * this. The call can block if the engine's process hangs.
   */
  default void setPatient(boolean patient) throws EngineException {}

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
