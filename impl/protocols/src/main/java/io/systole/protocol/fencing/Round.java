package io.systole.protocol.fencing;

import java.util.Optional;

/**
 * The originator's state for one fencing request.
 *
 * @param operation the record of the fencing, without a result
 * @param own the attempt with a local device, if one was made before the peers were asked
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
   * Whether the client is answered before the result has reached the peers, which can take seconds:
   * messages wait until the engine has a view without the target. Only an administrator's
   * successful fencing is answered early, since the target is off either way. A DC acts only on
   * results that all nodes know, and a manual confirmation has no effect until all nodes know it.
   *
   * <p>Spec: {@code FencingNode!IsToldAtOnce}.
   */
  boolean isToldAtOnce() {
    return phase instanceof RoundPhase.Concluding concluding
        && concluding.result().record().hasSucceeded()
        && request.epoch().isEmpty()
        && !request.isConfirmed();
  }

  /** Whether a local device runs ahead of any query. Spec: {@code FencingNode!IsInOwnAttempt}. */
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
