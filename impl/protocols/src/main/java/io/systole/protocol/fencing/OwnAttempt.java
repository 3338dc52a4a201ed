package io.systole.protocol.fencing;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import java.util.Optional;

/**
 * The first device call of a fencing, made at once because the requesting fencer itself has the
 * best device. No message precedes the call, so a slow or stuck peer cannot delay the fencing. The
 * peers are asked for their devices only if the call fails.
 *
 * @param trouble why the call failed; empty while it runs
 */
public record OwnAttempt(Attempt attempt, String trouble) {

  /** The local device to try before asking any peer. Spec: {@code FencingNode!OwnChoice}. */
  static Optional<FenceDevice> choice(FencingState state, FenceRequest request) {
    return mayBeginAlone(state, request) ? best(state, request.aim()) : Optional.empty();
  }

  /**
   * Whether this fencer may use its own device without querying the peers. The query reveals
   * whether this node is cut off, or a peer has the same request. An early fencing needs no such
   * check, because its DC has just won an election among the peers. An unfencing, or a target with
   * fencing levels, may need the peers' devices.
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

  /**
   * The device with the highest priority for the target. Empty if there is a tie, if the device is
   * not started on this node, or if its agent must first be asked about the target.
   */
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
