package io.systole.scheduler.state;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Saves time by skipping {@linkplain NodeHistories absences}: histories that only show that a probe
 * found nothing. A resource's first absence is read in full. For its absences on other nodes, it is
 * enough to note that its state is known there.
 */
final class ProbeOnlyHistories {

  private static final int NONE = -1;

  private final List<Resource> resources;
  private final List<Node> nodes;

  /** Maps the id of a "not running" history to its resource's index, or to {@code NONE}. */
  private int[] subjects = new int[0];

  /** The indexes of the resources whose "not running" histories can be skipped. */
  private final BitSet absent = new BitSet();

  /** Marks the "not running" histories left unparsed: a row per history id, and a bit per node. */
  private final BitSet passed = new BitSet();

  /** The caller fills {@code resources} and {@code nodes} later, before it reads histories. */
  ProbeOnlyHistories(List<Resource> resources, List<Node> nodes) {
    this.resources = resources;
    this.nodes = nodes;
  }

  /** Notes a parsed "not running" history. The same result on other nodes then needs no parsing. */
  void read(int number, Resource resource, RecordedHistory history) {
    ResourceStatus status = resource.status;
    boolean plain =
        !resource.orphan
            && !resource.isConnection
            && !resource.top().isClone()
            && !resource.top().isBundle()
            && resource.id.equals(history.name())
            && history.agent().equals(resource.agent())
            && status.mustStopOn().isEmpty()
            && status.partialMigrationSource == null;
    if (!plain) {
      return;
    }
    absent.set(resource.index);
    if (number >= subjects.length) {
      int known = subjects.length;
      subjects = Arrays.copyOf(subjects, 2 * number + 1);
      Arrays.fill(subjects, known, subjects.length, NONE);
    }
    subjects[number] = resource.index;
  }

  /** Notes a change of a resource's state: its next "not running" history must be parsed. */
  void changed(Resource resource) {
    absent.clear(resource.index);
  }

  /**
   * Tries to skip the parsing of a history that only shows "not running"; true on success.
   *
   * @param number the history's id, which is the same on all nodes
   * @param failures whether the node has fail counts. A resource with a failure timeout is then not
   *     skipped, because only parsing lets its fail count expire
   */
  boolean passOver(int number, Node node, boolean failures) {
    int subject = number < subjects.length ? subjects[number] : NONE;
    if (subject == NONE
        || !absent.get(subject)
        || (failures && resources.get(subject).failureTimeoutSeconds() > 0)) {
      return false;
    }
    passed.set(number * nodes.size() + node.index);
    return true;
  }

  /**
   * Finishes the "not running" histories that were left unparsed to save time. Each resource counts
   * as probed on those nodes. If a migration has made the resource active on one of the nodes, this
   * parses that node's history after all.
   */
  void conclude(Map<Node, NodeHistories> read) {
    for (int number = 0; number < subjects.length; number++) {
      if (subjects[number] == NONE) {
        continue;
      }
      Resource resource = resources.get(subjects[number]);
      BitSet row = passed.get(number * nodes.size(), (number + 1) * nodes.size());
      for (Resource r = resource; r != null; r = r.parent) {
        r.status.known.or(row);
      }
      for (Node node : resource.status.running) {
        if (row.get(node.index)) {
          RecordedHistory history = Objects.requireNonNull(read.get(node)).ofAbsence(number);
          resource.status.histories.put(node, new ResourceStatus.History(history, List.of()));
        }
      }
    }
  }
}
