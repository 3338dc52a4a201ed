package io.systole.cluster.group;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.xml.Element;

/** The messages that nodes exchange about their groups. */
public sealed interface GroupMessage {

  /**
   * The state of a node, which it sends to the other nodes once per view.
   *
   * @param incarnation the id of the current start of the node's engine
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
