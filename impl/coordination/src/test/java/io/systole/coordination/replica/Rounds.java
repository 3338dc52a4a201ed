package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.coordination.wire.ReplicaWire.Round;
import io.systole.kernel.NodeName;
import java.util.Optional;

/** Rounds for tests. Each letter is a node. */
final class Rounds {

  static final long MARK = 7;

  private Rounds() {}

  static NodeName node(String letter) {
    return new NodeName(letter);
  }

  static ImmutableSortedSet<NodeName> nodes(String letters) {
    return LogPositionComparison.nodes(letters.chars().mapToObj(Character::toString).toList());
  }

  /** A round that has just begun, or none without members. */
  static Optional<RoundProgress> begun(String members) {
    Round round =
        Round.newBuilder()
            .setMark(MARK)
            .addAllMembers(LogPositionComparison.names(nodes(members)))
            .build();
    return members.isEmpty() ? Optional.empty() : Optional.of(RoundProgress.of(round));
  }
}
