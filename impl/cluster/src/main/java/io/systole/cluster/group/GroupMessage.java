package io.systole.cluster.group;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.xml.Element;

/** The messages that nodes exchange about their groups. */
public sealed interface GroupMessage {

  /**
   * A node's announcement: the state that it sends to all nodes when a new view begins.
   *
   * @param incarnation the id of the node's engine, different after each restart
   * @param quorum the node's quorum settings
   * @param local the groups that the node's processes are in, with the serial number of each join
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
