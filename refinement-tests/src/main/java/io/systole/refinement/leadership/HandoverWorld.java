package io.systole.refinement.leadership;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.cib.Keepers;
import io.systole.protocol.leadership.Votes;
import java.util.Objects;
import java.util.Optional;

/** One state of {@code Handover.tla}. */
record HandoverWorld(
    ImmutableSortedMap<NodeName, Node> nodes, ImmutableSortedSet<NodeName> current) {

  /**
   * One node.
   *
   * @param controller empty while it is down
   */
  record Node(Optional<Controller> controller, Votes disk, Optional<Keepers> term) {

    Node with(Controller next) {
      return new Node(Optional.of(next), disk, term);
    }

    Node in(Optional<Keepers> next) {
      return new Node(controller, disk, next);
    }

    Node stopped() {
      return new Node(Optional.empty(), disk, term);
    }

    static Node started(Votes disk) {
      return new Node(
          Optional.of(new Controller(disk, Optional.empty(), false, false)),
          disk,
          Optional.empty());
    }
  }

  /** The memory of a controller. */
  record Controller(Votes known, Optional<Votes> moves, boolean inStep, boolean fenced) {

    Votes intended() {
      return moves.map(known::merged).orElse(known);
    }

    Controller with(Votes nextKnown, Optional<Votes> nextMoves) {
      return new Controller(nextKnown, nextMoves, inStep, fenced);
    }
  }

  Node node(NodeName name) {
    return Objects.requireNonNull(nodes.get(name));
  }

  Controller controller(NodeName name) {
    return node(name).controller().orElseThrow();
  }

  boolean up(NodeName name) {
    return node(name).controller().isPresent();
  }

  HandoverWorld with(NodeName name, Node next) {
    return new HandoverWorld(SortedCollections.with(nodes, name, next), current);
  }

  HandoverWorld with(NodeName name, Controller next) {
    return with(name, node(name).with(next));
  }
}
