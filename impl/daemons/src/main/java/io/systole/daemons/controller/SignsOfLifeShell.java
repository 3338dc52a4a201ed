package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.signs.Signs;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.function.Consumer;

/** The shell of {@link Signs}, which finds silent controllers. Use it only on the event loop. */
final class SignsOfLifeShell {

  static final Duration INTERVAL = Duration.ofSeconds(10);

  private static final Element SIGN = Element.of(ViewConfirmations.ECHO, "id", "alive");
  private static final int LEAST_PATIENCE = 5;

  private final Signs machine;
  private final Consumer<Element> multicast;
  private final Consumer<NodeName> silent;
  private Signs.State state = Signs.State.INITIAL;

  /**
   * Sets how long a peer may be silent: longer than {@code pingTimeout}. That gives the peer's
   * supervisor time to restart a hanging controller before this node reports the silence.
   */
  SignsOfLifeShell(
      NodeName self, Duration pingTimeout, Consumer<Element> multicast, Consumer<NodeName> silent) {
    this.machine =
        new Signs(
            self,
            Math.clamp(pingTimeout.dividedBy(INTERVAL) + 2, LEAST_PATIENCE, Integer.MAX_VALUE));
    this.multicast = multicast;
    this.silent = silent;
  }

  void intervalPassed() {
    step(new Signs.IntervalPassed());
  }

  void membersChanged(ImmutableSortedSet<NodeName> members) {
    step(new Signs.MembersChanged(members));
  }

  /** Notes that the sender is alive. Call it for every message, not only for signs of life. */
  void delivered(NodeName sender, Element message) {
    step(
        new Signs.MessageDelivered(
            sender, message.is(SIGN.name()) && message.id().equals(SIGN.id())));
  }

  private void step(Signs.Event event) {
    Step<Signs.State, Signs.Effect> step = machine.step(state, event);
    state = step.state();
    for (Signs.Effect effect : step.effects()) {
      switch (effect) {
        case Signs.SendSign _ -> multicast.accept(SIGN);
        case Signs.ReportSilence(NodeName member) -> silent.accept(member);
      }
    }
  }
}
