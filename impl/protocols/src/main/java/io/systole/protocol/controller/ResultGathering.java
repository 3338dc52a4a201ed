package io.systole.protocol.controller;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.CibEdit;
import io.systole.cib.values.Values;
import io.systole.protocol.controller.ProposalQueue.Batch;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.executor.OperationOrder;
import java.time.Duration;
import java.util.stream.Stream;

/**
 * Lets the results of a busy node share one change of the CIB. Each change costs every node a
 * message, a digest and a patchset, which is more than a quick agent costs. Only expected results
 * wait, and only while further ones are likely to come.
 */
final class ResultGathering {
  /** With fewer probes outstanding, their results do not wait. */
  static final int MANY_ORDERS = 16;

  static final Duration LONGEST = Duration.ofSeconds(1);

  private static final Duration PER_PROBE = Duration.ofMillis(5);

  /** The result of an operation keeps its place in the DC taken, so it waits only briefly. */
  private static final Duration OF_OPERATION = Duration.ofMillis(50);

  /** No action waits for the first result of a monitor. */
  private static final Duration OF_MONITOR = Duration.ofMillis(150);

  /** Each kind has a timer of its own. */
  enum Kind {
    OPERATION,
    PROBE,
    MONITOR;

    Timer timer() {
      return new Timer(Timer.Kind.GATHERING, name());
    }

    /** A DC without a ledger keeps no places, so its orders count like probes. */
    static Kind of(ControllerMessage.OperationOrdered order) {
      if (!MemberOperations.meta(order.operation(), OperationOrder.ADMITTED).equals("true")) {
        return PROBE;
      }
      return Values.integer(MemberOperations.meta(order.operation(), "CRM_meta_interval"), 0) > 0
          ? MONITOR
          : OPERATION;
    }
  }

  private ResultGathering() {}

  /** Queues the edits of an expected result if it may wait. Returns whether it does. */
  static boolean gathers(
      StepContext step, ControllerMessage.OperationOrdered order, ImmutableList<CibEdit> edits) {
    Kind kind = Kind.of(order);
    MemberOrders orders = step.state().orders();
    ProposalQueue queue = step.state().proposals();
    // An operation that is shown as pending is a slow one.
    long coming =
        orders.outstanding().values().stream()
            .filter(other -> Kind.of(other) == kind && !orders.shown().contains(other.key()))
            .count();
    boolean begun =
        Iterables.any(
            queue.waiting(), batch -> isGathered(batch) && batch.subject().equals(kind.name()));
    boolean waits =
        switch (kind) {
          case OPERATION -> coming >= (begun ? 1 : 2);
          case PROBE -> coming >= (begun ? 1 : MANY_ORDERS);
          case MONITOR -> begun || !orders.outstanding().isEmpty();
        };
    if (!waits || queue.waiting().size() >= ProposalQueue.MAX_WAITING) {
      return false;
    }
    if (!begun) {
      step.emit(new ControllerEffect.StartTimer(kind.timer(), patience(kind, coming)));
    }
    step.set(
        step.state()
            .withProposals(
                queue.plus(new Batch(Purpose.GATHERED, step.state().seen(), kind.name(), edits))));
    return true;
  }

  private static Duration patience(Kind kind, long coming) {
    return switch (kind) {
      case OPERATION -> OF_OPERATION;
      case PROBE -> Comparators.min(LONGEST, PER_PROBE.multipliedBy(coming));
      case MONITOR -> OF_MONITOR;
    };
  }

  /** Ends the gathering when other edits wait behind it. */
  static void settle(StepContext step) {
    ImmutableList<Batch> waiting = step.state().proposals().waiting();
    if (!waiting.isEmpty()
        && !isGathered(waiting.getLast())
        && Iterables.any(waiting, ResultGathering::isGathered)) {
      release(step);
    }
  }

  static void release(StepContext step) {
    ProposalQueue queue = step.state().proposals();
    Stream.of(Kind.values())
        .forEach(kind -> step.emit(new ControllerEffect.CancelTimer(kind.timer())));
    ImmutableList.Builder<Batch> all = ImmutableList.builder();
    for (Batch batch : queue.waiting()) {
      all.add(
          isGathered(batch)
              ? new Batch(Purpose.RESULTS, batch.round(), batch.subject(), batch.edits())
              : batch);
    }
    step.set(step.state().withProposals(queue.waiting(all.build())));
  }

  static boolean isGathered(Batch batch) {
    return batch.purpose() == Purpose.GATHERED;
  }
}
