package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** Compares the log positions of copies of the store. */
public final class LogPositionComparison {
  /** Sorts log positions from the oldest to the newest. Spec: {@code StoreNode!AsNew}. */
  public static final Comparator<Position> ORDER =
      Comparator.comparingLong(Position::getEra)
          .thenComparingLong(Position::getTerm)
          .thenComparingLong(Position::getIndex)
          .thenComparingLong(Position::getMark);

  private LogPositionComparison() {}

  public static boolean isNewer(Position one, Position other) {
    return ORDER.compare(one, other) > 0;
  }

  /** Whether the two copies have the same contents. Spec: {@code StoreNode!Level}. */
  public static boolean areLevel(Position one, Position other) {
    return ORDER.compare(one, other) == 0;
  }

  /** Whether the replica has agreed to a store term, and its journal has lost nothing since. */
  public static boolean isIntact(Position position) {
    return position.getPromised() > 0 && !position.getDoubtful();
  }

  public static ImmutableSortedSet<NodeName> nodes(List<String> names) {
    return ImmutableSortedSet.copyOf(Lists.transform(names, NodeName::new));
  }

  public static ImmutableList<String> names(Collection<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(ImmutableList.toImmutableList());
  }

  /** A replica's log position after it adopts a peer's copy. Spec: {@code StoreNode!CatchUp}. */
  static Position taken(Position own, Position other) {
    return other.toBuilder()
        .setPromised(own.getPromised())
        .setDoubtful(own.getDoubtful())
        .setAlone(own.getAlone() && own.getEra() == other.getEra())
        .build();
  }

  /**
   * Whether replacing this replica's copy by a peer's newer copy may discard acknowledged writes.
   * The usual cause is a consent or restore, which gives the peer's copy a later era. With equal
   * eras, a node has brought another cluster's store, or a journal was restored unnoticed from a
   * backup. Spec: {@code StoreNode!Displaces}.
   */
  static boolean displaces(Position own, Position other) {
    if (own.getEra() != other.getEra()) {
      return own.getTerm() > 0 && (!other.getRestored() || own.getTerm() > other.getTerm());
    }
    if (own.getVotersCount() > 0
        && other.getVotersCount() > 0
        && Collections.disjoint(own.getVotersList(), other.getVotersList())) {
      return true;
    }
    return own.getTerm() == other.getTerm()
        ? own.getMark() != other.getMark()
        : own.getAlone() && !own.getDoubtful();
  }
}
