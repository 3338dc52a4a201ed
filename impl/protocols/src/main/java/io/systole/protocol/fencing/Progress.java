package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.soabase.recordbuilder.core.RecordBuilder;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import java.util.Optional;

/**
 * The progress of a fencing round through its levels and devices.
 *
 * @param offers the devices that each peer has offered
 * @param levels the remaining levels, the current level first
 * @param steps the remaining steps of the current level, the current step first
 * @param tried the failed attempts of the current level
 * @param calls the number of device calls so far
 * @param covered other requests to fence the same node, which will share this fencing's success.
 *     The set is filled when the level's first device succeeds; later requests are not added.
 * @param trouble a description of the last failure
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
   * Returns the steps of a fencing level, each an action on a device. Spec: {@code Fencing!Gates}.
   *
   * <p>An unfencing ignores the level, and runs {@code on} on all devices that can unfence. Each of
   * them could otherwise keep the node from its storage.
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

  Progress called() {
    return withCalls(calls + 1);
  }

  Progress stepDone() {
    return withSteps(steps.subList(1, steps.size()));
  }

  /**
   * Records a device's success. A duplicate request shares this fencing's success only if every
   * device of the level has served that request too.
   */
  Progress serving(ImmutableSortedSet<OperationId> served) {
    ImmutableSortedSet<OperationId> all =
        covered.map(c -> SortedCollections.only(c, served::contains)).orElse(served);
    return withCovered(Optional.of(all));
  }

  Progress after(OwnAttempt own) {
    return called().failed(own.attempt(), own.trouble());
  }

  Progress failed(Attempt attempt, String reason) {
    return withTried(SortedCollections.with(tried, attempt)).withTrouble(attempt + ": " + reason);
  }
}
