package io.systole.agents;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A call of an agent that is running or has ended. Safe to use from any thread. */
public final class AgentRun {

  private final CompletableFuture<AgentResult> result;
  private final Runnable cancel;
  private final Optional<PausableTimeoutClock> pauses;

  /** A run whose timeout cannot be paused. {@code result} must not complete exceptionally. */
  public AgentRun(CompletableFuture<AgentResult> result, Runnable cancel) {
    this(result, cancel, Optional.empty());
  }

  /** A run whose timeout is extended by the length of its {@code pauses}. */
  public AgentRun(
      CompletableFuture<AgentResult> result,
      Runnable cancel,
      Optional<PausableTimeoutClock> pauses) {
    this.result = result;
    this.cancel = cancel;
    this.pauses = pauses;
  }

  /** The pauses that extend this run's timeout; empty if it cannot be paused. */
  public Optional<PausableTimeoutClock> pauses() {
    return pauses;
  }

  /** This run, with a result that completes only after {@code action} has run. */
  public AgentRun followedBy(Runnable action) {
    return new AgentRun(result.whenComplete((_, _) -> action.run()), cancel, pauses);
  }

  static AgentRun ended(AgentResult result) {
    return new AgentRun(CompletableFuture.completedFuture(result), () -> {});
  }

  /** Completes when the agent has ended; never exceptionally. */
  public CompletableFuture<AgentResult> result() {
    return result.copy();
  }

  /**
   * Kills the agent's whole process group. The result has the status {@link
   * OperationStatus#CANCELLED}, unless the agent had ended before.
   */
  public void cancel() {
    cancel.run();
  }
}
