package io.systole.protocol.fencing;

import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;
import java.time.Duration;
import java.util.Optional;

/**
 * A client's wish.
 *
 * @param handle by which the client is answered, unique on this node
 * @param client its name, for the history
 * @param timeout of each device that is configured with none
 * @param epoch the coordinator's, if it is a coordinator that asks
 * @param isConfirmed whether an administrator has seen to it that the target is off, so that no
 *     device has to do anything
 * @param isEarly whether the coordinator asks as it opens its epoch. It has just received the votes
 *     of all members, so its view is not an old one
 * @param boot see {@link FencingRecord#boot}
 */
public record FenceRequest(
    long handle,
    String client,
    Aim aim,
    Duration timeout,
    Optional<Epoch> epoch,
    boolean isConfirmed,
    boolean isEarly,
    @OmittedIfEmpty Optional<String> boot) {

  /** A request that names no boot yet. */
  public FenceRequest(
      long handle,
      String client,
      Aim aim,
      Duration timeout,
      Optional<Epoch> epoch,
      boolean isConfirmed,
      boolean isEarly) {
    this(handle, client, aim, timeout, epoch, isConfirmed, isEarly, Optional.empty());
  }

  /** A wish that devices have to fulfil. */
  public FenceRequest(
      long handle, String client, Aim aim, Duration timeout, Optional<Epoch> epoch) {
    this(handle, client, aim, timeout, epoch, false, false);
  }

  public FenceRequest against(String targetBoot) {
    return new FenceRequest(
        handle, client, aim, timeout, epoch, isConfirmed, isEarly, Optional.of(targetBoot));
  }
}
