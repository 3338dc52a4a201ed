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
 * Chooses the voters of the next store term from the members' hellos. A term adds or removes at
 * most one voter, and the next log entry completes that change. Until then, a new term needs the
 * approval of both the former and the new voters.
 *
 * @param voters the voters of the term. Spec: {@code StoreNode!NextVoters}
 * @param former the voters before the change; empty if no change is under way. Spec: {@code
 *     StoreNode!NextFormer}
 */
public record NextTermVoters(
    ReportedLogPositions hellos,
    ImmutableSortedSet<NodeName> voters,
    ImmutableSortedSet<NodeName> former) {

  public static NextTermVoters of(ReportedLogPositions hellos) {
    ImmutableSortedSet<NodeName> voters = hellos.voters();
    Position newest = hellos.newest();
    boolean mayChange =
        newest.getVotersCount() > 0 && newest.getFormerCount() == 0 && hellos.allKnowVoters();
    return (mayChange ? changed(hellos) : Optional.<ImmutableSortedSet<NodeName>>empty())
        .map(next -> new NextTermVoters(hellos, next, voters))
        .orElseGet(() ->
            new NextTermVoters(
                hellos, voters, LogPositionComparison.nodes(newest.getFormerList())));
  }

  /** Returns a copy of the log position, updated with the voters of the next store term. */
  public Position appliedTo(Position own) {
    Position.Builder next = own.toBuilder().setHolder(holder());
    if (hellos.allKnowVoters()) {
      next.clearVoters().addAllVoters(LogPositionComparison.names(voters));
      next.clearFormer().addAllFormer(LogPositionComparison.names(former));
    }
    return next.build();
  }

  /**
   * Whether a majority of the voters is present. While the voters change, this must hold for both
   * the old and the new set. Spec: {@code StoreNode!HasMajorities}.
   */
  boolean hasMajorities() {
    return isMajorityOf(voters, hellos) && (former.isEmpty() || isMajorityOf(former, hellos));
  }

  /**
   * The quorum that commits a log entry, usually a majority of the voters. In two cases, every
   * replica of the store round must store the entry instead. Either no majority of the voters is
   * present, or one node may later serve alone and so needs every entry. Spec: {@code
   * StoreNode!Quorums}.
   */
  public Quorum quorum() {
    return holder().isEmpty() && isMajorityOf(voters, hellos)
        ? Quorum.majority(voters)
        : Quorum.all(hellos.nodes());
  }

  /**
   * The node that may serve without a majority in the new store term, or empty. Only this node is
   * sure to have all writes, so the store cannot resume without it. Spec: {@code
   * StoreNode!NextHolder}.
   */
  private String holder() {
    if (hellos.nodes().size() == 1) {
      return hellos.source().value();
    }
    return hasMajorities()
        ? ""
        : hellos.lone().map(NodeName::value).orElse(hellos.newest().getHolder());
  }

  /**
   * The voters after one addition or removal; empty if no change is due. Removing an absent voter
   * comes first, then adding a voter. Removing a present voter comes last, because that leaves
   * fewer reachable voters for a majority.
   */
  private static Optional<ImmutableSortedSet<NodeName>> changed(ReportedLogPositions hellos) {
    ImmutableSortedSet<NodeName> voters = hellos.voters();
    Set<NodeName> here = hellos.nodes();
    boolean lone = hellos.lone().isPresent();
    // Two of four voters may go on after the other two were fenced, but a restart erases that
    // knowledge. So an absent voter may be removed, which makes the two a majority of three.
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
   * Whether a node should be a voter. A voter must be listed in every replica's configuration. If
   * the engine lowers its quorum as nodes are lost, the store shrinks too. A stopped or fenced node
   * then loses its vote, as long as two voters remain.
   */
  private static boolean isWanted(NodeName node, ReportedLogPositions hellos) {
    boolean spare = hellos.voters().size() > 2;
    return hellos.byNode().values().stream()
        .allMatch(hello ->
            hello.getListing().getNodesList().contains(node.value())
                && !(spare
                    && hello.getListing().getShrinks()
                    && hello.getOutList().contains(node.value())));
  }

  private static boolean isMajorityOf(Set<NodeName> voters, ReportedLogPositions hellos) {
    return Quorum.majority(voters).isMetBy(hellos.nodes());
  }
}
