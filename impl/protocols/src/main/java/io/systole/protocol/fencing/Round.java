package io.systole.protocol.fencing;

import java.util.Optional;

/**
 * The originator's state for one fencing request.
 *
 * @param operation the pending record that the query carries
 * @param own the attempt that the originator made before it asked its peers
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
   * Whether the client is answered before the result has reached the peers. Delivery can take
   * seconds, because messages wait until the engine has a view without the target. An administrator
   * learns of a success at once, since the target is off either way. A DC waits, because it acts
   * only on results that all nodes know. So does a manual confirmation, which has no effect until
   * all nodes know it. Spec: {@code FencingNode!IsToldAtOnce}.
   */
  boolean isToldAtOnce() {
    return phase instanceof RoundPhase.Concluding concluding
        && concluding.result().record().hasSucceeded()
        && request.epoch().isEmpty()
        && !request.isConfirmed();
  }

  /** Whether the {@code OwnAttempt} is running. Spec: {@code FencingNode!IsInOwnAttempt}. */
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
