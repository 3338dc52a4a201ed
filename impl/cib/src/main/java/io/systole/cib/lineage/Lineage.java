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
 * Records which changes a configuration contains or has overruled, like a version vector.
 *
 * <p>The <i>trunk</i> is the main line of changes. A term continues the trunk if a majority began
 * it, or half of the votes with the other half fenced. Any other term might conflict with another
 * partition. So its changes go on a side line, the <i>branch</i> of that term's DC.
 *
 * <p>Spec: {@code HistoriesNode}.
 *
 * @param branches maps a DC to the last change on its branch
 * @param takeovers how often a partition went on alone because all other nodes were off
 * @param survivors the nodes that began the last term; empty if a majority began the term
 * @param displaced maps a node to the last round that discarded the node's configuration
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

  /** Returns empty if this lineage holds only the given term and the CIB's version and digest. */
  public Optional<Lineage> unlessPlain(Epoch term, Cib cib) {
    return equals(plain(LinePosition.of(term, cib))) ? Optional.empty() : Optional.of(this);
  }

  /**
   * Whether the configuration has ever had a term with a majority, since the CIB was last erased.
   * Half of the votes count as a majority if the other half was fenced.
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
    // If only this lineage has had a term with a majority, the other node's CIB may have been
    // erased. Epochs then restart at 1, so they do not show which change is newer.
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
   * Merges the lineages of all members into this one. Call it on the lineage of the configuration
   * that a round has chosen. Spec: {@code HistoriesNode!Joined}.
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
   * Whether a round has discarded a node's configuration without that node knowing yet.
   *
   * @param own the lineage that the node has stored, which may lack the record of that round
   */
  public boolean displaces(NodeName node, Lineage own) {
    return !Objects.equals(displaced.get(node), own.displaced.get(node));
  }

  private static boolean isBranch(Optional<Survivors> term) {
    return term.filter(part -> part.basis().isBranch()).isPresent();
  }
}
