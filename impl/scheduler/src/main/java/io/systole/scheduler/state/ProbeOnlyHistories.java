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

  /** Maps the number that identifies an absence to its resource's index, or to {@code NONE}. */
  private int[] subjects = new int[0];

  /** The indexes of the resources whose "not running" histories can be skipped. */
  private final BitSet absent = new BitSet();

  /** Marks the skipped histories. Each absence number has a row with one bit per node. */
  private final BitSet passed = new BitSet();

  /** The caller fills {@code resources} and {@code nodes} later, before it reads histories. */
  ProbeOnlyHistories(List<Resource> resources, List<Node> nodes) {
    this.resources = resources;
    this.nodes = nodes;
  }

  /** Notes that a "not running" history was read, so it can be skipped on other nodes. */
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

  /** Notes that a resource's state has changed, so its next history must not be skipped. */
  void changed(Resource resource) {
    absent.clear(resource.index);
  }

  /**
   * Tries to skip a history that only shows "not running". Returns true if it was skipped.
   *
   * @param failures whether the node has fail counts, which may expire when a history is read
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
   * Marks each resource's state as known on the nodes where its history was skipped. A migration
   * may have made the resource active on such a node. In that case the skipped history is read.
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
