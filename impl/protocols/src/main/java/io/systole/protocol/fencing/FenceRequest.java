package io.systole.protocol.fencing;

import io.systole.kernel.Epoch;
import io.systole.kernel.OmittedIfEmpty;
import java.time.Duration;
import java.util.Optional;

/**
 * A client's request to fence a node.
 *
 * @param handle identifies the request in the answer; unique on this node
 * @param client the client's name, for the history
 * @param timeout the timeout for each device that has no configured timeout
 * @param epoch the DC's epoch, if the client is a DC
 * @param isConfirmed whether an administrator confirms that the target is off, so that no device is
 *     needed
 * @param isEarly whether the DC asks before it has a plan. The members have just elected the DC, so
 *     the fencer need not check whether this node is cut off from them.
 * @param boot the target's boot id; see {@link FencingRecord#boot}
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

  /** A request that does not name a particular boot of the target. */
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

  /** An ordinary request: neither confirmed by an administrator nor early. */
  public FenceRequest(
      long handle, String client, Aim aim, Duration timeout, Optional<Epoch> epoch) {
    this(handle, client, aim, timeout, epoch, false, false);
  }

  public FenceRequest against(String targetBoot) {
    return new FenceRequest(
        handle, client, aim, timeout, epoch, isConfirmed, isEarly, Optional.of(targetBoot));
  }
}
