package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * How far the execution of a round has come.
 *
 * @param offers the devices that each peer has offered
 * @param levels that are left, the present one first
 * @param steps that are left of the present level, the present one first
 * @param tried what has been tried for the present level without success
 * @param calls how many orders were given so far
 * @param covered the other operations that every success of the present level serves; absent before
 *     the first success
 * @param trouble what went wrong last, in words
 */
@RecordBuilder
public record Progress(
    ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers,
    ImmutableList<FencingLevel> levels,
    ImmutableList<PlanStep> steps,
    ImmutableSortedSet<Attempt> tried,
    int calls,
    Optional<ImmutableSortedSet<OperationId>> covered,
    String trouble)
    implements ProgressBuilder.With {

  /** Before the first order of the first of {@code levels}. */
  static Progress start(
      Aim aim,
      ImmutableList<FencingLevel> levels,
      ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    return new Progress(
        offers,
        levels,
        steps(aim, levels.getFirst(), offers),
        ImmutableSortedSet.of(),
        0,
        Optional.empty(),
        "");
  }

  /**
   * A node that joins is let in by each device that can cut it off, whatever its levels are: one of
   * them that stays closed is enough to keep it from its data. If only the node itself may ask a
   * device and has not replied, the operation fails. (Spec: {@code Fencing!Gates}.)
   */
  private static ImmutableList<PlanStep> steps(
      Aim aim, FencingLevel level, ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    ImmutableList<PlanStep> unfencing =
        offers.values().stream()
            .flatMap(ImmutableList::stream)
            .filter(Offer::unfences)
            .map(Offer::device)
            .distinct()
            .sorted()
            .map(device -> new PlanStep(FencingAction.ON, Optional.of(device), true))
            .collect(ImmutableList.toImmutableList());
    return aim.action() == FencingAction.ON && !unfencing.isEmpty()
        ? unfencing
        : DeviceChoice.steps(level, aim.action());
  }

  /** Before the first order of the next level; absent if this one is the last. */
  Optional<Progress> nextLevel(Aim aim) {
    if (levels.size() == 1) {
      return Optional.empty();
    }
    Progress fresh = start(aim, levels.subList(1, levels.size()), offers);
    return Optional.of(
        new Progress(
            offers, fresh.levels, fresh.steps, fresh.tried, calls, Optional.empty(), trouble));
  }

  PlanStep step() {
    return steps.getFirst();
  }

  /** One more order was given. */
  Progress called() {
    return withCalls(calls + 1);
  }

  /** The present step is over. */
  Progress stepDone() {
    return withSteps(steps.subList(1, steps.size()));
  }

  /** A success that serves these operations as well. */
  Progress serving(ImmutableSortedSet<OperationId> served) {
    ImmutableSortedSet<OperationId> all =
        covered.map(c -> SortedCollections.only(c, served::contains)).orElse(served);
    return withCovered(Optional.of(all));
  }

  /** The originator's own attempt was the first call, and has failed. */
  Progress after(OwnAttempt own) {
    return called().failed(own.attempt(), own.trouble());
  }

  /** An attempt came to nothing. */
  Progress failed(Attempt attempt, String reason) {
    return withTried(SortedCollections.with(tried, attempt)).withTrouble(attempt + ": " + reason);
  }
}
