package io.systole.coordination.replica;

import io.systole.coordination.wire.ReplicaWire.Position;
import java.util.Comparator;

/** The order of copies. */
public final class Positions {
  /** The newer copy is the greater one. Spec: {@code StoreNode!AsNew}. */
  public static final Comparator<Position> ORDER =
      Comparator.comparingLong(Position::getEra)
          .thenComparingLong(Position::getTerm)
          .thenComparingLong(Position::getIndex)
          .thenComparingLong(Position::getMark);

  private Positions() {}

  public static boolean isNewer(Position one, Position other) {
    return ORDER.compare(one, other) > 0;
  }

  /** Whether both have the same store. Spec: {@code StoreNode!Level}. */
  public static boolean areLevel(Position one, Position other) {
    return ORDER.compare(one, other) == 0;
  }

  /** Whether the replica remembers all that it has promised and stored. */
  public static boolean isIntact(Position position) {
    return position.getPromised() > 0 && !position.getDoubtful();
  }

  /** The position of a replica that has taken another's copy. Spec: {@code StoreNode!CatchUp}. */
  static Position taken(Position own, Position other) {
    return other.toBuilder()
        .setPromised(own.getPromised())
        .setDoubtful(own.getDoubtful())
        .setAlone(own.getAlone() && own.getEra() == other.getEra())
        .build();
  }

  /**
   * Whether the own copy may have acknowledged writes that a newer one lacks. Within an era that
   * needs a disk that was put back together with its mark. Spec: {@code StoreNode!Displaces}.
   */
  static boolean displaces(Position own, Position other) {
    if (own.getEra() != other.getEra()) {
      return own.getTerm() > 0 && (!other.getRestored() || own.getTerm() > other.getTerm());
    }
    return own.getTerm() == other.getTerm()
        ? own.getMark() != other.getMark()
        : own.getAlone() && !own.getDoubtful();
  }
}
