package io.systole.protocol.controller;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.protocol.join.JoinEvent;

/**
 * A controller is in its groups only while the daemons of its node answer. Without them it could
 * neither confirm a join nor act as the DC, and all rounds would wait for it. While it stands
 * aside, the others treat it as a missing controller, also those of an older version.
 *
 * <p>Spec: {@code JoinSick!StandsAside}. See docs/adr/0043.
 */
final class Participation {
  private Participation() {}

  /** The executor counts as back only when it has sent its history. */
  static void connected(StepContext step, Service daemon) {
    for (Service other : Service.values()) {
      if (!step.state().daemons().has(other)) {
        await(step, other);
      }
    }
    if (daemon == Service.EXECUTOR) {
      return;
    }
    boolean wasNeeded = daemon == Service.CIB || health(step).overdue().contains(daemon);
    answered(step, daemon);
    if (wasNeeded && mayEnter(step) && step.state().daemons().has(Service.EXECUTOR)) {
      MemberOperations.connected(step);
    }
  }

  /** Starts the time of a daemon, unless it runs already. */
  static void await(StepContext step, Service daemon) {
    if (!awaits(step, daemon)) {
      put(step, health(step).awaiting(daemon));
      step.emit(
          new ControllerEffect.StartTimer(
              limit(daemon), TimerDurations.forDaemon(step.constants().startTimeout())));
    }
  }

  static boolean awaits(StepContext step, Service daemon) {
    return health(step).awaited().contains(daemon) || health(step).overdue().contains(daemon);
  }

  /** This node knows what it runs, so it can take part. */
  static void historyReceived(StepContext step) {
    answered(step, Service.EXECUTOR);
    if (mayEnter(step)) {
      if (step.state().join().view().isPresent()) {
        // A node that was fenced may have returned in a round that this controller has missed.
        step.set(step.state().withNodes(NodeTracker.NONE));
      }
      put(step, health(step).withGroups(true));
      step.emit(new ControllerEffect.EnterGroups());
    }
  }

  static void overdue(StepContext step, Service daemon) {
    if (!health(step).awaited().contains(daemon)) {
      step.refuse(ControllerRefusal.TIMER_OVER);
      return;
    }
    put(step, health(step).givingUp(daemon));
    SickNodes.report(step);
    if (health(step).inGroups()) {
      standAside(step);
    }
  }

  /** Whether this controller would be in its groups if its node's daemons had answered. */
  static boolean isAside(StepContext step) {
    return !health(step).inGroups()
        && (step.state().daemons().has(Service.CIB) || step.state().join().view().isPresent());
  }

  /** No view arrives any more, so the last one must not be trusted for its quorum. */
  private static void standAside(StepContext step) {
    put(step, health(step).withGroups(false));
    step.emit(new ControllerEffect.LeaveGroups(health(step).daemonFault().orElseThrow()));
    View alone =
        new View(
            new ViewId(0, step.self()),
            ImmutableSortedSet.of(step.self()),
            ImmutableSortedSet.of(),
            step.state().join().view().map(View::quorum).orElse(1),
            false);
    DcLifecycle.stop(step);
    MissingControllers.viewChanged(step, alone);
    step.stepJoin(new JoinEvent.ViewChanged(alone));
  }

  private static boolean mayEnter(StepContext step) {
    return !health(step).inGroups()
        && health(step).overdue().isEmpty()
        && step.state().daemons().has(Service.CIB);
  }

  private static void answered(StepContext step, Service daemon) {
    OwnHealth before = health(step);
    put(step, before.answered(daemon));
    if (before.awaited().contains(daemon)) {
      step.emit(new ControllerEffect.CancelTimer(limit(daemon)));
    } else if (before.overdue().contains(daemon)) {
      SickNodes.report(step);
    }
  }

  private static Timer limit(Service daemon) {
    return new Timer(Timer.Kind.DAEMON_LIMIT, daemon.name());
  }

  private static OwnHealth health(StepContext step) {
    return step.state().health();
  }

  private static void put(StepContext step, OwnHealth health) {
    step.set(step.state().withHealth(health));
  }
}
