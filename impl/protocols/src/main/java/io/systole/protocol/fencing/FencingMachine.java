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
 * The state machine of one node's fencer. Each request to fence a node starts a fencing round:
 *
 * <ol>
 *   <li>The client's fencer, the <i>originator</i>, asks all peers except the target which devices
 *       they have for the target.
 *   <li>Each peer replies with the devices that it could use.
 *   <li>The originator asks the peer with the best device to use that device. After a failure, the
 *       originator tries the next device.
 *   <li>The peer runs the device's agent, and reports the agent's result.
 *   <li>The originator decides whether the fencing has succeeded, and sends the decision to all
 *       fencers, which notify their clients. An administrator who requested the fencing learns of a
 *       success without waiting for this message.
 * </ol>
 *
 * <p>If a node is lost and the DC's own fencer has the best device, that fencer first tries the
 * device without steps 2 and 3 ({@link OwnAttempt}).
 *
 * <p>A fencing succeeds only if an agent has reported success after the request was made. Every
 * fencing round ends, each client is answered once, and a decision never changes. These guarantees
 * are specified in {@code Fencing}.
 *
 * <p>Outside the specification, an administrator can confirm that a target is off. The confirmation
 * counts like an agent's success, but only for operations that were requested earlier.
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
      case AgentFinished finished -> DeviceCallRunner.finished(state, finished);
      case DeviceAnswered answered -> DeviceQueryHandler.answered(state, answered);
      case DelayDrawn drawn -> DeviceCallRunner.delayDrawn(state, drawn.call(), drawn.delay());
      case ClockTold told -> Step.to(state.withNow(told.nowMillis()));
    };
  }

  /** Replaces this node's devices and levels. Spec: {@code Fencing!ConfigureDevices}. */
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
      case Execute execute -> DeviceCallRunner.ordered(state, sender, execute);
      case Executed executed -> FencingLevelRunner.executed(state, sender, executed);
      case Result result -> FencingHistoryHandler.concluded(state, sender, result);
      case History history -> FencingHistoryHandler.told(state, sender, history);
    };
  }

  private static Step<FencingState, FencingEffect> fire(FencingState state, FencingTimer timer) {
    return switch (timer) {
      case QueryTimer query -> FencingOriginator.queryTimedOut(state, query.operation());
      case ExecuteTimer execute -> FencingLevelRunner.timedOut(state, execute.call());
      case RoundTimer round -> FencingOriginator.roundTimedOut(state, round.operation());
      case DelayTimer delay -> DeviceCallRunner.delayOver(state, delay.call());
    };
  }
}
