package io.systole.protocol.fencing;

import java.util.Optional;

/**
 * A round as its originator sees it: the service of one request.
 *
 * @param operation the pending record that the query carries
 * @param own what the originator tried before it asked its peers
 */
public record Round(
    FencingRecord operation, FenceRequest request, RoundPhase phase, Optional<OwnAttempt> own) {

  public OperationId id() {
    return operation.id();
  }

  public Aim aim() {
    return operation.aim();
  }

  /**
   * Whether the client receives the decision before the peers do. Messages wait until the engine
   * has a view without the target, which takes seconds. A success is true whoever knows of it, so
   * an administrator does not wait for that. A coordinator waits, because it acts on what all know.
   * A confirmation also waits, because it has no effect until all know it. Spec: {@code
   * FencingNode!IsToldAtOnce}.
   */
  boolean isToldAtOnce() {
    return phase instanceof RoundPhase.Concluding concluding
        && concluding.result().record().hasSucceeded()
        && request.epoch().isEmpty()
        && !request.isConfirmed();
  }

  /** Spec: {@code FencingNode!IsInOwnAttempt}. */
  boolean isInOwnAttempt() {
    return own.isPresent()
        && phase instanceof RoundPhase.Executing executing
        && executing.call().number() == 1;
  }

  Round in(RoundPhase newPhase) {
    return new Round(operation, request, newPhase, own);
  }

  Round with(OwnAttempt attempt) {
    return new Round(operation, request, phase, Optional.of(attempt));
  }
}
