package io.systole.coordination.replica;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.collect.Streams;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.util.Optional;
import java.util.Set;

/**
 * The voters of the term that follows from the members' hellos. A term adds or removes at most one
 * voter. Until an entry follows that change, a later term needs enough of both the former and the
 * new voters.
 *
 * @param voters the voters of the term. Spec: {@code StoreNode!NextVoters}
 * @param former the voters before the change; empty if no change is under way. Spec: {@code
 *     StoreNode!NextFormer}
 */
public record TermPlan(
    Hellos hellos, ImmutableSortedSet<NodeName> voters, ImmutableSortedSet<NodeName> former) {

  public static TermPlan of(Hellos hellos) {
    ImmutableSortedSet<NodeName> voters = hellos.voters();
    Position newest = hellos.newest();
    boolean mayChange =
        newest.getVotersCount() > 0 && newest.getFormerCount() == 0 && hellos.allKnowVoters();
    return (mayChange ? changed(hellos) : Optional.<ImmutableSortedSet<NodeName>>empty())
        .map(next -> new TermPlan(hellos, next, voters))
        .orElseGet(() -> new TermPlan(hellos, voters, Positions.nodes(newest.getFormerList())));
  }

  /** Sets this term's voters and holder (a node that may go on alone) in a position. */
  public Position appliedTo(Position own) {
    Position.Builder next = own.toBuilder().setHolder(holder());
    if (hellos.allKnowVoters()) {
      next.clearVoters().addAllVoters(Positions.names(voters));
      next.clearFormer().addAllFormer(Positions.names(former));
    }
    return next.build();
  }

  /** Spec: {@code StoreNode!HasMajorities}. */
  boolean hasMajorities() {
    return isMajorityOf(voters, hellos) && (former.isEmpty() || isMajorityOf(former, hellos));
  }

  /** Spec: {@code StoreNode!Quorums}. */
  public Quorum quorum() {
    return holder().isEmpty() && isMajorityOf(voters, hellos)
        ? Quorum.majority(voters)
        : Quorum.all(hellos.nodes());
  }

  /** Spec: {@code StoreNode!NextHolder}. */
  private String holder() {
    if (hellos.nodes().size() == 1) {
      return hellos.source().value();
    }
    return hasMajorities()
        ? ""
        : hellos.lone().map(NodeName::value).orElse(hellos.newest().getHolder());
  }

  /**
   * The voters after adding or removing one node; empty if no change is due. To keep the most
   * voters reachable, removing an absent voter comes first, then adding one, then removing a
   * present one.
   */
  private static Optional<ImmutableSortedSet<NodeName>> changed(Hellos hellos) {
    ImmutableSortedSet<NodeName> voters = hellos.voters();
    Set<NodeName> here = hellos.nodes();
    boolean lone = hellos.lone().isPresent();
    // If only half of the voters are present, drop absent ones, so that a restart of the present
    // half does not stop the store.
    boolean half = here.size() > 1 && !isMajorityOf(voters, hellos) && !lone;
    return Streams.concat(
            Sets.difference(voters, here).stream().filter(node -> half || !isWanted(node, hellos)),
            Sets.difference(here, voters).stream().filter(node -> isWanted(node, hellos)),
            Sets.intersection(voters, here).stream().filter(node -> !isWanted(node, hellos)))
        .map(node ->
            ImmutableSortedSet.copyOf(Sets.symmetricDifference(voters, ImmutableSet.of(node))))
        .filter(next -> !next.isEmpty() && (lone || isMajorityOf(next, hellos)))
        .findFirst();
  }

  /**
   * Whether a node should be a voter: all replicas must have it in their configuration. If the
   * engine's quorum shrinks as nodes are lost, and more than two voters remain, its replica must
   * also not have ended.
   */
  private static boolean isWanted(NodeName node, Hellos hellos) {
    boolean spare = hellos.voters().size() > 2;
    return hellos.byNode().values().stream()
        .allMatch(hello ->
            hello.getListing().getNodesList().contains(node.value())
                && !(spare
                    && hello.getListing().getShrinks()
                    && hello.getOutList().contains(node.value())));
  }

  private static boolean isMajorityOf(Set<NodeName> voters, Hellos hellos) {
    return Quorum.majority(voters).isMetBy(hellos.nodes());
  }
}
