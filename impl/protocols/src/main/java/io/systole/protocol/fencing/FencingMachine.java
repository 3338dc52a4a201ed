package io.systole.protocol.fencing;

import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.protocol.fencing.FencingEvent.AgentFinished;
import io.systole.protocol.fencing.FencingEvent.ClockTold;
import io.systole.protocol.fencing.FencingEvent.DelayDrawn;
import io.systole.protocol.fencing.FencingEvent.DeviceAnswered;
import io.systole.protocol.fencing.FencingEvent.DevicesConfigured;
import io.systole.protocol.fencing.FencingEvent.EpochSeen;
import io.systole.protocol.fencing.FencingEvent.FenceRequested;
import io.systole.protocol.fencing.FencingEvent.MessageDelivered;
import io.systole.protocol.fencing.FencingEvent.TimerFired;
import io.systole.protocol.fencing.FencingEvent.ViewChanged;
import io.systole.protocol.fencing.FencingMessage.Execute;
import io.systole.protocol.fencing.FencingMessage.Executed;
import io.systole.protocol.fencing.FencingMessage.History;
import io.systole.protocol.fencing.FencingMessage.Query;
import io.systole.protocol.fencing.FencingMessage.QueryReply;
import io.systole.protocol.fencing.FencingMessage.Result;
import io.systole.protocol.fencing.FencingTimer.DelayTimer;
import io.systole.protocol.fencing.FencingTimer.ExecuteTimer;
import io.systole.protocol.fencing.FencingTimer.QueryTimer;
import io.systole.protocol.fencing.FencingTimer.RoundTimer;

/**
 * One fencer. A round goes like this:
 *
 * <ol>
 *   <li>A client asks; its fencer, the originator, asks all peers but the target who can do it.
 *   <li>Each replies with the devices that it could use.
 *   <li>The originator orders the best peer to use its best device, and after a failure the next.
 *   <li>The peer runs the agent and reports the result.
 *   <li>The originator decides and sends the result to all; each fencer notifies its own clients.
 *       An administrator is notified of a success before that.
 * </ol>
 *
 * <p>If a node is lost and the coordinator's own fencer has the best device, that is tried first,
 * without steps 2 and 3 ({@link OwnAttempt}).
 *
 * <p>Promised (spec: {@code Fencing}): a success means that an agent reported it after the request
 * was made; every round ends; each client is answered once; a decision never changes.
 *
 * <p>The specification has no confirmation by an administrator. That takes the place of the agent's
 * success, for the operations alone that were asked for before it.
 */
public final class FencingMachine implements Machine<FencingState, FencingEvent, FencingEffect> {

  @Override
  public Step<FencingState, FencingEffect> step(FencingState state, FencingEvent event) {
    return switch (event) {
      case DevicesConfigured configured -> configure(state, configured);
      case ViewChanged changed -> FencingHistoryHandler.viewChanged(state, changed.view());
      case EpochSeen seen ->
          state.isStale(seen.epoch())
              ? Step.refuse(state, FencingRefusal.STALE_EPOCH)
              : Step.to(state.withEpoch(seen.epoch()));
      case FenceRequested requested -> FencingOriginator.requested(state, requested.request());
      case MessageDelivered delivered ->
          state.isMember(delivered.sender())
              ? deliver(state, delivered.sender(), delivered.message())
              : Step.refuse(state, FencingRefusal.NOT_A_MEMBER);
      case TimerFired fired -> fire(state, fired.timer());
      case AgentFinished finished -> FencingExecutor.finished(state, finished);
      case DeviceAnswered answered -> DeviceQueryHandler.answered(state, answered);
      case DelayDrawn drawn -> FencingExecutor.delayDrawn(state, drawn.call(), drawn.delay());
      case ClockTold told -> Step.to(state.withNow(told.nowMillis()));
    };
  }

  /** Spec: {@code Fencing!ConfigureDevices}. */
  private static Step<FencingState, FencingEffect> configure(
      FencingState state, DevicesConfigured configured) {
    if (state.isStale(configured.epoch())) {
      return Step.refuse(state, FencingRefusal.STALE_EPOCH);
    }
    if (configured.configuration().devices().size() > FencingConfiguration.MAX_DEVICES) {
      return Step.refuse(state, FencingRefusal.TOO_MANY_DEVICES);
    }
    return Step.to(state.withEpoch(configured.epoch()).with(configured.configuration()));
  }

  private static Step<FencingState, FencingEffect> deliver(
      FencingState state, NodeName sender, FencingMessage message) {
    return switch (message) {
      case Query query -> DeviceQueryHandler.asked(state, sender, query);
      case QueryReply reply -> FencingOriginator.replied(state, sender, reply);
      case Execute execute -> FencingExecutor.ordered(state, sender, execute);
      case Executed executed -> DeviceSequencer.executed(state, sender, executed);
      case Result result -> FencingHistoryHandler.concluded(state, sender, result);
      case History history -> FencingHistoryHandler.told(state, sender, history);
    };
  }

  private static Step<FencingState, FencingEffect> fire(FencingState state, FencingTimer timer) {
    return switch (timer) {
      case QueryTimer query -> FencingOriginator.queryTimedOut(state, query.operation());
      case ExecuteTimer execute -> DeviceSequencer.timedOut(state, execute.call());
      case RoundTimer round -> FencingOriginator.roundTimedOut(state, round.operation());
      case DelayTimer delay -> FencingExecutor.delayOver(state, delay.call());
    };
  }
}
