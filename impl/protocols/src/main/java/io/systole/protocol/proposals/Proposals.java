package io.systole.protocol.proposals;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.Step;
import io.systole.protocol.proposals.ProposalQueue.Batch;
import io.systole.protocol.status.EditPurpose;
import io.systole.protocol.status.HistoryEdits;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Brings edits into the CIB in the sequence in which they were requested. A refusal or a restart of
 * the CIB manager does not change that sequence.
 *
 * <p>Spec: {@code ProposalsNode}.
 */
public final class Proposals implements Machine<ProposalQueue, ProposalsEvent, ProposalsEffect> {

  /** The default limit on queued batches. Beyond the limit, results of operations are dropped. */
  public static final int MAX_WAITING = 4096;

  private final int maxWaiting;

  /**
   * Creates the machine. Once {@code maxWaiting} batches of edits are queued, further results of
   * operations are dropped, and the executor is asked for its whole history instead.
   */
  public Proposals(int maxWaiting) {
    this.maxWaiting = maxWaiting;
  }

  @Override
  public Step<ProposalQueue, ProposalsEffect> step(ProposalQueue queue, ProposalsEvent event) {
    Draft<ProposalQueue, ProposalsEffect> draft = new Draft<>(queue);
    switch (event) {
      case ProposalsEvent.EditsWanted(Batch batch) -> draft.set(queue.plus(batch));
      case ProposalsEvent.ResultsWanted results -> results(draft, results);
      case ProposalsEvent.ResultsOutdated _ -> draft.set(only(queue, EditPurpose::isOfDc));
      case ProposalsEvent.IdChanged changed -> draft.set(renumbered(queue, changed));
      case ProposalsEvent.SteppedDown _ ->
          draft.set(
              only(queue, purpose -> !purpose.isOfDc()).reaching(ProposalQueue.NONE.reached()));
      case ProposalsEvent.GatheringPassed _ -> ResultBatching.release(draft);
      case ProposalsEvent.FlushDue(boolean ready) -> flush(draft, ready);
      case ProposalsEvent.EditsAccepted accepted ->
          answered(draft, accepted.number(), batch -> accepted(draft, batch, accepted));
      case ProposalsEvent.EditsRefused refused ->
          answered(draft, refused.number(), batch -> refused(draft, batch, refused));
      case ProposalsEvent.Rested _ -> draft.set(queue.resting(false));
      case ProposalsEvent.CibLost(Epoch seen) ->
          answered(draft, queue.last(), batch -> again(draft, batch, seen));
    }
    return draft.step();
  }

  private void results(
      Draft<ProposalQueue, ProposalsEffect> draft, ProposalsEvent.ResultsWanted results) {
    if (draft.state().waiting().size() >= maxWaiting) {
      draft.emit(new ProposalsEffect.AskHistory());
    } else if (!ResultBatching.gathers(draft, results)) {
      draft.set(
          draft.state().plus(new Batch(EditPurpose.RESULTS, results.round(), "", results.edits())));
    }
  }

  private static ProposalQueue only(ProposalQueue queue, Predicate<EditPurpose> wanted) {
    return queue.waiting(
        queue.waiting().stream()
            .filter(batch -> wanted.test(batch.purpose()))
            .collect(ImmutableList.toImmutableList()));
  }

  private static ProposalQueue renumbered(ProposalQueue queue, ProposalsEvent.IdChanged changed) {
    ImmutableList.Builder<Batch> waiting = ImmutableList.builder();
    for (Batch batch : queue.waiting()) {
      waiting.add(
          batch.purpose().isOfDc()
              ? batch
              : batch.with(HistoryEdits.moved(batch.edits(), changed.old(), changed.id())));
    }
    return queue.waiting(waiting.build());
  }

  private static void flush(Draft<ProposalQueue, ProposalsEffect> draft, boolean ready) {
    ResultBatching.settle(draft);
    ProposalQueue queue = draft.state();
    ImmutableList<Batch> waiting = queue.waiting();
    if (queue.underWay().isPresent()
        || waiting.isEmpty()
        || ResultBatching.isGathered(waiting.getFirst())
        || queue.resting()
        || !ready) {
      return;
    }
    Batch first = waiting.getFirst();
    int merged = 1;
    while (merged < waiting.size() && canJoin(first, waiting.get(merged))) {
      merged++;
    }
    Batch batch =
        first.with(
            HistoryEdits.joined(
                waiting.subList(0, merged).stream().flatMap(one -> one.edits().stream()).toList()));
    draft.set(queue.propose(batch, waiting.subList(merged, waiting.size())));
    draft.emit(new ProposalsEffect.Propose(draft.state().last(), batch.epoch(), batch.edits()));
  }

  /**
   * Whether two batches can be merged into one proposal. Results and the DC's routine edits can be
   * merged, because no machine waits for the acceptance of a particular one.
   */
  private static boolean canJoin(Batch first, Batch next) {
    boolean shares =
        first.purpose() == EditPurpose.RESULTS || first.purpose() == EditPurpose.UPKEEP;
    return shares && next.purpose() == first.purpose() && next.round().equals(first.round());
  }

  private static void answered(
      Draft<ProposalQueue, ProposalsEffect> draft, long number, Consumer<Batch> then) {
    ProposalQueue queue = draft.state();
    if (queue.underWay().isEmpty() || queue.last() != number) {
      draft.refuse(ProposalsRefusal.NOT_ASKED);
      return;
    }
    draft.set(queue.answered());
    then.accept(queue.underWay().get());
  }

  private static void accepted(
      Draft<ProposalQueue, ProposalsEffect> draft,
      Batch batch,
      ProposalsEvent.EditsAccepted accepted) {
    if (!batch.round().equals(accepted.seen())) {
      return;
    }
    if (batch.purpose().precedesPlan()
        && accepted.version().compareTo(draft.state().reached()) > 0) {
      draft.set(draft.state().reaching(accepted.version()));
    }
    draft.emit(new ProposalsEffect.ReportWritten(batch.purpose(), batch.round(), batch.subject()));
  }

  /**
   * Queues a refused batch again. A configuration change that was refused for good is dropped
   * instead, so that it does not block later batches; the next round makes that change again.
   */
  private static void refused(
      Draft<ProposalQueue, ProposalsEffect> draft,
      Batch batch,
      ProposalsEvent.EditsRefused refused) {
    if (refused.again() || batch.purpose() != EditPurpose.CONFIGURATION) {
      again(draft, batch, refused.seen());
      draft.set(draft.state().resting(true));
      draft.emit(new ProposalsEffect.StartRetry());
    }
  }

  /** Puts a batch first in the queue again. Drops edits that a DC made in an earlier round. */
  private static void again(Draft<ProposalQueue, ProposalsEffect> draft, Batch batch, Epoch seen) {
    if (!batch.purpose().isOfDc() || batch.round().equals(seen)) {
      draft.set(draft.state().again(batch));
    }
  }
}
