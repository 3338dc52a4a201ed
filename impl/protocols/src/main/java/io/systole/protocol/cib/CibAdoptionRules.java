package io.systole.protocol.cib;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.lineage.LinePosition;
import io.systole.cib.lineage.Lineage;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * Chooses the copy of the CIB that all members of a round adopt.
 *
 * <p>Specified in the TLA+ module {@code HistoriesNode}. See docs/adr/0055.
 *
 * @param members maps each member to the summary that it has sent of its CIB
 * @param preferred the node whose copy is adopted if no other copy is better
 */
public record CibAdoptionRules(
    ImmutableSortedMap<NodeName, CibMessage.Summary> members, NodeName preferred) {

  /** Ranks configurations that have diverged from each other. The winner sorts last. */
  private static final Comparator<CibMessage.Summary> BY_RANK =
      Comparator.<CibMessage.Summary>comparingLong(copy -> copy.summary().version().adminEpoch())
          .thenComparing(copy -> lineage(copy).isRooted())
          .thenComparingLong(copy -> lineage(copy).takeovers())
          .thenComparing(copy -> lineage(copy).trunk().term())
          .thenComparing(copy -> copy.summary().version().ofConfiguration());

  /** Whether all members sent their configuration's change history. Older releases do not. */
  boolean areComparable() {
    return members.values().stream().allMatch(member -> member.lineage().isPresent());
  }

  /** The node whose CIB all members adopt. Spec: {@code HistoriesNode!Best}. */
  public NodeName source() {
    Map<NodeName, CibMessage.Summary> candidates = areComparable() ? winners() : members;
    return BestCib.choose(
            ImmutableSortedMap.copyOf(
                Maps.transformValues(candidates, CibMessage.Summary::summary)),
            preferred)
        .orElseThrow();
  }

  private Map<NodeName, CibMessage.Summary> winners() {
    List<Lineage> all =
        members.values().stream().map(CibAdoptionRules::lineage).distinct().toList();
    Map<NodeName, CibMessage.Summary> heads =
        Maps.filterValues(
            members, copy -> all.stream().noneMatch(other -> isAhead(other, lineage(copy))));
    return heads.values().stream()
        .max(BY_RANK)
        .map(best -> Maps.filterValues(heads, copy -> BY_RANK.compare(copy, best) == 0))
        .orElse(members);
  }

  private static boolean isAhead(Lineage one, Lineage other) {
    return one.covers(other) && !other.covers(one);
  }

  /** Builds the copy that each member holds after a round. Spec: {@code HistoriesNode!Joined}. */
  public CibState.Copy joined(Cib cib, Epoch round) {
    Map<NodeName, Lineage> lineages = Maps.transformValues(members, CibAdoptionRules::lineage);
    CibMessage.Summary source = requireNonNull(members.get(source()));
    Lineage winner =
        source
            .lineage()
            .orElseGet(() -> Lineage.plain(LinePosition.of(source.summary().term(), cib)));
    Epoch term =
        members.values().stream()
            .map(copy -> copy.summary().term())
            .max(Epoch::compareTo)
            .orElseThrow();
    return new CibState.Copy(
        cib, true, term, round, winner.joined(lineages, round).unlessPlain(term, cib));
  }

  /**
   * Returns the lineage of a member's configuration. A member with an older release sends none, so
   * a substitute is built from its term and its CIB's version and digest. That digest covers the
   * whole CIB, not just the configuration, so the substitute never equals a real lineage.
   */
  private static Lineage lineage(CibMessage.Summary member) {
    CibSummary copy = member.summary();
    return member
        .lineage()
        .orElseGet(
            () -> Lineage.plain(new LinePosition(copy.term(), copy.version(), copy.digest())));
  }
}
