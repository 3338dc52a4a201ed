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
   * Whether the client gets its answer before the engine has delivered the result to the peers.
   * Delivery can take seconds, because the engine first needs a view without the target.
   *
   * <p>Only an administrator gets an early answer, and only for a success, which stays true even if
   * the peers never learn of it. A DC acts only on results that all nodes know. A manual
   * confirmation takes effect only on delivery. Spec: {@code FencingNode!IsToldAtOnce}.
   */
  boolean isToldAtOnce() {
    return phase instanceof RoundPhase.Concluding concluding
        && concluding.result().record().hasSucceeded()
        && request.epoch().isEmpty()
        && !request.isConfirmed();
  }

  /** Whether a local device is being tried first. Spec: {@code FencingNode!IsInOwnAttempt}. */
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
