package io.systole.cluster.group;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.xml.Element;

/** The messages that nodes exchange about their groups. */
public sealed interface GroupMessage {

  /**
   * The state that a node sends to all nodes when a new view begins.
   *
   * @param incarnation the id of the node's engine, different after each restart
   * @param local maps each group that the node's processes have joined to the join's serial number
   */
  record Announced(
      long incarnation, AnnouncedQuorumSettings quorum, ImmutableSortedMap<String, Long> local)
      implements GroupMessage {}

  /** A process of the sending node joined a group. */
  record Joined(String group, long serial) implements GroupMessage {}

  /** A process of the sending node left a group. */
  record Left(String group, long serial) implements GroupMessage {}

  /** A message from a process of the sending node to its group. */
  record Said(String group, long serial, Element payload) implements GroupMessage {}
}
