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
 * @param branches the last change on each branch, by its DC
 * @param takeovers how many sets of survivors have begun a term by {@link Basis#TAKEOVER}
 * @param survivors the nodes that began the last term; empty if a majority began it
 * @param displaced for each node, the last round in which its configuration lost to another
 */
public record Lineage(
    LinePosition trunk,
    ImmutableSortedMap<NodeName, LinePosition> branches,
    long takeovers,
    Optional<Survivors> survivors,
    ImmutableSortedMap<NodeName, Epoch> displaced) {

  /** The lineage of a configuration that only majorities have changed. */
  public static Lineage plain(LinePosition trunk) {
    return new Lineage(
        trunk, ImmutableSortedMap.of(), 0, Optional.empty(), ImmutableSortedMap.of());
  }

  /**
   * This lineage, or empty if it is the {@code plain} lineage of this term and CIB. That one can be
   * computed again, and so need not be stored.
   */
  public Optional<Lineage> unlessPlain(Epoch term, Cib cib) {
    return equals(plain(LinePosition.of(term, cib))) ? Optional.empty() : Optional.of(this);
  }

  /** Whether the trunk has any term. False on a node whose stored CIB was erased. */
  public boolean isRooted() {
    return !trunk.term().equals(StoredCib.BEFORE_ALL);
  }

  /** Whether a partition has ever begun a term that may conflict with another partition's. */
  public boolean hasBranched() {
    return !branches.isEmpty() || takeovers > 0 || isBranch(survivors);
  }

  /** Whether this lineage has all changes of {@code other}. Spec: {@code HistoriesNode!Covers}. */
  public boolean covers(Lineage other) {
    // A node whose stored CIB was erased counts epochs from 1 again, so a low term may be new.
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
   * Merges the lineages of a join round into this one, whose configuration the round has chosen.
   * Spec: {@code HistoriesNode!Joined}.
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

  /** This lineage at the start of a term. Spec: {@code HistoriesNode!Begun}. */
  public Lineage begun(LinePosition start, Optional<Survivors> by) {
    boolean takesOver =
        by.filter(part -> part.basis() == Basis.TAKEOVER).isPresent() && !by.equals(survivors);
    return new Lineage(
        isBranch(by) ? trunk : start, branches, takeovers + (takesOver ? 1 : 0), by, displaced);
  }

  /** This lineage after a change in its last term. Spec: {@code HistoriesNode!Changed}. */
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
   * Whether this lineage records that the node's configuration lost to another in a round which
   * {@code own}, the node's own lineage, lacks. The node may not have noticed that round.
   */
  public boolean displaces(NodeName node, Lineage own) {
    return !Objects.equals(displaced.get(node), own.displaced.get(node));
  }

  private static boolean isBranch(Optional<Survivors> term) {
    return term.filter(part -> part.basis().isBranch()).isPresent();
  }
}
