package io.systole.coordination.replica;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.coordination.wire.ReplicaWire.Hello;
import io.systole.coordination.wire.ReplicaWire.Listing;
import io.systole.coordination.wire.ReplicaWire.Position;
import io.systole.kernel.NodeName;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.TreePMap;

/** The log positions that replicas report in their hellos, and the conclusions from them. */
public record ReportedLogPositions(TreePMap<NodeName, Hello> byNode) {
  public static final ReportedLogPositions NONE = new ReportedLogPositions(TreePMap.empty());

  private static final Comparator<Hello> BETTER =
      Comparator.comparing(Hello::getPosition, LogPositionComparison.ORDER)
          .thenComparing(hello -> hello.getPosition().getAlone());

  public ReportedLogPositions plus(NodeName node, Hello hello) {
    return new ReportedLogPositions(byNode.plus(node, hello));
  }

  /** A replica that has the newest copy. Spec: {@code StoreNode!Source}. */
  public NodeName source() {
    return Collections.max(byNode.entrySet(), Map.Entry.comparingByValue(BETTER)).getKey();
  }

  public Position newest() {
    return Collections.max(byNode.values(), BETTER).getPosition();
  }

  public Set<NodeName> nodes() {
    return byNode.keySet();
  }

  /**
   * The voters, as stored in the newest copy. A new store has none yet, so the configured nodes
   * vote. The engine's quorum may be based on fewer nodes than are configured. Absent nodes are
   * then left out, down to the engine's number. Spec: {@code StoreNode!Voters}.
   */
  public ImmutableSortedSet<NodeName> voters() {
    if (newest().getVotersCount() > 0) {
      return LogPositionComparison.nodes(newest().getVotersList());
    }
    TreeSet<NodeName> listed = new TreeSet<>();
    int unexpected = Integer.MAX_VALUE;
    for (Hello hello : Iterables.filter(byNode.values(), Hello::hasListing)) {
      Listing own = hello.getListing();
      listed.addAll(LogPositionComparison.nodes(own.getNodesList()));
      unexpected = Math.clamp((long) own.getNodesCount() - own.getExpected(), 0, unexpected);
    }
    return ImmutableSortedSet.copyOf(
        Iterables.concat(
            Sets.intersection(listed, nodes()),
            Iterables.skip(Sets.difference(listed, nodes()), unexpected)));
  }

  /**
   * Whether the newest copy surely has every acknowledged write of its era, so that these replicas
   * may begin a term. Spec: {@code StoreNode!MayLead}.
   */
  public boolean mayLead() {
    if (byNode.isEmpty()) {
      return false;
    }
    if (areBlank() && nodes().containsAll(voters())) {
      return true;
    }
    // A node that served without a majority may have writes that no other node has. So that node
    // must take part. The node marks its own copy as "alone". That mark beats the name stored in
    // the copy, because the node may have been renamed.
    String holder = newest().getAlone() ? source().value() : newest().getHolder();
    return (holder.isEmpty() || intact().containsKey(new NodeName(holder)))
        && (lone().isPresent()
            || (suffice(voters())
                && suffice(LogPositionComparison.nodes(newest().getFormerList()))));
  }

  /** Whether no replica knows of a store term, and none has a damaged or outdated journal. */
  public boolean areBlank() {
    return byNode.values().stream()
        .map(Hello::getPosition)
        .allMatch(at -> at.getTerm() == 0 && at.getEra() == 0 && !at.getDoubtful());
  }

  /** The number of the store's next term, above all known terms. Spec: {@code StoreNode!Term}. */
  long term() {
    return 1
        + byNode.values().stream()
            .map(Hello::getPosition)
            .mapToLong(at -> Math.max(at.getPromised(), at.getTerm()))
            .max()
            .orElseThrow();
  }

  /** The replica, if any, that may serve without a majority. Spec: {@code StoreNode!Lone}. */
  Optional<NodeName> lone() {
    long era = newest().getEra();
    return Maps.filterValues(
            intact(),
            hello -> hello.getPosition().getAlone() && hello.getPosition().getEra() == era)
        .keySet()
        .stream()
        .findFirst();
  }

  /**
   * Whether all replicas keep the list of voters in their copy of the store. Release 0.1.2 (commit
   * 9cb55544) does not, and can be recognized by a hello without a node list.
   */
  boolean allKnowVoters() {
    return byNode.values().stream().allMatch(Hello::hasListing);
  }

  /**
   * Whether enough voters are present. A majority is enough. Exactly half is enough if the absent
   * voters have stopped or were fenced, and so cannot have kept serving. Spec: {@code
   * StoreNode!Suffice}.
   */
  private boolean suffice(Set<NodeName> voters) {
    Map<NodeName, Hello> counted = Maps.filterKeys(intact(), voters::contains);
    ImmutableList<String> absent = LogPositionComparison.names(Sets.difference(voters, nodes()));
    return Quorum.majority(voters).isMetBy(counted.keySet())
        || (2 * counted.size() == voters.size()
            && counted.values().stream()
                .allMatch(hello -> hello.getInStep() && hello.getOutList().containsAll(absent)));
  }

  private Map<NodeName, Hello> intact() {
    return Maps.filterValues(byNode, hello -> LogPositionComparison.isIntact(hello.getPosition()));
  }
}
