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
   * The replicas that count in a term of {@code present}; empty if no term may begin.
   *
   * @param withheld nodes whose votes may be moving, and do not count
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
   * The votes after {@code self} has left. If {@code rest} already holds a majority, the node keeps
   * its votes, so that it can later form a majority with other nodes.
   *
   * @param rest the nodes that stay, each with every acknowledged change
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
   * The votes after {@code self} has given {@code owners} their own votes back.
   *
   * @param owners other nodes, each with every acknowledged change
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
   * Whether {@code nodes} hold at least half of the votes, enough for a term after a fencing. Their
   * own votes must be included, or the other nodes may have used such a vote to accept changes.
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
