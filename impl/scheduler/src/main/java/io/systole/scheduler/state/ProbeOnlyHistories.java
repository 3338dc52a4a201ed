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

  /** For each number that identifies a probe result, the probed resource's index, or NONE. */
  private int[] subjects = new int[0];

  /** The resources that a probe found stopped. The same result on another node is not parsed. */
  private final BitSet absent = new BitSet();

  /** Records which probe results were skipped unparsed, with one bit per result and node. */
  private final BitSet passed = new BitSet();

  /** The caller fills {@code resources} and {@code nodes} later, before it reads histories. */
  ProbeOnlyHistories(List<Resource> resources, List<Node> nodes) {
    this.resources = resources;
    this.nodes = nodes;
  }

  /** Remembers that a probe found a resource stopped, to skip the same result on other nodes. */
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

  /** Stops skipping a resource's histories. Skipping is safe only while its state is unchanged. */
  void changed(Resource resource) {
    absent.clear(resource.index);
  }

  /**
   * Skips a history whose only entry is a probe that found nothing. Returns false if the caller
   * must parse the history after all.
   *
   * @param number identifies the probed resource and its agent
   * @param failures whether the node has fail counts, which expire only when a history is parsed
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
   * Marks each resource as probed on the nodes whose "not running" result was skipped to save time.
   * A migration may have made the resource active on such a node. In that case, this method parses
   * the node's skipped history after all.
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
