package io.systole.protocol.operations;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;
import static java.util.function.Predicate.not;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Sets;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.RefusedOrder;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.Task;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;

/**
 * The DC's record of the operations that have begun, and of the claims that they leave. Every order
 * passes through the ledger.
 *
 * <ul>
 *   <li>An order waits here until its node is below its operation limit, or its plan is dropped.
 *   <li>An order with an effect is sent only when the CIB has its entry. So the entry outlasts the
 *       DC and the node.
 *   <li>Only a result, the executor's report or a fencing ends an entry. A deadline only causes a
 *       question to the executor.
 *   <li>A start, promotion or migration is refused if the claims show too many instances.
 * </ul>
 *
 * <p>Spec: LedgerNode.
 */
public final class Ledger implements Machine<LedgerState, LedgerEvent, LedgerEffect> {
  /** A closed ledger refuses every event but its opening. Spec: LedgerNode!WhenOpen. */
  @Override
  public Step<LedgerState, LedgerEffect> step(LedgerState state, LedgerEvent event) {
    if (!state.open() && !(event instanceof LedgerEvent.LedgerOpened)) {
      return Step.refuse(state, LedgerRefusal.CLOSED);
    }
    return switch (event) {
      case LedgerEvent.LedgerOpened opened -> opened(state, opened);
      case LedgerEvent.ClaimsInherited inherited -> inherited(state, inherited);
      case LedgerEvent.SurroundingsRead(ClaimCheckInputs around) ->
          Step.to(state.with(state.holdings().amid(around)));
      case LedgerEvent.ResourceSeen seen -> seen(state, seen);
      case LedgerEvent.FencingOrdered(NodeName node, boolean again) ->
          Step.to(state.with(state.holdings().fencingOrdered(node, again)));
      case LedgerEvent.FencingConfirmed(NodeName node) -> confirmed(state, node);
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

  /** Adopts the entries of earlier DCs, with new deadlines. Spec: LedgerNode!LedgerOpened. */
  private static Step<LedgerState, LedgerEffect> opened(
      LedgerState state, LedgerEvent.LedgerOpened opened) {
    if (state.open()) {
      return Step.refuse(state, LedgerRefusal.ALREADY_OPEN);
    }
    ImmutableSortedSet<TransitionKey> foreign =
        ImmutableSortedSet.copyOf(
            Sets.difference(keys(opened.reported()), keys(opened.recorded())));
    LedgerState next =
        state.opened(foreign).with(state.writes().having(opened.recorded(), Claims.NONE));
    for (LedgerEntry intent : Iterables.concat(opened.reported(), opened.recorded())) {
      next = next.with(intent);
    }
    return Step.to(next, Lists.transform(next.underWay(), LedgerEffect.StartDeadline::new));
  }

  private static Set<TransitionKey> keys(List<LedgerEntry> intents) {
    return intents.stream().map(LedgerEntry::key).collect(toImmutableSet());
  }

  /** Adopts the claims of earlier DCs. Spec: LedgerNode!ClaimsInherited. */
  private static Step<LedgerState, LedgerEffect> inherited(
      LedgerState state, LedgerEvent.ClaimsInherited inherited) {
    return Step.to(
        state
            .with(ClaimTracker.inherited(inherited))
            .with(new LedgerState.Refusals(ImmutableList.of(), inherited.refusals()))
            .with(state.writes().having(state.writes().last(), Claims.of(inherited.recorded()))));
  }

  /** Updates the claims from a resource's new history. Spec: LedgerNode!ResourceSeen. */
  private static Step<LedgerState, LedgerEffect> seen(
      LedgerState state, LedgerEvent.ResourceSeen seen) {
    // A result of an order from outside the ledger must not end a claim. Still accept such a result
    // if the resource has migrated away, since that only changes the claim's role to LEFT.
    ObservedRole sighting = seen.sighting();
    boolean hasLeft = sighting.role().equals(Optional.of(Claim.Role.LEFT));
    boolean answers =
        seen.key()
            .filter(key -> sighting.exact() && (hasLeft || !state.foreign().contains(key)))
            .flatMap(state::underWay)
            .map(LedgerEntry::call)
            .filter(
                call -> ClaimGuard.isDecisive(call) && call.resource().equals(sighting.resource()))
            .filter(call -> NodeName.same(call.node().value(), sighting.node().value()))
            .isPresent();
    Draft draft = new Draft(state);
    draft.hold(
        answers ? state.holdings().answered(sighting) : state.holdings().seen(sighting),
        sighting.resource());
    if (draft.state.holdings().isRefutedBy(sighting)) {
      draft.effects.add(new LedgerEffect.ReportOpenClaim());
    }
    return draft.step();
  }

  /** Ends the claims of a fenced node. Spec: LedgerNode!FencingConfirmed. */
  private static Step<LedgerState, LedgerEffect> confirmed(LedgerState state, NodeName node) {
    ClaimTracker next = state.holdings().fenced(node);
    boolean open =
        !next.claims().on(node).isEmpty()
            || next.claims().stream().anyMatch(claim -> becameLate(claim, state));
    return open
        ? Step.to(state.with(next), new LedgerEffect.ReportOpenClaim())
        : Step.to(state.with(next));
  }

  /**
   * Whether the claim has just become {@code LATE}: a migration ended while its target was absent
   * or being fenced. The resource may run there despite the fencing, so the DC must plan again.
   */
  private static boolean becameLate(Claim claim, LedgerState before) {
    return claim.arrival() == Claim.Arrival.LATE
        && !before
            .holdings()
            .claims()
            .get(claim.resource(), claim.node())
            .equals(Optional.of(claim));
  }

  /** Withdraws the orders that were not sent yet. Spec: LedgerNode!PlanDropped. */
  private static Step<LedgerState, LedgerEffect> planDropped(LedgerState state) {
    LedgerState next = state.with(WaitingOrders.NONE);
    for (TransitionKey key : state.writes().unsent()) {
      next = next.without(key);
    }
    return Step.to(next);
  }

  /**
   * Admits waiting orders, and writes the ledger to the CIB. Orders that arrive during a write wait
   * for the next write. Spec: LedgerNode!DispatchDue.
   */
  private static Step<LedgerState, LedgerEffect> dispatch(
      LedgerState state, LedgerEvent.DispatchDue due) {
    if (state.writes().underWay() || state.settledFor().filter(due.limits()::equals).isPresent()) {
      return Step.refuse(state, LedgerRefusal.NOTHING_NEW);
    }
    Draft draft = new Draft(state);
    ImmutableSet.Builder<TransitionKey> unsent = ImmutableSet.builder();
    List<RefusedOrder> refused = new ArrayList<>();
    for (WaitingOrders.Turn turn : admitted(state, due.limits(), refused)) {
      LedgerEntry intent = turn.request().intent().since(due.nowSeconds());
      draft.state = draft.state.with(draft.state.waiting().minus(turn)).with(intent);
      if (intent.call().hasEffect()) {
        unsent.add(intent.key());
      } else {
        draft.send(intent);
      }
    }
    draft.refuse(ImmutableList.copyOf(refused));
    draft.write(unsent.build());
    draft.state = draft.state.settled(due.limits());
    return draft.step();
  }

  private static List<WaitingOrders.Turn> admitted(
      LedgerState state, OrderAdmissionLimits limits, List<RefusedOrder> refused) {
    List<WaitingOrders.Turn> admitted = new ArrayList<>();
    if (state.waiting().isEmpty()) {
      return admitted;
    }
    OpenOperationCounter occupancy = new OpenOperationCounter(limits, state.entries().values());
    ClaimGuard guard = new ClaimGuard(state.holdings(), state.entries().values());
    PriorityQueue<WaitingOrders.Turn> heads = new PriorityQueue<>(state.waiting().heads());
    while (!heads.isEmpty()) {
      WaitingOrders.Turn turn = heads.remove();
      LedgerEntry order = turn.request().intent();
      if (!occupancy.hasPlaceFor(turn.request())) {
        continue;
      }
      state.waiting().behind(turn).ifPresent(heads::add);
      if (occupancy.isBusy(order.call()) || guard.overlaps(order) || guard.awaitsReport(order)) {
        continue;
      }
      Optional<RefusedOrder> objection = guard.objection(order);
      objection.filter(one -> !guard.excuses(one, order.call())).ifPresent(refused::add);
      if (objection.isEmpty()) {
        occupancy.take(order.call());
        guard.take(order);
        admitted.add(turn);
      }
    }
    return admitted;
  }

  /** Sends the orders whose entries are now in the CIB. Spec: LedgerNode!LedgerWritten. */
  private static Step<LedgerState, LedgerEffect> written(LedgerState state) {
    if (!state.writes().underWay()) {
      return Step.refuse(state, LedgerRefusal.NOT_WRITING);
    }
    Draft draft = new Draft(state.with(state.writes().confirmed()));
    for (TransitionKey key : state.writes().unsent()) {
      draft.send(requireNonNull(state.entries().get(key)));
    }
    return draft.step();
  }

  /** Ends the operation's entry, and updates the claims. Spec: LedgerNode!OperationEnded. */
  private static Step<LedgerState, LedgerEffect> ended(
      LedgerState state, LedgerEvent.OperationEnded ended) {
    Optional<LedgerEntry> intent = state.underWay(ended.key());
    if (intent.isEmpty()) {
      return Step.refuse(state, LedgerRefusal.NOT_UNDER_WAY);
    }
    Draft draft = new Draft(state);
    draft.end(intent.get(), ended.ending());
    return draft.step();
  }

  /**
   * Ends the entries of a fenced node. Its operations have died with it, with two exceptions. An
   * operation on a remote node might still run there, and a migration might have reached its
   * target.
   *
   * <p>Spec: LedgerNode!NodeFenced.
   */
  private static Step<LedgerState, LedgerEffect> fenced(LedgerState state, NodeName node) {
    Draft draft = new Draft(state);
    for (LedgerEntry intent : state.entries().values()) {
      LedgerEntry.Call call = intent.call();
      boolean harmless = call.node().equals(node) && !call.is(Task.MIGRATE_TO);
      if (!call.node().equals(node) && !call.performer().equals(node)) {
        continue;
      }
      if (state.writes().unsent().contains(intent.key())) {
        draft.end(intent, LedgerEntryOutcome.NEVER_BEGUN);
      } else if (intent.isOpen()) {
        draft.end(intent, harmless ? LedgerEntryOutcome.FAILED : LedgerEntryOutcome.UNKNOWN);
      } else if (harmless && intent.stage() == LedgerEntry.Stage.LOST) {
        draft.state = draft.state.with(intent.at(LedgerEntry.Stage.FAILED));
      }
    }
    return draft.step();
  }

  /** Removes the entry of an ended operation. Spec: LedgerNode!EntryReleased. */
  private static Step<LedgerState, LedgerEffect> released(LedgerState state, TransitionKey key) {
    LedgerEntry intent = state.entries().get(key);
    return intent == null || intent.isOpen()
        ? Step.refuse(state, LedgerRefusal.NOT_ENDED)
        : Step.to(state.without(key));
  }

  /** Asks the executor about an overdue operation. Spec: LedgerNode!DeadlinePassed. */
  private static Step<LedgerState, LedgerEffect> overdue(LedgerState state, TransitionKey key) {
    Optional<LedgerEntry> intent = state.underWay(key);
    if (intent.isEmpty()) {
      return Step.refuse(state, LedgerRefusal.NOT_UNDER_WAY);
    }
    return Step.to(
        state,
        new LedgerEffect.StartDeadline(intent.get()),
        new LedgerEffect.AskExecutor(intent.get().call().performer()));
  }

  private static final class Draft {
    private final List<LedgerEffect> effects = new ArrayList<>();
    private LedgerState state;

    Draft(LedgerState state) {
      this.state = state;
    }

    void send(LedgerEntry intent) {
      effects.add(new LedgerEffect.SendOrder(intent));
      effects.add(new LedgerEffect.StartDeadline(intent));
    }

    void refuse(ImmutableList<RefusedOrder> orders) {
      LedgerState.Refusals old = state.refusals();
      List<RefusedOrder> fresh = orders.stream().filter(not(old.orders()::contains)).toList();
      fresh.forEach(order -> effects.add(new LedgerEffect.ReportRefusal(order)));
      state = state.with(new LedgerState.Refusals(orders, old.count() + fresh.size()));
    }

    void write(ImmutableSet<TransitionKey> unsent) {
      LedgerState.Writes old = state.writes();
      ImmutableList<LedgerEntry> entries = state.recordable();
      Claims claims = state.holdings().claims();
      Claims.Difference difference = claims.since(old.claims());
      ClaimSection.Update update =
          new ClaimSection.Update(
              difference.changed(),
              difference.ended(),
              state.refusals().orders(),
              state.refusals().count());
      boolean same =
          entries.equals(old.last())
              && update.changed().isEmpty()
              && update.ended().isEmpty()
              && update.refused().equals(old.refused());
      if (!same || !unsent.isEmpty()) {
        state = state.with(new LedgerState.Writes(entries, claims, update.refused(), true, unsent));
        effects.add(new LedgerEffect.WriteLedger(entries, update));
      }
    }

    void hold(ClaimTracker next, String resource) {
      if (next.claims().ofId(resource).anyMatch(claim -> becameLate(claim, state))) {
        effects.add(new LedgerEffect.ReportOpenClaim());
      }
      state = state.with(next);
    }

    void end(LedgerEntry intent, LedgerEntryOutcome ending) {
      if (!state.writes().unsent().contains(intent.key())) {
        hold(state.holdings().after(intent, ending), intent.call().resource());
      }
      boolean stays =
          switch (ending) {
            case SUCCEEDED, FAILED -> intent.kept();
            case UNKNOWN -> intent.call().changesRole();
            case NEVER_BEGUN -> false;
          };
      LedgerEntry.Stage stage =
          switch (ending) {
            case SUCCEEDED -> LedgerEntry.Stage.DONE;
            case FAILED, NEVER_BEGUN -> LedgerEntry.Stage.FAILED;
            case UNKNOWN -> LedgerEntry.Stage.LOST;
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
