package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** A value of a {@link Dimension}. Most describe the resource {@code app} of a layout. */
enum Feature {
  FROM_CLUSTER(Dimension.SOURCE),
  FROM_REMOTE(Dimension.SOURCE),
  FROM_GUEST(Dimension.SOURCE),
  FROM_BUNDLE(Dimension.SOURCE),

  SINGLE(Dimension.COPIES),
  CLONE(Dimension.COPIES),
  PROMOTABLE(Dimension.COPIES),

  TO_CLUSTER(Dimension.TARGET),
  TO_REMOTE(Dimension.TARGET),
  TO_GUEST(Dimension.TARGET),

  ALONE(Dimension.MEMBERS),
  GROUP(Dimension.MEMBERS),

  COLD(Dimension.MIGRATION),
  MIGRATES(Dimension.MIGRATION),

  COLD_MACHINE(Dimension.MACHINE),
  LIVE_MACHINE(Dimension.MACHINE),

  ANONYMOUS(Dimension.IDENTITY),
  UNIQUE(Dimension.IDENTITY),

  UNORDERED(Dimension.SEQUENCE),
  ORDERED(Dimension.SEQUENCE),

  SILENT(Dimension.NOTIFICATION),
  NOTIFIES(Dimension.NOTIFICATION),

  RESTARTS(Dimension.AGENT),
  RELOADS(Dimension.AGENT),

  WEIGHTLESS(Dimension.LOAD),
  UTILIZATION(Dimension.LOAD),

  ON_FAIL_RESTART(Dimension.ON_FAIL),
  ON_FAIL_IGNORE(Dimension.ON_FAIL),
  ON_FAIL_BLOCK(Dimension.ON_FAIL),
  ON_FAIL_STOP(Dimension.ON_FAIL),
  ON_FAIL_DEMOTE(Dimension.ON_FAIL),
  ON_FAIL_MIGRATE(Dimension.ON_FAIL),
  ON_FAIL_STANDBY(Dimension.ON_FAIL),
  ON_FAIL_FENCE(Dimension.ON_FAIL),
  ON_FAIL_RESTART_CONTAINER(Dimension.ON_FAIL),

  LASTING_FAILURES(Dimension.EXPIRY),
  FAILURE_TIMEOUT(Dimension.EXPIRY),

  PROMPT(Dimension.DELAY),
  START_DELAY(Dimension.DELAY),

  NO_TICKET(Dimension.TICKET),
  TICKET_STOP(Dimension.TICKET),
  TICKET_DEMOTE(Dimension.TICKET),
  TICKET_FENCE(Dimension.TICKET),
  TICKET_FREEZE(Dimension.TICKET),

  PROBED(Dimension.DISCOVERY),
  NEVER_PROBED(Dimension.DISCOVERY),
  EXCLUSIVE(Dimension.DISCOVERY),

  SCORE_ZERO(Dimension.SCORE),
  SCORE_POSITIVE(Dimension.SCORE),
  SCORE_NEGATIVE(Dimension.SCORE),
  SCORE_BAN(Dimension.SCORE),

  NO_DEPENDENT(Dimension.DEPENDENT),
  FOLLOWER(Dimension.DEPENDENT),
  COMPANION(Dimension.DEPENDENT),

  FEW(Dimension.NEIGHBOURS),
  CROWD(Dimension.NEIGHBOURS),

  UNWATCHED(Dimension.WATCH),
  WATCHED(Dimension.WATCH),

  CLEAN(Dimension.HISTORY),
  REFRESHED(Dimension.HISTORY),
  FAILED(Dimension.HISTORY),

  PRESENT(Dimension.BYSTANDER),
  AWAY(Dimension.BYSTANDER),

  MOVE(Dimension.WORK),
  EVICTION(Dimension.WORK),
  CHANGE(Dimension.WORK),
  LOSS(Dimension.WORK),
  MACHINE_MOVE(Dimension.WORK),

  RETRIED_STARTS(Dimension.FAILED_START),
  FATAL_STARTS(Dimension.FAILED_START),
  STRICT(Dimension.TOLERANCE),
  TOLERANT(Dimension.TOLERANCE),
  /** Tolerant, and the second failure of a monitor on a node bans it there. */
  ESCALATES(Dimension.TOLERANCE),
  /** With {@code hold-failed-primary}. */
  HOLDS(Dimension.TOLERANCE);

  static final ImmutableList<Feature> ALL = ImmutableList.copyOf(values());

  private final Dimension dimension;

  Feature(Dimension dimension) {
    this.dimension = dimension;
  }

  static Feature parse(String word) {
    return valueOf(word.replace('-', '_').toUpperCase(Locale.ROOT));
  }

  /** Draws a feature for each dimension that lacks one. Empty if no layout has the given ones. */
  static Optional<ImmutableSet<Feature>> complete(Collection<Feature> given, Draws draws) {
    return complete(given, dimension -> dimension.shuffled(draws));
  }

  /** The same with the usual features, as far as they fit. */
  static Optional<ImmutableSet<Feature>> complete(Collection<Feature> given) {
    return complete(given, Dimension::features);
  }

  private static Optional<ImmutableSet<Feature>> complete(
      Collection<Feature> given, Function<Dimension, List<Feature>> choices) {
    if (given.stream().anyMatch(one -> given.stream().anyMatch(one::excludes))) {
      return Optional.empty();
    }
    Set<Dimension> open = EnumSet.allOf(Dimension.class);
    given.forEach(one -> open.remove(one.dimension));
    if (open.isEmpty()) {
      return Optional.of(Sets.immutableEnumSet(given));
    }
    for (Feature next : choices.apply(open.iterator().next())) {
      Optional<ImmutableSet<Feature>> all =
          complete(ImmutableList.<Feature>builder().addAll(given).add(next).build(), choices);
      if (all.isPresent()) {
        return all;
      }
    }
    return Optional.empty();
  }

  Dimension dimension() {
    return dimension;
  }

  boolean isUsual() {
    return dimension.features().getFirst() == this;
  }

  String word() {
    return name().replace('_', '-').toLowerCase(Locale.ROOT);
  }

  private boolean excludes(Feature other) {
    if (dimension == other.dimension) {
      return this != other;
    }
    List<Feature> needs = needs();
    return !needs.isEmpty()
        && !needs.contains(other)
        && needs.stream().anyMatch(one -> one.dimension == other.dimension);
  }

  /** In each dimension that is named here, a layout must have one of the named features. */
  private List<Feature> needs() {
    return switch (this) {
      case UNIQUE, ORDERED, NOTIFIES -> List.of(CLONE, PROMOTABLE);
      case ON_FAIL_DEMOTE -> List.of(PROMOTABLE);
      case TOLERANT, ESCALATES -> List.of(ON_FAIL_RESTART);
      case HOLDS -> List.of(PROMOTABLE, ON_FAIL_RESTART);
      case MIGRATES -> List.of(SINGLE);
      case LIVE_MACHINE, MACHINE_MOVE -> List.of(FROM_GUEST);
      case ON_FAIL_RESTART_CONTAINER -> List.of(FROM_GUEST, FROM_BUNDLE);
      case FROM_BUNDLE -> List.of(SINGLE, ALONE, COLD, WEIGHTLESS, TO_CLUSTER, TO_REMOTE);
      default -> List.of();
    };
  }
}
