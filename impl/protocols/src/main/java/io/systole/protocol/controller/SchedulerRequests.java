package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.graph.GraphException;
import io.systole.cib.graph.GraphReader;
import io.systole.cib.graph.TransitionGraph;
import io.systole.protocol.controller.DcState.Stage;
import io.systole.protocol.transition.TransitionEffect;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** When the DC asks the scheduler, and what it does with the answer. */
final class SchedulerRequests {

  /**
   * Actions at one time where {@code batch-limit} is 0. More would only wait in the queues of the
   * nodes, while their time runs.
   */
  private static final int MAX_UNDER_WAY = 512;

  private SchedulerRequests() {}

  /** Something has changed that the running transition did not bring about. */
  static void want(StepContext step, String reason) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty()) {
      return;
    }
    step.set(step.state().withDc(dc.get().wanting(reason)));
    if (dc.get().stage() == Stage.RUNNING) {
      step.stepTransition(new TransitionEvent.TransitionAborted(reason));
    }
  }

  /**
   * Asks, if there is a reason, nothing is under way, and all that the DC wrote can be seen in its
   * own CIB: else it would decide on a picture that it knows to be old.
   */
  static void askIfWanted(StepContext step) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty() || dc.get().wanted().isEmpty() || !canAsk(step.state(), dc.get())) {
      return;
    }
    LocalDaemons asking = step.state().daemons().asking();
    long number = asking.questions();
    step.set(step.state().withDaemons(asking).withDc(dc.get().asking(number)));
    step.cancel(Timer.Kind.FENCING_RETRY);
    step.cancel(Timer.Kind.SCHEDULE_RETRY);
    step.emit(new ControllerEffect.AskScheduler(number, question(step, dc.get())));
  }

  static boolean rests(ControllerState state) {
    return state
        .dc()
        .filter(dc -> dc.wanted().isEmpty() && canAsk(state, dc) && !EarlierOrders.exist(state, dc))
        .isPresent();
  }

  private static boolean canAsk(ControllerState state, DcState dc) {
    return dc.stage() == Stage.IDLE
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
   * Returns the CIB for the scheduler, with the DC's own quorum state and id, whatever the CIB had.
   * {@code no-quorum-panic} marks a quorum that was lost rather than not yet reached. Only then may
   * the policy {@code fence} act.
   */
  private static Element question(StepContext step, DcState dc) {
    Cib cib = step.state().daemons().cib();
    Element root =
        cib.root()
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
    if (!dc.get().wanted().isEmpty()) {
      // The answer is to a CIB that is not the newest any more.
      step.set(step.state().withDc(dc.get().at(Stage.IDLE)));
      return;
    }
    try {
      TransitionGraph graph = GraphReader.read(answer.graph()).limitedByDefault(MAX_UNDER_WAY);
      Optional<Duration> recheck = recheckAfter(step, answer);
      step.set(step.state().withDc(dc.get().at(Stage.RUNNING)));
      recheck.ifPresentOrElse(
          after -> step.emit(new ControllerEffect.StartTimer(Timer.of(Timer.Kind.RECHECK), after)),
          () -> step.cancel(Timer.Kind.RECHECK));
      step.stepTransition(
          new TransitionEvent.TransitionStarted(EarlierOrders.allowed(step, dc.get(), graph)));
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
    step.state()
        .dc()
        .filter(dc -> dc.stage() == Stage.ASKED)
        .ifPresent(dc ->
            step.set(
                step.state().withDc(dc.at(Stage.IDLE).wanting("the scheduler was restarted"))));
  }

  private static void later(StepContext step, DcState dc) {
    step.set(step.state().withDc(dc.at(Stage.IDLE)));
    step.startTimer(Timer.Kind.SCHEDULE_RETRY);
  }

  private static Optional<DcState> asked(StepContext step, long number) {
    return step.state().dc().filter(dc -> dc.stage() == Stage.ASKED && dc.asked() == number);
  }

  /** A transition is over: what comes next depends on how. */
  static void ended(StepContext step, TransitionEffect.EndTransition end) {
    Optional<DcState> dc = step.state().dc();
    if (dc.isEmpty()) {
      return;
    }
    step.set(step.state().withDc(dc.get().at(Stage.IDLE).notFencing()));
    switch (end.outcome()) {
      case COMPLETE -> {
        // Until something happens, or it is time to look again.
      }
      case ABORTED -> want(step, end.reason());
      case FAILED -> {
        if (!FencingEffectHandler.waitAfterFailure(step)) {
          retry(step, end.reason());
        }
      }
      case STUCK -> step.startTimer(Timer.Kind.SCHEDULE_RETRY);
    }
  }

  /** While a controller is missing or a migration runs, the same plan would fail again at once. */
  private static void retry(StepContext step, String reason) {
    if (UnseenStarts.arePossible(step) || PendingMigrations.exist(step)) {
      step.startTimer(Timer.Kind.SCHEDULE_RETRY);
    } else {
      want(step, reason);
    }
  }

  /** As {@link #want}, but the running transition is finished first. */
  static void wantAfterwards(StepContext step, String reason) {
    step.state().dc().ifPresent(dc -> step.set(step.state().withDc(dc.wanting(reason))));
  }

  /** It is time to ask again though nothing has happened. What is under way is finished first. */
  static void recheckDue(StepContext step) {
    String reason = "it is time to look again";
    if (step.state().dc().filter(dc -> dc.stage() == Stage.RUNNING).isPresent()) {
      wantAfterwards(step, reason);
    } else {
      due(step, reason);
    }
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
