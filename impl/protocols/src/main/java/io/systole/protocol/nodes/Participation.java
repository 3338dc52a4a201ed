package io.systole.protocol.nodes;

import static io.systole.kernel.SortedCollections.with;
import static io.systole.kernel.SortedCollections.without;

import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import java.util.Optional;

/**
 * Decides when this node takes part in the cluster, and when its daemons end.
 *
 * <p>A controller stays in the engine's message groups only while the daemons of its node answer.
 * Without the daemons it could neither complete a join nor act as the DC, and all rounds would wait
 * for it. Once it has left the groups, all peers treat it as missing, even older versions.
 *
 * <p>To shut down cleanly, a node sets the attribute {@code shutdown}. The scheduler stops the
 * node's resources, and the DC orders the node to leave.
 *
 * <p>Spec: {@code ParticipationNode}. See docs/adr/0043.
 */
public final class Participation
    implements Machine<ParticipationState, ParticipationEvent, ParticipationEffect> {

  @Override
  public Step<ParticipationState, ParticipationEffect> step(
      ParticipationState state, ParticipationEvent event) {
    Draft<ParticipationState, ParticipationEffect> draft = new Draft<>(state);
    switch (event) {
      case ParticipationEvent.Connected(LocalDaemon daemon) -> connected(draft, daemon);
      case ParticipationEvent.Disconnected(LocalDaemon daemon) -> {
        draft.set(state.withConnected(without(state.daemons().connected(), daemon)));
        await(draft, daemon);
      }
      case ParticipationEvent.LimitPassed(LocalDaemon daemon) -> overdue(draft, daemon);
      case ParticipationEvent.ViewChanged _ -> draft.set(state.withInGroups(true));
      case ParticipationEvent.HistoryNeeded _ -> historyNeeded(draft);
      case ParticipationEvent.HistoryArrived arrived -> historyArrived(draft, arrived);
      case ParticipationEvent.LeaveRequested requested -> leaveRequested(draft, requested);
      case ParticipationEvent.ShutdownFound _ -> shutdownFound(draft);
      case ParticipationEvent.ShutdownMissed _ -> {
        // Until a fenced node has joined again, each round deletes its attributes.
        if (state.leavingSince().isPresent() && !state.left()) {
          draft.emit(new ParticipationEffect.AnnounceShutdown(state.leavingSince()));
        }
      }
      case ParticipationEvent.LeaveAllowed(String reason) ->
          end(draft, new ParticipationEffect.CompleteLeave(reason));
      case ParticipationEvent.EpochJoined joined -> epochJoined(draft, joined);
      case ParticipationEvent.ActivationOrdered(Epoch epoch) -> draft.set(state.engagedIn(epoch));
      case ParticipationEvent.SelfFenced fenced -> selfFenced(draft, fenced);
      case ParticipationEvent.SelfFencingFailed _ ->
          end(
              draft,
              new ParticipationEffect.StopAtOnce(
                  "quorum is lost, and no fence device could fence this node"));
    }
    return draft.step();
  }

  /** Notes that a daemon has connected. The executor is ready only once it sends its history. */
  private static void connected(
      Draft<ParticipationState, ParticipationEffect> draft, LocalDaemon daemon) {
    ParticipationState before = draft.state();
    draft.set(before.withConnected(with(before.daemons().connected(), daemon)));
    for (LocalDaemon other : LocalDaemon.values()) {
      if (!draft.state().has(other)) {
        await(draft, other);
      }
    }
    if (daemon == LocalDaemon.EXECUTOR) {
      askHistory(draft);
      return;
    }
    answered(draft, daemon);
    boolean wasNeeded = daemon == LocalDaemon.CIB || before.daemons().overdue().contains(daemon);
    if (wasNeeded && mayEnter(draft.state()) && before.has(LocalDaemon.EXECUTOR)) {
      askHistory(draft);
    }
    // Set the shutdown attribute again: a restarted attribute manager may have lost it.
    if (daemon == LocalDaemon.ATTRIBUTES && before.leavingSince().isPresent()) {
      draft.emit(new ParticipationEffect.AnnounceShutdown(before.leavingSince()));
    }
  }

  private static void overdue(
      Draft<ParticipationState, ParticipationEffect> draft, LocalDaemon daemon) {
    ParticipationState.Daemons daemons = draft.state().daemons();
    if (!daemons.awaited().contains(daemon)) {
      draft.refuse(ParticipationRefusal.TIMER_OVER);
      return;
    }
    draft.set(
        draft
            .state()
            .withLate(without(daemons.awaited(), daemon), with(daemons.overdue(), daemon)));
    draft.emit(new ParticipationEffect.ReportFaults());
    if (draft.state().inGroups()) {
      draft.set(draft.state().withInGroups(false));
      draft.emit(new ParticipationEffect.StandAside(draft.state().daemonFault().orElseThrow()));
    }
  }

  private static void historyNeeded(Draft<ParticipationState, ParticipationEffect> draft) {
    if (draft.state().has(LocalDaemon.EXECUTOR)) {
      askHistory(draft);
    } else {
      draft.refuse(ParticipationRefusal.NO_EXECUTOR);
    }
  }

  private static void historyArrived(
      Draft<ParticipationState, ParticipationEffect> draft,
      ParticipationEvent.HistoryArrived arrived) {
    draft.set(draft.state().withHolding(arrived.holding()));
    if (arrived.conflict().isPresent() && !arrived.holding()) {
      end(draft, new ParticipationEffect.EndMisconfigured(arrived.conflict().get()));
      return;
    }
    answered(draft, LocalDaemon.EXECUTOR);
    if (mayEnter(draft.state())) {
      draft.set(draft.state().withInGroups(true));
      draft.emit(new ParticipationEffect.EnterGroups(arrived.hadView()));
    }
    draft.emit(new ParticipationEffect.TakeHistory(arrived.history()));
  }

  private static void leaveRequested(
      Draft<ParticipationState, ParticipationEffect> draft,
      ParticipationEvent.LeaveRequested requested) {
    ParticipationState state = draft.state();
    boolean aside = !state.inGroups() && (state.has(LocalDaemon.CIB) || requested.hadView());
    if (requested.early() && !aside) {
      end(
          draft,
          new ParticipationEffect.CompleteLeave(
              "there is no cluster yet that could run anything here"));
    } else if (state.leavingSince().isPresent()) {
      draft.refuse(ParticipationRefusal.LEAVING);
    } else {
      draft.set(state.leaving(requested.nowSeconds()));
      draft.emit(new ParticipationEffect.StartEscalation());
      if (state.has(LocalDaemon.ATTRIBUTES)) {
        draft.emit(new ParticipationEffect.AnnounceShutdown(draft.state().leavingSince()));
      }
    }
  }

  /** Clears the shutdown attribute of an earlier run, or this node would be shut down again. */
  private static void shutdownFound(Draft<ParticipationState, ParticipationEffect> draft) {
    if (draft.state().leavingSince().isPresent()) {
      draft.refuse(ParticipationRefusal.LEAVING);
    } else {
      draft.emit(new ParticipationEffect.AnnounceShutdown(Optional.empty()));
    }
  }

  /**
   * Remembers the first epoch in which this node had quorum or an active resource. The node later
   * ignores reports that it was fenced before that epoch. Other epochs do not count: a fenced node
   * may reboot while cut off, and then numbers its epochs independently of the cluster.
   */
  private static void epochJoined(
      Draft<ParticipationState, ParticipationEffect> draft, ParticipationEvent.EpochJoined joined) {
    if (joined.quorate() || draft.state().holding()) {
      draft.set(draft.state().engagedIn(joined.epoch()));
    }
  }

  /**
   * Stops this node if it was fenced but still runs. A device may report a false success or cut off
   * only the storage, and an administrator may confirm a fencing by mistake. The report can also
   * arrive after the fencing has really rebooted this node. Such a late report is ignored.
   *
   * <p>Source: <i>Pacemaker Explained</i>, cluster options, {@code fencing-reaction}.
   */
  private static void selfFenced(
      Draft<ParticipationState, ParticipationEffect> draft, ParticipationEvent.SelfFenced fenced) {
    if (isOfThisRun(draft.state(), fenced)) {
      end(draft, new ParticipationEffect.StopAtOnce(fenced.reason()));
    } else {
      draft.refuse(ParticipationRefusal.STALE_FENCING);
    }
  }

  private static boolean isOfThisRun(
      ParticipationState state, ParticipationEvent.SelfFenced fenced) {
    if (fenced.boot() == ParticipationEvent.FencedBoot.OTHER) {
      return false;
    }
    // This controller has had neither quorum nor a resource in any epoch yet. Stop the node only if
    // a resource is active now, or if the fencing was requested in the current epoch.
    if (state.since() == 0) {
      return state.holding()
          || (fenced.joined().isPresent() && fenced.asOf().equals(fenced.joined()));
    }
    return fenced.boot() == ParticipationEvent.FencedBoot.PRESENT
        || fenced.asOf().map(epoch -> epoch.number() >= state.since()).orElse(true);
  }

  private static void end(
      Draft<ParticipationState, ParticipationEffect> draft, ParticipationEffect how) {
    draft.set(draft.state().withLeft(true));
    draft.emit(how);
  }

  private static boolean mayEnter(ParticipationState state) {
    return !state.inGroups() && state.daemons().overdue().isEmpty() && state.has(LocalDaemon.CIB);
  }

  private static void askHistory(Draft<ParticipationState, ParticipationEffect> draft) {
    await(draft, LocalDaemon.EXECUTOR);
    draft.emit(new ParticipationEffect.AskHistory());
  }

  private static void await(
      Draft<ParticipationState, ParticipationEffect> draft, LocalDaemon daemon) {
    ParticipationState.Daemons daemons = draft.state().daemons();
    if (!daemons.awaited().contains(daemon) && !daemons.overdue().contains(daemon)) {
      draft.set(draft.state().withLate(with(daemons.awaited(), daemon), daemons.overdue()));
      draft.emit(new ParticipationEffect.StartLimit(daemon));
    }
  }

  private static void answered(
      Draft<ParticipationState, ParticipationEffect> draft, LocalDaemon daemon) {
    ParticipationState.Daemons before = draft.state().daemons();
    draft.set(
        draft
            .state()
            .withLate(without(before.awaited(), daemon), without(before.overdue(), daemon)));
    if (before.awaited().contains(daemon)) {
      draft.emit(new ParticipationEffect.CancelLimit(daemon));
    } else if (before.overdue().contains(daemon)) {
      draft.emit(new ParticipationEffect.ReportFaults());
    }
  }
}
