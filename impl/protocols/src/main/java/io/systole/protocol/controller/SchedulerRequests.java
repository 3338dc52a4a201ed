package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.Cib;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.history.LedgerSection;
import io.systole.protocol.controller.DcState.Stage;
import io.systole.protocol.operations.ActionLimits;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.protocol.transition.TransitionOutcome;
import io.systole.protocol.transition.TransitionRun;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/**
 * When the DC asks the scheduler, and what it does with the answer. Each event ends the running
 * plan at once. The operations that have begun are in the ledger, and the next plan takes them
 * over.
 */
final class SchedulerRequests {
  private SchedulerRequests() {}

  /** The cluster is not as the last plan assumes. */
  static void want(StepContext step, String reason) {
    raise(step, PlanDemand.Level.REFUTED, reason);
  }

  /** The configuration or an attribute has changed. */
  static void changed(StepContext step, String reason) {
    // A plan must not overtake an attribute that it has to see.
    step.changeDc(dc ->
        dc.with(dc.demand().withChanges(dc.owed().isEmpty() ? dc.demand().changes() + 1 : 0)));
    raise(step, PlanDemand.Level.OUTDATED, reason);
  }

  /** A new plan is needed when the running one has done its own actions. */
  static void wantAfterwards(StepContext step, String reason) {
    raise(step, PlanDemand.Level.INCOMPLETE, reason);
  }

  private static void raise(StepContext step, PlanDemand.Level level, String reason) {
    step.changeDc(dc -> dc.with(dc.demand().raised(level, reason)));
    if (isRunning(step) && step.state().dc().orElseThrow().demand().endsPlan()) {
      drop(step);
    }
  }

  static boolean isRunning(StepContext step) {
    return step.state().dc().filter(dc -> dc.stage() == Stage.RUNNING).isPresent();
  }

  private static void drop(StepContext step) {
    step.changeDc(dc -> dc.at(Stage.IDLE));
    step.stepTransition(new TransitionEvent.TransitionDropped());
    step.stepLedger(new LedgerEvent.PlanDropped());
  }

  /** An action can't end in this plan. The caller sees to it that another plan follows. */
  static void stall(StepContext step, GraphAction action) {
    step.changeDc(dc -> dc.with(dc.links().stalling(action.id())));
  }

  /** The running plan has sent the orders that it could send. */
  static void progressed(StepContext step) {
    step.changeDc(dc -> dc.with(dc.demand().withChanges(0)));
  }

  /** Ends a plan that has had its turn. A starved DC asks before it writes further attributes. */
  static void settle(StepContext step) {
    if (isRunning(step)) {
      if (!step.ledger().writes().underWay()) {
        progressed(step);
      }
      if (isOver(step.state().dc().orElseThrow(), step.state().transition().run().orElseThrow())) {
        drop(step);
        LedgerEffectHandler.dispatch(step);
      }
    }
    if (step.state().dc().filter(dc -> dc.demand().isStarved()).isPresent()) {
      askIfWanted(step);
    }
  }

  private static boolean isOver(DcState dc, TransitionRun run) {
    IntPredicate awaits =
        id -> run.graph().action(id).orElseThrow().operation().equals(LedgerMarks.AWAIT);
    return dc.demand().endsPlan()
        || Iterables.all(
            run.started(),
            id -> dc.links().stalled().contains(id) || (dc.demand().exists() && awaits.test(id)));
  }

  /**
   * Asks, if there is a reason, no plan runs, and all that the DC wrote can be seen in its own CIB:
   * else it would decide on a picture that it knows to be old.
   */
  static void askIfWanted(StepContext step) {
    Optional<DcState> dc = step.state().dc().filter(known -> known.demand().exists());
    if (dc.isEmpty() || !canAsk(step.state(), dc.get()) || isDelayed(step, dc.get().demand())) {
      return;
    }
    LedgerTakeover.endOfAbsentNodes(step, dc.get());
    LocalDaemons asking = step.state().daemons().asking();
    step.set(step.state().withDaemons(asking));
    step.changeDc(known -> known.asking(asking.questions()));
    step.cancel(Timer.Kind.FENCING_RETRY);
    step.cancel(Timer.Kind.SCHEDULE_RETRY);
    step.emit(new ControllerEffect.AskScheduler(asking.questions(), question(step, dc.get())));
  }

  /** Begins {@code transition-delay} if that is due. Returns whether it runs. */
  private static boolean isDelayed(StepContext step, PlanDemand demand) {
    boolean delayed =
        demand.delay() != PlanDemand.Delay.OVER
            && TimerDurations.of(Timer.Kind.TRANSITION_DELAY, step.state().daemons().options())
                .isPositive();
    if (delayed && demand.delay() == PlanDemand.Delay.NOT_BEGUN) {
      step.changeDc(dc -> dc.with(demand.with(PlanDemand.Delay.RUNNING)));
      step.startTimer(Timer.Kind.TRANSITION_DELAY);
    }
    return delayed;
  }

  static void delayPassed(StepContext step) {
    step.changeDc(dc ->
        dc.demand().delay() == PlanDemand.Delay.RUNNING
            ? dc.with(dc.demand().with(PlanDemand.Delay.OVER))
            : dc);
  }

  static boolean rests(ControllerState state) {
    return state
        .dc()
        .filter(dc -> !dc.demand().exists() && dc.fencing().isEmpty() && canAsk(state, dc))
        .isPresent();
  }

  private static boolean canAsk(ControllerState state, DcState dc) {
    return dc.stage() == Stage.IDLE
        && dc.ledger().open()
        && !dc.held()
        && dc.owed().isEmpty()
        && state.daemons().has(Service.SCHEDULER)
        && !state.proposals().owesOfDc()
        && isSeen(state);
  }

  /** Whether this node's CIB has all that its DC wrote. */
  static boolean isSeen(ControllerState state) {
    return state.daemons().cib().version().compareTo(state.proposals().reached()) >= 0;
  }

  /**
   * Returns the CIB for the scheduler, with the DC's own ledger, quorum state and id, whatever the
   * CIB had. {@code no-quorum-panic} marks a quorum that was lost rather than not yet reached. Only
   * then may the policy {@code fence} act.
   */
  private static Element question(StepContext step, DcState dc) {
    Cib cib = step.state().daemons().cib();
    Element status = LedgerSection.with(cib.status(), step.ledger().entries().values());
    Element root =
        cib.root()
            .withChildren(
                Lists.transform(cib.root().children(), part -> part.is("status") ? status : part))
            .with("have-quorum", dc.quorate() ? "1" : "0")
            .with("dc-uuid", NodeIds.of(step, step.self()));
    boolean lost = !dc.quorate() && step.state().leadership().quorateOnce();
    return lost ? root.with("no-quorum-panic", "1") : root.without("no-quorum-panic");
  }

  static void answered(StepContext step, ControllerEvent.Scheduled answer) {
    Optional<DcState> dc = asked(step, answer.number());
    if (dc.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    if (dc.get().demand().endsPlan()) {
      // The answer is to a CIB that is not the newest any more.
      step.set(step.state().withDc(dc.get().at(Stage.IDLE)));
      return;
    }
    try {
      TransitionGraph graph = GraphReader.read(answer.graph());
      Optional<Duration> recheck = recheckAfter(step, answer);
      ActionLimits limits = NodePlaces.limits(dc.get(), step.state().daemons().options(), graph);
      step.changeDc(known ->
          known
              .at(Stage.RUNNING)
              .with(known.demand().with(PlanDemand.Delay.NOT_BEGUN))
              .with(known.links().ofNewPlan(limits).at(answer.nowSeconds())));
      recheck.ifPresentOrElse(
          after -> step.emit(new ControllerEffect.StartTimer(Timer.of(Timer.Kind.RECHECK), after)),
          () -> step.cancel(Timer.Kind.RECHECK));
      // The ledger keeps the limits, since it also counts the operations of earlier plans.
      step.stepTransition(new TransitionEvent.TransitionStarted(graph.withoutLimits()));
      EarlyFencing.release(step);
    } catch (GraphException e) {
      later(step, dc.get());
    }
  }

  /**
   * Returns the delay until the next plan if nothing happens: until the graph's recheck time, and
   * at most the cluster's recheck interval. Both times of the scheduler come from one clock, so a
   * wrong clock does not matter.
   */
  private static Optional<Duration> recheckAfter(StepContext step, ControllerEvent.Scheduled answer)
      throws GraphException {
    Duration interval = TimerDurations.of(Timer.Kind.RECHECK, step.state().daemons().options());
    Stream<Duration> asSaid =
        GraphReader.recheckBy(answer.graph()).stream()
            .mapToObj(by -> Duration.ofSeconds(Math.max(1, by - answer.nowSeconds())));
    return Stream.concat(Stream.of(interval).filter(Duration::isPositive), asSaid)
        .min(Comparator.naturalOrder());
  }

  static void failed(StepContext step, long number) {
    Optional<DcState> dc = asked(step, number);
    if (dc.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    later(step, dc.get());
  }

  /** The scheduler is gone, and with it the answer. */
  static void lost(StepContext step) {
    if (step.state().dc().filter(dc -> dc.stage() == Stage.ASKED).isPresent()) {
      step.changeDc(dc -> dc.at(Stage.IDLE));
      want(step, "the scheduler was restarted");
    }
  }

  private static void later(StepContext step, DcState dc) {
    step.set(step.state().withDc(dc.at(Stage.IDLE)));
    step.startTimer(Timer.Kind.SCHEDULE_RETRY);
  }

  private static Optional<DcState> asked(StepContext step, long number) {
    return step.state().dc().filter(dc -> dc.stage() == Stage.ASKED && dc.asked() == number);
  }

  /** A plan has run to its end. One that waits for itself is made anew after a pause. */
  static void ended(StepContext step, TransitionEffect.EndTransition end) {
    step.changeDc(dc -> dc.at(Stage.IDLE));
    progressed(step);
    if (end.outcome() != TransitionOutcome.COMPLETE) {
      step.startTimer(Timer.Kind.SCHEDULE_RETRY);
    }
  }

  /** It is time to ask again though nothing has happened. */
  static void recheckDue(StepContext step) {
    if (step.state().dc().isEmpty()) {
      step.refuse(ControllerRefusal.TIMER_OVER);
    }
    changed(step, "it is time to look again");
  }

  /** A timer requests a new plan. */
  static void due(StepContext step, String reason) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty()) {
      step.refuse(ControllerRefusal.TIMER_OVER);
      return;
    }
    step.set(step.state().withDc(dc.get().owing(ImmutableSortedSet.of())));
    want(step, reason);
  }
}
