package io.systole.protocol.operations;

import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.pcollections.TreePMap;

/**
 * The DC's record of the operations that have begun. Every order passes it.
 *
 * <ul>
 *   <li>An order waits here until its node has a free place. A new plan withdraws it.
 *   <li>An order with an effect is sent only when the CIB has its entry. So the entry outlasts the
 *       DC and the node.
 *   <li>Only a result, the executor's report or a fencing ends an entry. A deadline only causes a
 *       question to the executor.
 * </ul>
 *
 * <p>Spec: LedgerNode.
 */
public final class Ledger implements Machine<LedgerState, LedgerEvent, LedgerEffect> {
  /** Spec: LedgerNode!WhenOpen. */
  @Override
  public Step<LedgerState, LedgerEffect> step(LedgerState state, LedgerEvent event) {
    if (!state.open() && !(event instanceof LedgerEvent.LedgerOpened)) {
      return Step.refuse(state, LedgerRefusal.CLOSED);
    }
    return switch (event) {
      case LedgerEvent.LedgerOpened opened -> opened(state, opened);
      case LedgerEvent.OrderRequested(OrderRequest request) ->
          Step.to(state.with(state.waiting().plus(request)));
      case LedgerEvent.PlanDropped _ -> planDropped(state);
      case LedgerEvent.DispatchDue due -> dispatch(state, due);
      case LedgerEvent.LedgerWritten _ -> written(state);
      case LedgerEvent.OperationEnded ended -> ended(state, ended);
      case LedgerEvent.NodeFenced(NodeName node) -> fenced(state, node);
      case LedgerEvent.EntryReleased(TransitionKey key) -> released(state, key);
      case LedgerEvent.DeadlinePassed(TransitionKey key) -> overdue(state, key);
      case LedgerEvent.LedgerClosed _ ->
          Step.to(
              LedgerState.CLOSED,
              Lists.transform(state.underWay(), one -> new LedgerEffect.CancelDeadline(one.key())));
    };
  }

  /** Spec: LedgerNode!LedgerOpened. */
  private static Step<LedgerState, LedgerEffect> opened(
      LedgerState state, LedgerEvent.LedgerOpened opened) {
    if (state.open()) {
      return Step.refuse(state, LedgerRefusal.ALREADY_OPEN);
    }
    LedgerState next =
        new LedgerState(
            true,
            TreePMap.empty(),
            WaitingOrders.NONE,
            LedgerState.Writes.done(opened.recorded()),
            Optional.empty());
    for (Intent intent : Iterables.concat(opened.reported(), opened.recorded())) {
      next = next.with(intent);
    }
    return Step.to(next, Lists.transform(next.underWay(), LedgerEffect.StartDeadline::new));
  }

  /** Spec: LedgerNode!PlanDropped. */
  private static Step<LedgerState, LedgerEffect> planDropped(LedgerState state) {
    LedgerState next = state.with(WaitingOrders.NONE);
    for (TransitionKey key : state.writes().unsent()) {
      next = next.without(key);
    }
    return Step.to(next);
  }

  /**
   * One write is under way at a time. The orders that come meanwhile share the next one.
   *
   * <p>Spec: LedgerNode!DispatchDue.
   */
  private static Step<LedgerState, LedgerEffect> dispatch(
      LedgerState state, LedgerEvent.DispatchDue due) {
    if (state.writes().underWay() || state.settledFor().filter(due.limits()::equals).isPresent()) {
      return Step.refuse(state, LedgerRefusal.NOTHING_NEW);
    }
    Draft draft = new Draft(state);
    ImmutableSet.Builder<TransitionKey> unsent = ImmutableSet.builder();
    for (WaitingOrders.Turn turn : admitted(state, due.limits())) {
      Intent intent = turn.request().intent().since(due.nowSeconds());
      draft.state = draft.state.with(draft.state.waiting().minus(turn)).with(intent);
      if (intent.call().hasEffect()) {
        unsent.add(intent.key());
      } else {
        draft.send(intent);
      }
    }
    ImmutableList<Intent> entries = draft.state.recordable();
    ImmutableSet<TransitionKey> held = unsent.build();
    if (!held.isEmpty() || !entries.equals(state.writes().last())) {
      draft.state = draft.state.with(new LedgerState.Writes(entries, true, held));
      draft.effects.add(new LedgerEffect.WriteLedger(entries));
    }
    draft.state = draft.state.settled(due.limits());
    return draft.step();
  }

  /** The waiting orders that have a place, by turn. */
  private static List<WaitingOrders.Turn> admitted(LedgerState state, ActionLimits limits) {
    List<WaitingOrders.Turn> admitted = new ArrayList<>();
    if (state.waiting().isEmpty()) {
      return admitted;
    }
    Occupancy occupancy = new Occupancy(limits, state.entries().values());
    PriorityQueue<WaitingOrders.Turn> heads = new PriorityQueue<>(state.waiting().heads());
    while (!heads.isEmpty()) {
      WaitingOrders.Turn turn = heads.remove();
      if (occupancy.hasPlaceFor(turn.request())) {
        state.waiting().behind(turn).ifPresent(heads::add);
        if (!occupancy.isBusy(turn.call())) {
          occupancy.take(turn.call());
          admitted.add(turn);
        }
      }
    }
    return admitted;
  }

  /** Spec: LedgerNode!LedgerWritten. */
  private static Step<LedgerState, LedgerEffect> written(LedgerState state) {
    if (!state.writes().underWay()) {
      return Step.refuse(state, LedgerRefusal.NOT_WRITING);
    }
    Draft draft = new Draft(state.with(LedgerState.Writes.done(state.writes().last())));
    for (TransitionKey key : state.writes().unsent()) {
      draft.send(requireNonNull(state.entries().get(key)));
    }
    return draft.step();
  }

  /** Spec: LedgerNode!OperationEnded. */
  private static Step<LedgerState, LedgerEffect> ended(
      LedgerState state, LedgerEvent.OperationEnded ended) {
    Optional<Intent> intent = state.underWay(ended.key());
    if (intent.isEmpty()) {
      return Step.refuse(state, LedgerRefusal.NOT_UNDER_WAY);
    }
    Draft draft = new Draft(state);
    draft.end(intent.get(), ended.ending());
    return draft.step();
  }

  /**
   * An operation that the node has run for a remote node may go on there, and a migration may have
   * reached its target. Each other operation has ended with the node.
   *
   * <p>Spec: LedgerNode!NodeFenced.
   */
  private static Step<LedgerState, LedgerEffect> fenced(LedgerState state, NodeName node) {
    Draft draft = new Draft(state);
    for (Intent intent : state.entries().values()) {
      Intent.Call call = intent.call();
      boolean harmless = call.node().equals(node) && !call.is("migrate_to");
      if (!call.node().equals(node) && !call.performer().equals(node)) {
        continue;
      }
      if (state.writes().unsent().contains(intent.key())) {
        draft.end(intent, Ending.NEVER_BEGUN);
      } else if (intent.isOpen()) {
        draft.end(intent, harmless ? Ending.FAILED : Ending.UNKNOWN);
      } else if (harmless && intent.stage() == Intent.Stage.LOST) {
        draft.state = draft.state.with(intent.at(Intent.Stage.FAILED));
      }
    }
    return draft.step();
  }

  /** Spec: LedgerNode!EntryReleased. */
  private static Step<LedgerState, LedgerEffect> released(LedgerState state, TransitionKey key) {
    Intent intent = state.entries().get(key);
    return intent == null || intent.isOpen()
        ? Step.refuse(state, LedgerRefusal.NOT_ENDED)
        : Step.to(state.without(key));
  }

  /** Spec: LedgerNode!DeadlinePassed. */
  private static Step<LedgerState, LedgerEffect> overdue(LedgerState state, TransitionKey key) {
    Optional<Intent> intent = state.underWay(key);
    if (intent.isEmpty()) {
      return Step.refuse(state, LedgerRefusal.NOT_UNDER_WAY);
    }
    return Step.to(
        state,
        new LedgerEffect.StartDeadline(intent.get()),
        new LedgerEffect.AskExecutor(intent.get().call().performer()));
  }

  /** A step that changes several entries. */
  private static final class Draft {
    private final List<LedgerEffect> effects = new ArrayList<>();
    private LedgerState state;

    Draft(LedgerState state) {
      this.state = state;
    }

    void send(Intent intent) {
      effects.add(new LedgerEffect.SendOrder(intent));
      effects.add(new LedgerEffect.StartDeadline(intent));
    }

    void end(Intent intent, Ending ending) {
      boolean stays =
          switch (ending) {
            case SUCCEEDED, FAILED -> intent.kept();
            case UNKNOWN -> intent.call().changesRole();
            case NEVER_BEGUN -> false;
          };
      Intent.Stage stage =
          switch (ending) {
            case SUCCEEDED -> Intent.Stage.DONE;
            case FAILED, NEVER_BEGUN -> Intent.Stage.FAILED;
            case UNKNOWN -> Intent.Stage.LOST;
          };
      state = stays ? state.with(intent.at(stage)) : state.without(intent.key());
      effects.add(new LedgerEffect.CancelDeadline(intent.key()));
      effects.add(new LedgerEffect.ReportEnd(intent, ending));
    }

    Step<LedgerState, LedgerEffect> step() {
      return Step.to(state, effects);
    }
  }
}
