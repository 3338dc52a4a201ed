package io.systole.scheduler.state;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Skips redundant {@linkplain NodeHistories absences}: histories that only show that a probe found
 * nothing. After a resource's first absence, the others only mark its state as known on their
 * nodes.
 */
final class RedundantProbeHistories {

  private static final int NONE = -1;

  private final List<Resource> resources;
  private final List<Node> nodes;

  /** By absence number: the resource's index; {@code NONE} until such an absence was read. */
  private int[] subjects = new int[0];

  /** By resource index: whether further absences of the resource can be skipped. */
  private final BitSet absent = new BitSet();

  /** The skipped absences: a row per absence number, a column per node. */
  private final BitSet passed = new BitSet();

  /** The {@code ClusterReader} fills both lists later, before it reads the histories. */
  RedundantProbeHistories(List<Resource> resources, List<Node> nodes) {
    this.resources = resources;
    this.nodes = nodes;
  }

  /** Records an absence as read, so that the same absence on other nodes can be skipped. */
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

  /** Records that a resource's state has changed, so its next absence has to be read. */
  void changed(Resource resource) {
    absent.clear(resource.index);
  }

  /**
   * Skips an absence if that is possible, and returns whether it was skipped.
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
   * Marks each resource's state as known on the nodes whose absences were skipped. If a migration
   * has made the resource active on one of these nodes, reads the skipped history after all.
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
