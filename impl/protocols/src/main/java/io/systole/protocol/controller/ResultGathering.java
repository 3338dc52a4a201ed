package io.systole.protocol.controller;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.cib.values.Values;
import io.systole.protocol.controller.ProposalQueue.Batch;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.executor.OperationOrder;
import java.time.Duration;

/**
 * Lets the results of a busy node share one change of the CIB. Each change costs every node a
 * message, a digest and a patchset, which is more than a quick agent costs. Only expected results
 * wait, and only while further ones are to come.
 */
final class ResultGathering {

  /** With fewer orders outstanding, no gathering begins. */
  static final int MANY_ORDERS = 16;

  static final Duration LONGEST = Duration.ofSeconds(1);

  private static final Duration PER_ORDER = Duration.ofMillis(5);

  private ResultGathering() {}

  /** The purpose under which an expected result is to be queued. */
  static Purpose admit(StepContext step) {
    ImmutableList<Batch> waiting = step.state().proposals().waiting();
    if (!waiting.isEmpty() && isGathered(waiting.getLast())) {
      return Purpose.GATHERED;
    }
    int orders = step.state().orders().outstanding().size();
    if (orders < MANY_ORDERS) {
      return Purpose.RESULTS;
    }
    step.emit(
        new ControllerEffect.StartTimer(
            Timer.of(Timer.Kind.GATHERING),
            Comparators.min(LONGEST, PER_ORDER.multipliedBy(orders))));
    return Purpose.GATHERED;
  }

  /** Ends the gathering after the last order, or when other edits wait behind it. */
  static void settle(StepContext step) {
    ImmutableList<Batch> waiting = step.state().proposals().waiting();
    if (!waiting.isEmpty()
        && (!isGathered(waiting.getLast()) || step.state().orders().outstanding().isEmpty())
        && Iterables.any(waiting, ResultGathering::isGathered)) {
      step.cancel(Timer.Kind.GATHERING);
      release(step);
    }
  }

  static void release(StepContext step) {
    ProposalQueue queue = step.state().proposals();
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

  /** Whether no other order waits in the DC for the place that this one takes. */
  static boolean holdsNoPlace(ControllerMessage.OperationOrdered order) {
    return !MemberOperations.meta(order.operation(), OperationOrder.ADMITTED).equals("true")
        || Values.integer(MemberOperations.meta(order.operation(), "CRM_meta_interval"), 0) > 0;
  }
}
