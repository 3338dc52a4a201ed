package io.systole.coordination.replica;

import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.coordination.wire.ReplicaWire.ReplicaMessage;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * One view, as a member has seen it so far.
 *
 * @param hellos where each member stood when the view began
 * @param stored the index up to which each member has the view's term on its disk
 * @param uncommitted by index
 */
public record ViewRound(
    View view,
    Phase phase,
    TreePMap<NodeName, Position> hellos,
    TreePSet<NodeName> promised,
    TreePMap<NodeName, Long> stored,
    TreePMap<Long, StoreEffect.Commit> uncommitted) {
  private static final Comparator<Position> NEWER =
      Comparator.comparingLong(Position::getTerm).thenComparingLong(Position::getIndex);

  /** How far this member is. */
  public enum Phase {
    GREETING,
    PROMISED,
    SERVING
  }

  static ViewRound of(View view) {
    return new ViewRound(
        view,
        Phase.GREETING,
        TreePMap.empty(),
        TreePSet.empty(),
        TreePMap.empty(),
        TreePMap.empty());
  }

  /** Returns the node that numbers the entries. */
  public NodeName leader() {
    return view.members().first();
  }

  ReplicaMessage.Builder message() {
    return ReplicaMessage.newBuilder().setView(view.id().toString());
  }

  long term() {
    return 1 + hellos.values().stream().mapToLong(Position::getPromised).max().orElseThrow();
  }

  /** The first member with the newest copy. */
  NodeName source() {
    return Collections.max(hellos.entrySet(), Map.Entry.comparingByValue(NEWER)).getKey();
  }

  boolean allAreAt(Position position) {
    return hellos.values().stream().allMatch(other -> NEWER.compare(other, position) == 0);
  }

  ViewRound in(Phase next) {
    return new ViewRound(view, next, hellos, promised, stored, uncommitted);
  }

  ViewRound greeted(NodeName by, Position at) {
    return new ViewRound(view, phase, hellos.plus(by, at), promised, stored, uncommitted);
  }

  ViewRound promisedBy(NodeName member) {
    return new ViewRound(view, phase, hellos, promised.plus(member), stored, uncommitted);
  }

  ViewRound storedBy(NodeName member, long index) {
    return new ViewRound(view, phase, hellos, promised, stored.plus(member, index), uncommitted);
  }

  ViewRound awaiting(TreePMap<Long, StoreEffect.Commit> commits) {
    return new ViewRound(view, phase, hellos, promised, stored, commits);
  }
}
