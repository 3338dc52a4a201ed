package io.systole.protocol.proposals;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import io.systole.kernel.Draft;
import io.systole.protocol.operations.OutstandingResults;
import io.systole.protocol.proposals.ProposalQueue.Batch;
import io.systole.protocol.status.EditPurpose;
import java.time.Duration;

/**
 * Collects the results of a busy node into one change of the CIB. For each change, every node
 * handles a message, a digest and a patchset. That takes longer than running a quick agent. A
 * result is delayed only if it is as planned, and if more results are likely soon.
 */
public final class ResultBatching {

  /** The batching of probe results begins only if at least this many probes are running. */
  public static final int MANY_ORDERS = 16;

  public static final Duration LONGEST = Duration.ofSeconds(1);

  private static final Duration PER_PROBE = Duration.ofMillis(5);

  /**
   * How long an operation's result waits for further results. Short, because the operation counts
   * against the DC's limits until its result is in the CIB.
   */
  private static final Duration OF_OPERATION = Duration.ofMillis(50);

  /** How long a monitor's first result waits for further results. No action needs it soon. */
  private static final Duration OF_MONITOR = Duration.ofMillis(150);

  private ResultBatching() {}

  /** Queues the results for batching if more are due soon. Else does nothing and returns false. */
  static boolean gathers(
      Draft<ProposalQueue, ProposalsEffect> draft, ProposalsEvent.ResultsWanted results) {
    if (results.further().isEmpty()) {
      return false;
    }
    OutstandingResults further = results.further().get();
    String kind = further.kind().name();
    boolean begun =
        Iterables.any(
            draft.state().waiting(), batch -> isGathered(batch) && batch.subject().equals(kind));
    boolean waits =
        switch (further.kind()) {
          case OPERATION -> further.coming() >= (begun ? 1 : 2);
          case PROBE -> further.coming() >= (begun ? 1 : MANY_ORDERS);
          case MONITOR -> begun || further.busy();
        };
    if (waits) {
      if (!begun) {
        draft.emit(new ProposalsEffect.StartGathering(further.kind(), patience(further)));
      }
      draft.set(
          draft
              .state()
              .plus(new Batch(EditPurpose.GATHERED, results.round(), kind, results.edits())));
    }
    return waits;
  }

  private static Duration patience(OutstandingResults further) {
    return switch (further.kind()) {
      case OPERATION -> OF_OPERATION;
      case PROBE -> Comparators.min(LONGEST, PER_PROBE.multipliedBy(further.coming()));
      case MONITOR -> OF_MONITOR;
    };
  }

  /** Stops delaying the batched results if other edits are queued behind them. */
  static void settle(Draft<ProposalQueue, ProposalsEffect> draft) {
    ImmutableList<Batch> waiting = draft.state().waiting();
    if (!waiting.isEmpty()
        && !isGathered(waiting.getLast())
        && Iterables.any(waiting, ResultBatching::isGathered)) {
      release(draft);
    }
  }

  static void release(Draft<ProposalQueue, ProposalsEffect> draft) {
    draft.emit(new ProposalsEffect.CancelGathering());
    ImmutableList.Builder<Batch> all = ImmutableList.builder();
    for (Batch batch : draft.state().waiting()) {
      all.add(
          isGathered(batch)
              ? new Batch(EditPurpose.RESULTS, batch.round(), batch.subject(), batch.edits())
              : batch);
    }
    draft.set(draft.state().waiting(all.build()));
  }

  static boolean isGathered(Batch batch) {
    return batch.purpose() == EditPurpose.GATHERED;
  }
}
