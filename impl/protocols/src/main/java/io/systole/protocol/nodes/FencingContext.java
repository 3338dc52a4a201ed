package io.systole.protocol.nodes;

import io.systole.kernel.Epoch;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * The facts from the controller's other state machines that a fencing request depends on.
 *
 * @param seen the greatest epoch that this controller knows
 * @param fencer whether this node's fencer answers
 */
public record FencingContext(
    Optional<View> view, Epoch seen, boolean fencer, FencingPolicy policy) {

  boolean mayFence() {
    return view.filter(View::quorate).isPresent() || policy.ignoresQuorum();
  }
}
