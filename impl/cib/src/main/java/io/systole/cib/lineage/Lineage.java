package io.systole.cib.lineage;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Records which changes a configuration contains or has overruled, like a version vector. The
 * <i>trunk</i> is the sequence of terms begun by a majority, or by half of the votes after fencing
 * the other half. Any other term belongs to a <i>branch</i>, and each DC has its own branch.
 *
 * <p>Spec: {@code HistoriesNode}.
 *
 * @param branches the last change on each branch, by the branch's DC
 * @param takeovers how many groups of nodes have begun a term by {@link Basis#TAKEOVER}
 * @param survivors the nodes that began the last term; empty if a majority began the term
 * @param displaced for each node, the last join round that discarded the node's configuration
 */
public record Lineage(
    LinePosition trunk,
    ImmutableSortedMap<NodeName, LinePosition> branches,
    long takeovers,
    Optional<Survivors> survivors,
    ImmutableSortedMap<NodeName, Epoch> displaced) {

  /** The lineage of a configuration that was never changed without a majority of the votes. */
  public static Lineage plain(LinePosition trunk) {
    return new Lineage(
        trunk, ImmutableSortedMap.of(), 0, Optional.empty(), ImmutableSortedMap.of());
  }

  /** The lineage to store on disk; empty if it can be computed again from the term and CIB. */
  public Optional<Lineage> unlessPlain(Epoch term, Cib cib) {
    return equals(plain(LinePosition.of(term, cib))) ? Optional.empty() : Optional.of(this);
  }

  /**
   * Whether a term has ever begun with a majority, or with half of the votes after fencing the
   * other half. False after the stored CIB was erased.
   */
  public boolean isRooted() {
    return !trunk.term().equals(StoredCib.BEFORE_ALL);
  }

  /** Whether a term has ever begun in which two partitions might both have accepted changes. */
  public boolean hasBranched() {
    return !branches.isEmpty() || takeovers > 0 || isBranch(survivors);
  }

  /** Whether this includes every change in {@code other}. Spec: {@code HistoriesNode!Covers}. */
  public boolean covers(Lineage other) {
    // A node whose CIB was erased counts epochs from 1 again, so its terms cannot be compared.
    boolean comparable = other.isRooted() || !isRooted();
    return trunk.includes(other.trunk)
        && other.branches.entrySet().stream()
            .allMatch(branch -> {
              LinePosition known = branches.get(branch.getKey());
              return known != null
                  && (comparable
                      ? known.includes(branch.getValue())
                      : known.equals(branch.getValue()));
            });
  }

  /**
   * The lineage after a join round has chosen this lineage's configuration: the lineages of all
   * members are merged in. Spec: {@code HistoriesNode!Joined}.
   *
   * @param members the lineage of each member of the round
   */
  public Lineage joined(Map<NodeName, Lineage> members, Epoch round) {
    LinePosition latest = trunk;
    long most = takeovers;
    TreeMap<NodeName, LinePosition> lines = new TreeMap<>(branches);
    TreeMap<NodeName, Epoch> losers = new TreeMap<>(displaced);
    for (Lineage other : members.values()) {
      latest = latest.orLater(other.trunk);
      most = Math.max(most, other.takeovers);
      other.branches.forEach((dc, position) -> lines.merge(dc, position, LinePosition::orLater));
      other.displaced.forEach((node, epoch) -> losers.merge(node, epoch, Comparators::max));
    }
    Maps.filterValues(members, other -> !covers(other))
        .forEach((node, _) -> losers.put(node, round));
    return new Lineage(
        latest,
        ImmutableSortedMap.copyOfSorted(lines),
        most,
        latest.equals(trunk) ? survivors : Optional.empty(),
        ImmutableSortedMap.copyOfSorted(losers));
  }

  /** This lineage after a new term has begun. Spec: {@code HistoriesNode!Begun}. */
  public Lineage begun(LinePosition start, Optional<Survivors> by) {
    boolean takesOver =
        by.filter(part -> part.basis() == Basis.TAKEOVER).isPresent() && !by.equals(survivors);
    return new Lineage(
        isBranch(by) ? trunk : start, branches, takeovers + (takesOver ? 1 : 0), by, displaced);
  }

  /** Records a change made in the current term. Spec: {@code HistoriesNode!Changed}. */
  public Lineage changed(LinePosition after) {
    if (!isBranch(survivors)) {
      return new Lineage(after, branches, takeovers, survivors, displaced);
    }
    return new Lineage(
        trunk,
        SortedCollections.with(branches, after.term().coordinator(), after),
        takeovers,
        survivors,
        displaced);
  }

  /**
   * Whether a join round has discarded the node's configuration, and the node may not know it yet.
   *
   * @param own the lineage that the node itself has
   */
  public boolean displaces(NodeName node, Lineage own) {
    return !Objects.equals(displaced.get(node), own.displaced.get(node));
  }

  private static boolean isBranch(Optional<Survivors> term) {
    return term.filter(part -> part.basis().isBranch()).isPresent();
  }
}
