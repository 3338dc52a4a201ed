package io.systole.agents;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** An agent at work, or one that has ended. Safe to use from any thread. */
public final class AgentRun {

  private final CompletableFuture<AgentResult> result;
  private final Runnable cancel;
  private final Optional<Pauses> pauses;

  /** A run whose result never completes exceptionally. */
  public AgentRun(CompletableFuture<AgentResult> result, Runnable cancel) {
    this(result, cancel, Optional.empty());
  }

  /** A run whose timeout is longer by its {@code pauses}. */
  public AgentRun(CompletableFuture<AgentResult> result, Runnable cancel, Optional<Pauses> pauses) {
    this.result = result;
    this.cancel = cancel;
    this.pauses = pauses;
  }

  /** Empty if the timeout cannot be paused. */
  public Optional<Pauses> pauses() {
    return pauses;
  }

  /** The same run, whose result comes after an action. */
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
   * Kills the agent and all that is in its process group. The result comes as {@link
   * OperationStatus#CANCELLED}, unless the agent had ended before.
   */
  public void cancel() {
    cancel.run();
  }
}
