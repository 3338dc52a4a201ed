package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;

/** Predicts the steps of a fencing operation, without sending anything or running an agent. */
public final class FencingPreview {

  private FencingPreview() {}

  /**
   * One device call that the operation would make.
   *
   * @param longest the most time that the call may take, including the device's delay
   * @param required whether the operation fails if the call fails
   */
  public record Order(Attempt attempt, Duration longest, boolean required) {}

  /**
   * The device calls of one level, assuming that each succeeds.
   *
   * @param devices the devices that the level names; empty if any device may be used
   * @param missing the first device that no peer could use for a required step
   */
  public record Level(
      ImmutableList<String> devices, ImmutableList<Order> orders, Optional<String> missing) {

    public boolean isPossible() {
      return missing.isEmpty();
    }
  }

  /** Returns the offer of {@code device} that this fencer would send in reply to a query. */
  public static Offer offer(FencingState state, FenceDevice device, Aim aim, Duration timeout) {
    OperationId id = new OperationId(state.counter() + 1, state.self(), state.incarnation());
    FencingRecord operation =
        new FencingRecord(
            id,
            aim,
            "",
            state.nowMillis(),
            Optional.empty(),
            Optional.of(timeout),
            Optional.empty());
    return Offer.of(device, operation, state.self());
  }

  /** Predicts which peer would run which device, for each fencing level in {@code levels}. */
  public static ImmutableList<Level> levels(
      Aim aim,
      ImmutableList<FencingLevel> levels,
      ImmutableSortedMap<NodeName, ImmutableList<Offer>> offers) {
    return levels.stream()
        .map(level -> level(aim, level, Progress.start(aim, ImmutableList.of(level), offers)))
        .collect(ImmutableList.toImmutableList());
  }

  private static Level level(Aim aim, FencingLevel level, Progress start) {
    ImmutableList.Builder<Order> orders = ImmutableList.builder();
    ImmutableSortedSet<NodeName> members = start.offers().keySet();
    Progress progress = start;
    while (!progress.steps().isEmpty()) {
      PlanStep step = progress.step();
      Optional<DeviceChoice.Candidate> best = DeviceChoice.choose(progress, aim.target(), members);
      if (best.isEmpty() && step.required()) {
        return new Level(
            level.devices(), orders.build(), Optional.of(step.device().orElse("any device")));
      }
      best.ifPresent(b -> orders.add(new Order(b.attempt(), b.budget(), step.required())));
      progress = progress.stepDone();
    }
    return new Level(level.devices(), orders.build(), Optional.empty());
  }
}
