package io.systole.protocol.watchdog;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.watchdog.WatchdogEffect.AnswerLease;
import io.systole.protocol.watchdog.WatchdogEffect.EndWait;
import io.systole.protocol.watchdog.WatchdogEffect.Lease;
import io.systole.protocol.watchdog.WatchdogEffect.Multicast;
import io.systole.protocol.watchdog.WatchdogEffect.StartTimer;
import io.systole.protocol.watchdog.WatchdogMessage.Alive;
import io.systole.protocol.watchdog.WatchdogMessage.Reset;
import io.systole.protocol.watchdog.WatchdogMessage.Waited;
import io.systole.protocol.watchdog.WatchdogState.Wait;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * A fencer's part in watchdog fencing. Spec: {@code WatchdogNode}.
 *
 * <p>The supervisor feeds the watchdog only while it has a <i>lease</i> from the fencer. Before
 * each lease, the fencer sends {@code Alive} to all nodes. The message must come back in a view
 * with quorum. So the peers see every lease, and a hanging engine or fencer grants none. A fencer
 * that is the target of a {@link Reset} message acknowledges it, and grants no more leases.
 *
 * <p>To fence another node, the fencer sends {@code Reset} and starts a timer. The timer restarts
 * whenever the target may have fed its watchdog: on each {@code Alive}, and if the target leaves
 * the view without acknowledging. The fencing succeeds if the timer ends while this node has quorum
 * and the target is not a member. It also succeeds if the target returns with another boot id.
 */
public final class WatchdogMachine
    implements Machine<WatchdogState, WatchdogEvent, WatchdogEffect> {

  @Override
  public Step<WatchdogState, WatchdogEffect> step(WatchdogState state, WatchdogEvent event) {
    return switch (event) {
      case WatchdogEvent.ViewChanged(View view) -> viewChanged(state, view);
      case WatchdogEvent.MessageDelivered(NodeName sender, WatchdogMessage message) ->
          delivered(state, sender, message);
      case WatchdogEvent.LeaseAsked(long number) ->
          state.isQuorate() && !state.revoked()
              ? Step.to(state, new Multicast(new Alive(number, state.boot())))
              : answer(state, number);
      case WatchdogEvent.OrderSeen(NodeName executor) ->
          Step.to(state.withOrder(Optional.of(executor)));
      case WatchdogEvent.SelfFenced() -> Step.to(state.revoke());
      case WatchdogEvent.WaitOrdered ordered -> {
        Wait wait = new Wait(ordered.number(), ordered.target(), ordered.length(), 0, false, false);
        yield state.isQuorate() ? begin(state, wait) : withoutQuorum(state, wait);
      }
      case WatchdogEvent.TimerFired(long number) -> of(state, number, WatchdogMachine::passed);
      case WatchdogEvent.LimitReached(long number) -> of(state, number, WatchdogMachine::tooLate);
    };
  }

  private static Step<WatchdogState, WatchdogEffect> viewChanged(WatchdogState before, View view) {
    if (!view.quorate()) {
      // Forget the peers' boot ids, since a changed id would later count as a successful fencing.
      // While this node is cut off, a peer can reboot and then start resources again.
      return each(
          before.in(view).withBoots(ImmutableSortedMap.of()), WatchdogMachine::withoutQuorum);
    }
    return each(
        before.in(view),
        (state, wait) -> {
          boolean member = state.isMember(wait.target());
          // Restart the timer if the target may have just fed its watchdog. That is possible if the
          // target joins, since it then has quorum. It is also possible if the target leaves before
          // it has promised to stop feeding.
          boolean anew =
              member != before.isMember(wait.target()) && (member || !wait.acknowledged());
          return anew ? begin(state, wait) : repeat(state, wait);
        });
  }

  private static Step<WatchdogState, WatchdogEffect> delivered(
      WatchdogState state, NodeName sender, WatchdogMessage message) {
    boolean own = sender.equals(state.self());
    return switch (message) {
      case Alive(long number, String boot) ->
          own ? answer(obeyOldPeer(state), number) : peerIsAlive(state, sender, boot);
      case Reset(NodeName target, String boot) ->
          target.equals(state.self()) && !differ(boot, state.boot())
              ? Step.to(state.revoke(), new WatchdogEffect.StoreReset())
              : Step.to(state);
      case WatchdogMessage.Acknowledged() ->
          each(
              state,
              (s, wait) -> Step.to(wait.target().equals(sender) ? s.with(wait.acknowledge()) : s));
      case Waited(long number, long round) ->
          own ? of(state, number, (s, wait) -> waited(s, wait, round)) : Step.to(state);
    };
  }

  private static Step<WatchdogState, WatchdogEffect> answer(WatchdogState state, long number) {
    Lease unlessRevoked = state.isQuorate() ? Lease.GRANTED : Lease.WITHHELD;
    return Step.to(state, new AnswerLease(number, state.revoked() ? Lease.REVOKED : unlessRevoked));
  }

  /**
   * Stops granting leases if a peer with an older release is fencing this node. Such a peer never
   * asks this node to stop feeding, and is missing from the process group {@code watchdog}. Call
   * this only after this node's own message has come back through that group. Before that, a peer
   * that has just joined could be missing from the member list too.
   */
  private static WatchdogState obeyOldPeer(WatchdogState state) {
    boolean old = state.orderedBy().filter(peer -> !state.isMember(peer)).isPresent();
    return (old ? state.revoke() : state).withOrder(Optional.empty());
  }

  private static Step<WatchdogState, WatchdogEffect> peerIsAlive(
      WatchdogState before, NodeName peer, String boot) {
    if (!before.isQuorate()) {
      return Step.to(before);
    }
    boolean rebooted = differ(before.boots().getOrDefault(peer, ""), boot);
    return each(
        before.withBoots(SortedCollections.with(before.boots(), peer, boot)),
        (state, wait) -> {
          if (!wait.target().equals(peer)) {
            return Step.to(state);
          }
          return rebooted ? end(state, wait, Optional.empty()) : begin(state, wait);
        });
  }

  /** Whether two boot ids are known to differ. An empty id proves nothing. */
  private static boolean differ(String boot, String other) {
    return !boot.isEmpty() && !other.isEmpty() && !boot.equals(other);
  }

  /** Starts or restarts the wait for a target's reset. Spec: {@code WatchdogNode!Begin}. */
  private static Step<WatchdogState, WatchdogEffect> begin(WatchdogState state, Wait before) {
    Wait wait = before.anew();
    return Step.to(
        state.with(wait),
        ImmutableList.<WatchdogEffect>builder()
            .add(new StartTimer(wait.number(), wait.length()))
            .addAll(repeat(state, wait).effects())
            .build());
  }

  /**
   * Sends the current message of a watchdog fencing. At first, {@code Reset} asks the target to
   * stop feeding its watchdog. Later, {@code Waited} announces that the time for the reset is over.
   * Each new view repeats the message, since a view change can lose messages.
   */
  private static Step<WatchdogState, WatchdogEffect> repeat(WatchdogState state, Wait wait) {
    if (wait.passed()) {
      return Step.to(state, new Multicast(new Waited(wait.number(), wait.round())));
    }
    String boot = state.boots().get(wait.target());
    return boot == null
        ? Step.to(state)
        : Step.to(state, new Multicast(new Reset(wait.target(), boot)));
  }

  /**
   * Announces to the group that the time for the target's reset has passed. The fencing can succeed
   * only when the engine delivers that message, since this node's view may be outdated.
   */
  private static Step<WatchdogState, WatchdogEffect> passed(WatchdogState state, Wait before) {
    Wait wait = before.pass();
    return repeat(state.with(wait), wait);
  }

  private static Step<WatchdogState, WatchdogEffect> waited(
      WatchdogState state, Wait wait, long round) {
    return round == wait.round() && !state.isMember(wait.target())
        ? end(state, wait, Optional.empty())
        : Step.to(state);
  }

  private static Step<WatchdogState, WatchdogEffect> tooLate(WatchdogState state, Wait wait) {
    String failure =
        state.isMember(wait.target())
            ? wait.target() + " is still a member, so its watchdog has not reset it; test it"
            : "the wait for the watchdog of " + wait.target() + " could not be completed in time";
    return end(state, wait, Optional.of(failure));
  }

  private static Step<WatchdogState, WatchdogEffect> withoutQuorum(WatchdogState state, Wait wait) {
    String failure =
        state.self() + " has no quorum, so " + wait.target() + " may still feed its watchdog";
    return end(state, wait, Optional.of(failure));
  }

  private static Step<WatchdogState, WatchdogEffect> end(
      WatchdogState state, Wait wait, Optional<String> failure) {
    return Step.to(state.without(wait), new EndWait(wait.number(), failure));
  }

  private static Step<WatchdogState, WatchdogEffect> of(
      WatchdogState state,
      long number,
      BiFunction<WatchdogState, Wait, Step<WatchdogState, WatchdogEffect>> change) {
    Wait wait = state.waits().get(number);
    return wait == null ? Step.to(state) : change.apply(state, wait);
  }

  private static Step<WatchdogState, WatchdogEffect> each(
      WatchdogState before,
      BiFunction<WatchdogState, Wait, Step<WatchdogState, WatchdogEffect>> change) {
    WatchdogState state = before;
    ImmutableList.Builder<WatchdogEffect> effects = ImmutableList.builder();
    for (Wait wait : before.waits().values()) {
      Step<WatchdogState, WatchdogEffect> step = change.apply(state, wait);
      state = step.state();
      effects.addAll(step.effects());
    }
    return Step.to(state, effects.build());
  }
}
