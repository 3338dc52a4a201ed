package io.systole.scheduler.state;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Passes over {@linkplain NodeHistories absences} that are no news. After one was read, the next of
 * the same resource adds only that its node knows the resource.
 */
final class Absences {

  /** By the number of the absence. */
  private final List<@Nullable Repeated> repeated = new ArrayList<>();

  private record Repeated(Resource resource, ResourceStatus status, BitSet nodes) {}

  /** An absence was read in full. */
  void read(int number, Resource resource, RecordedHistory history) {
    ResourceStatus status = resource.status;
    status.absent =
        !resource.orphan
            && !resource.isConnection
            && !resource.top().isClone()
            && !resource.top().isBundle()
            && resource.id.equals(history.name())
            && history.agent().equals(RecordedHistory.Agent.of(resource.xml))
            && status.mustStopOn.isEmpty()
            && status.partialMigrationSource == null;
    while (repeated.size() <= number) {
      repeated.add(null);
    }
    if (status.absent && repeated.get(number) == null) {
      repeated.set(number, new Repeated(resource, status, new BitSet()));
    }
  }

  /**
   * Notes an absence if that is all it takes, and says whether it is.
   *
   * @param failures whether the node has fail counts, which any history of theirs may let expire
   */
  boolean passOver(int number, Node node, boolean failures) {
    Repeated known = number < repeated.size() ? repeated.get(number) : null;
    if (known == null
        || !known.status.absent
        || (failures && known.resource.failureTimeoutSeconds() > 0)) {
      return false;
    }
    known.nodes.set(node.index);
    return true;
  }

  /**
   * Tells the resources which nodes know them. A migration may have made one active where it was
   * absent; there its history counts after all.
   */
  void conclude(Map<Node, NodeHistories> read) {
    for (int number = 0; number < repeated.size(); number++) {
      Repeated each = repeated.get(number);
      if (each == null) {
        continue;
      }
      for (Resource r = each.resource; r != null; r = r.parent) {
        r.status.known.or(each.nodes);
      }
      for (Node node : each.status.running) {
        if (each.nodes.get(node.index)) {
          RecordedHistory history = Objects.requireNonNull(read.get(node)).ofAbsence(number);
          each.status.histories.put(node, new ResourceStatus.History(history, List.of()));
        }
      }
    }
  }
}
