package io.systole.protocol.leadership;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.Keepers;
import java.util.Optional;
import java.util.Set;

/**
 * How votes are counted and moved. Any two majorities of the votes have one vote in common, and a
 * vote moves only to a node that has every acknowledged change.
 *
 * <p>Spec: {@code HandoverNode}. See docs/adr/0039.
 *
 * @param all the nodes of the cluster
 */
public record VoteRules(ImmutableSortedSet<NodeName> all) {

  /**
   * The replicas that store changes if the nodes {@code present} begin a term; empty if they hold
   * too few votes. The nodes in {@code withheld} might be handing votes over, so their votes do not
   * count.
   */
  public Optional<Keepers> keepers(Votes votes, Set<NodeName> present, Set<NodeName> withheld) {
    ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.copyOf(Sets.intersection(all, present));
    ImmutableSortedSet<NodeName> counted = votes.heldBy(Sets.difference(nodes, withheld), all);
    if (nodes.isEmpty() || !(nodes.equals(all) || counted.size() >= majority())) {
      return Optional.empty();
    }
    boolean eachHasItsOwn =
        nodes.stream().allMatch(n -> counted.contains(n) && votes.holder(n, all).equals(n));
    int needed = eachHasItsOwn ? Math.min(majority(), nodes.size()) : nodes.size();
    return Optional.of(new Keepers(nodes, needed));
  }

  /**
   * Hands the votes of the leaving node to the nodes that stay. No vote moves if those nodes
   * already hold a majority, because they can then begin a term without more votes.
   *
   * @param rest the nodes that stay; each must have every acknowledged change
   */
  public Votes handedOver(Votes votes, NodeName self, ImmutableSortedSet<NodeName> rest) {
    if (rest.isEmpty() || votes.heldBy(rest, all).size() >= majority()) {
      return votes;
    }
    Votes next = votes;
    for (NodeName owner : votes.heldBy(ImmutableSortedSet.of(self), all)) {
      next = next.moved(owner, rest.contains(owner) ? owner : rest.first());
    }
    return next;
  }

  /**
   * Gives the listed nodes their own votes back, if this node holds those votes. Each listed node
   * must have every acknowledged change.
   */
  public Votes returned(Votes votes, NodeName self, Set<NodeName> owners) {
    Votes next = votes;
    for (NodeName owner :
        Sets.intersection(votes.heldBy(ImmutableSortedSet.of(self), all), owners)) {
      next = next.moved(owner, owner);
    }
    return next;
  }

  /**
   * Whether the nodes hold at least half of the votes, enough for a term after a fencing. False if
   * one of them gave its vote to an outside node. That extra vote may have given the outside nodes
   * a majority, and they may have accepted changes.
   */
  public boolean isHalf(Votes votes, Set<NodeName> nodes) {
    return holdTheirOwn(votes, nodes) && 2 * votes.heldBy(nodes, all).size() >= all.size();
  }

  boolean holdTheirOwn(Votes votes, Set<NodeName> nodes) {
    return nodes.stream().allMatch(node -> nodes.contains(votes.holder(node, all)));
  }

  boolean isMajority(Set<NodeName> nodes) {
    return Sets.intersection(all, nodes).size() >= majority();
  }

  int majority() {
    return all.size() / 2 + 1;
  }
}
