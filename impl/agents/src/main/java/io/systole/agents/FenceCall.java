package io.systole.agents;

import java.time.Duration;
import java.util.Optional;

/**
 * One request to a fence device.
 *
 * @param target the target node, for actions that need a target
 * @param timeout the limit for all tries together, unless the device has its own timeout
 */
public record FenceCall(
    FenceDevice device, FenceAction action, Optional<FenceTarget> target, Duration timeout) {

  public FenceCall {
    if (action.hasTarget() && target.isEmpty()) {
      throw new IllegalArgumentException(action + " by " + device.id() + " needs a target");
    }
  }
}
