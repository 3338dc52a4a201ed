package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The first device call of a round, made at once because the originator itself has the best device.
 * No message precedes the call, so a slow or stuck peer does not delay it. The peers are asked if
 * the call fails.
 *
 * @param trouble why the call failed; empty while it runs
 */
public record OwnAttempt(Attempt attempt, String trouble) {

  /**
   * The device with which a new round begins at once, if there is one. Spec: {@code
   * FencingNode!OwnChoice}.
   */
  static Optional<FenceDevice> choice(FencingState state, FenceRequest request) {
    return mayBeginAlone(state, request) ? best(state, request.aim()) : Optional.empty();
  }

  /**
   * Only the DC's early request for a lost node may skip the query. Any other request may come from
   * a node that is cut off and does not know it yet, or may duplicate another node's request; the
   * query reveals both. Levels and {@code on} may need devices of other nodes.
   */
  private static boolean mayBeginAlone(FencingState state, FenceRequest request) {
    NodeName target = request.aim().target();
    return request.isEarly()
        && request.aim().action() != FencingAction.ON
        && !state.isMember(target)
        && target.lookUp(state.configuration().topology()).isEmpty()
        && state.history().pending(other -> other.aim().target().equals(target)).isEmpty()
        && state.calls().size() < FencingState.MAX_CALLS;
  }

  /** The device that alone has the highest priority, if it runs here and lists the target. */
  private static Optional<FenceDevice> best(FencingState state, Aim aim) {
    ImmutableList<FenceDevice> rivals =
        state.configuration().devices().values().stream()
            .filter(device -> device.can(aim.action()))
            .filter(device -> device.hosts().mustAsk() || device.hosts().include(aim.target()))
            .collect(ImmutableList.toImmutableList());
    int highest = rivals.stream().mapToInt(FenceDevice::priority).max().orElse(0);
    return Optional.of(rivals.stream().filter(device -> device.priority() == highest).toList())
        .filter(best -> best.size() == 1)
        .map(best -> best.getFirst())
        .filter(device -> device.verified() && !device.hosts().mustAsk());
  }
}
