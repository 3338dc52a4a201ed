package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Chooses which peer uses which fence device next. (Spec: {@code Fencing!Best}.) */
final class DeviceChoice {

  private DeviceChoice() {}

  /**
   * A peer and a device that could be tried next.
   *
   * @param budget the longest time that the attempt may take
   */
  record Candidate(Attempt attempt, Offer offer, Duration budget) {}

  /**
   * Prefers a peer on which the device is started, then a peer other than the target, then the
   * device with the greater priority. Names break ties.
   */
  private static Comparator<Candidate> preference(NodeName target) {
    return Comparator.comparingInt((Candidate c) -> c.offer().verified() ? 0 : 1)
        .thenComparingInt(c -> c.attempt().peer().equals(target) ? 1 : 0)
        .thenComparingLong(c -> -(long) c.offer().priority())
        .thenComparing(Candidate::attempt);
  }

  static Optional<Candidate> choose(
      Progress progress, NodeName target, ImmutableSortedSet<NodeName> members) {
    PlanStep step = progress.steps().getFirst();
    return progress.offers().entrySet().stream()
        .filter(e -> members.contains(e.getKey()))
        .filter(e -> step.action().byTargetItself() || !e.getKey().equals(target))
        .flatMap(e -> candidates(e.getKey(), e.getValue(), step))
        .filter(c -> !progress.tried().contains(c.attempt()))
        .min(preference(target));
  }

  /**
   * The steps of a fencing level. A reboot with several devices switches all off, and then all on:
   * a node with two supplies loses its power only while both are off. Once all devices are off the
   * node is safe, so the operation does not fail if switching on fails.
   *
   * <p>Source: Pacemaker Explained, chapter "Fencing", "Remapping Reboots".
   */
  static ImmutableList<PlanStep> steps(FencingLevel level, FencingAction action) {
    if (level.isAnyDevice()) {
      return ImmutableList.of(new PlanStep(action, Optional.empty(), true));
    }
    if (action == FencingAction.REBOOT && level.devices().size() > 1) {
      return Stream.concat(
              each(level, FencingAction.OFF, true), each(level, FencingAction.ON, false))
          .collect(ImmutableList.toImmutableList());
    }
    return each(level, action, true).collect(ImmutableList.toImmutableList());
  }

  private static Stream<PlanStep> each(FencingLevel level, FencingAction action, boolean required) {
    return level.devices().stream().map(d -> new PlanStep(action, Optional.of(d), required));
  }

  private static Stream<Candidate> candidates(
      NodeName peer, ImmutableList<Offer> offers, PlanStep step) {
    return offers.stream()
        .filter(o -> step.device().isEmpty() || step.device().get().equals(o.device()))
        .filter(o -> o.can(step.action()))
        .map(o -> candidate(peer, o, o.mapped(step.action())));
  }

  private static Candidate candidate(NodeName peer, Offer offer, FencingAction action) {
    return new Candidate(
        new Attempt(peer, offer.device(), action),
        offer,
        offer.budgets().getOrDefault(action, Duration.ZERO));
  }
}
