package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.CibEdit;
import io.systole.cib.CibVersion;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ProposalQueue.Batch;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.operations.LedgerEvent;
import java.util.Optional;
import java.util.function.Predicate;

/** Brings edits into the CIB in the order in which they were wanted, whatever comes between. */
final class CibProposer {

  private CibProposer() {}

  /** Has {@code edits} proposed as soon as it is their turn. */
  static void want(StepContext step, Purpose purpose, ImmutableList<CibEdit> edits) {
    if (!edits.isEmpty()) {
      add(step, new Batch(purpose, step.state().seen(), "", edits));
    }
  }

  /** Has edits about a node proposed. */
  static void want(
      StepContext step, Purpose purpose, NodeName subject, ImmutableList<CibEdit> edits) {
    add(step, new Batch(purpose, step.state().seen(), subject.value(), edits));
  }

  private static void add(StepContext step, Batch batch) {
    put(step, proposals(step).plus(batch));
  }

  private static ProposalQueue proposals(StepContext step) {
    return step.state().proposals();
  }

  private static void put(StepContext step, ProposalQueue proposals) {
    step.set(step.state().withProposals(proposals));
  }

  /** Forgets what only the DC of a round that is over wanted. */
  static void dropOfDc(StepContext step) {
    keep(step, batch -> !batch.purpose().isOfDc());
    put(step, proposals(step).reaching(new CibVersion(0, 0, 0)));
  }

  /** Drops this node's waiting results, because its whole history is proposed instead. */
  static void dropResults(StepContext step) {
    keep(step, batch -> batch.purpose().isOfDc());
  }

  private static void keep(StepContext step, Predicate<Batch> wanted) {
    put(
        step,
        proposals(step)
            .waiting(
                proposals(step).waiting().stream()
                    .filter(wanted)
                    .collect(ImmutableList.toImmutableList())));
  }

  /**
   * A node's executor answers before the node has the cluster's CIB. So its waiting results may
   * have an id that belongs to another node there.
   */
  static void cibChanged(StepContext step, Cib before, Cib after) {
    if (step.state().daemons().synchronised() || proposals(step).waiting().isEmpty()) {
      return;
    }
    String old = NodeIds.ofMember(before, step.constants(), step.self());
    String id = NodeIds.ofMember(after, step.constants(), step.self());
    if (!old.equals(id)) {
      ImmutableList.Builder<Batch> waiting = ImmutableList.builder();
      for (Batch batch : proposals(step).waiting()) {
        ImmutableList<CibEdit> edits =
            batch.purpose().isOfDc() ? batch.edits() : HistoryEdits.moved(batch.edits(), old, id);
        waiting.add(new Batch(batch.purpose(), batch.round(), batch.subject(), edits));
      }
      put(step, proposals(step).waiting(waiting.build()));
    }
  }

  /** Proposes what waits, if nothing is under way and the CIB manager takes changes. */
  static void flush(StepContext step) {
    ResultGathering.settle(step);
    ProposalQueue proposals = proposals(step);
    ImmutableList<Batch> waiting = proposals.waiting();
    LocalDaemons daemons = step.state().daemons();
    boolean canPropose = daemons.has(Service.CIB) && daemons.synchronised();
    if (proposals.underWay().isPresent()
        || waiting.isEmpty()
        || ResultGathering.isGathered(waiting.getFirst())
        || proposals.resting()
        || !canPropose) {
      return;
    }
    Batch first = waiting.get(0);
    int merged = 1;
    while (merged < waiting.size() && canJoin(first, waiting.get(merged))) {
      merged++;
    }
    ImmutableList<CibEdit> edits =
        HistoryEdits.joined(
            waiting.subList(0, merged).stream().flatMap(batch -> batch.edits().stream()).toList());
    Batch batch = new Batch(first.purpose(), first.round(), first.subject(), edits);
    put(step, proposals.propose(batch, waiting.subList(merged, waiting.size())));
    step.emit(new ControllerEffect.ProposeEdits(proposals.last() + 1, batch.epoch(), edits));
  }

  /** Results, and the DC's upkeep, may share a proposal: nobody awaits a single one of them. */
  private static boolean canJoin(Batch first, Batch next) {
    boolean shares = first.purpose() == Purpose.RESULTS || first.purpose() == Purpose.UPKEEP;
    return shares && next.purpose() == first.purpose() && next.round().equals(first.round());
  }

  static void accepted(StepContext step, ControllerEvent.EditsAccepted accepted) {
    Optional<Batch> done = answered(step, accepted.number());
    if (done.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    Batch batch = done.get();
    if (!batch.round().equals(step.state().seen())) {
      return;
    }
    if (batch.purpose().precedesPlan()
        && accepted.version().compareTo(proposals(step).reached()) > 0) {
      put(step, proposals(step).reaching(accepted.version()));
    }
    switch (batch.purpose()) {
      case HISTORY -> step.stepJoin(new JoinEvent.HistoryWritten(batch.round()));
      case LEDGER -> step.stepLedger(new LedgerEvent.LedgerWritten());
      case STATES -> DcLifecycle.settled(step);
      case SHUTDOWN -> NodeShutdown.notifyNode(step, new NodeName(batch.subject()));
      case RESULTS, GATHERED, CONFIGURATION, UPKEEP -> {}
    }
  }

  static void refused(StepContext step, ControllerEvent.EditsRefused refused) {
    Optional<Batch> done = answered(step, refused.number());
    if (done.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    // New nodes that were refused for good are proposed again in the next round, and must not hold
    // up what comes after them. All else must come into the CIB, whatever the reason was.
    if (refused.again() || done.get().purpose() != Purpose.CONFIGURATION) {
      again(step, done.get());
      put(step, proposals(step).resting(true));
      step.startTimer(Timer.Kind.PROPOSAL_RETRY);
    }
  }

  /** Resumes proposals: the retry delay has ended, or the CIB manager accepts changes again. */
  static void rested(StepContext step) {
    put(step, proposals(step).resting(false));
  }

  /** The CIB manager is gone, and with it the answer. */
  static void lost(StepContext step) {
    Optional<Batch> batch = answered(step, proposals(step).last());
    batch.ifPresent(lost -> again(step, lost));
  }

  private static Optional<Batch> answered(StepContext step, long number) {
    ProposalQueue proposals = proposals(step);
    if (proposals.underWay().isEmpty() || proposals.last() != number) {
      return Optional.empty();
    }
    put(step, proposals.answered());
    return proposals.underWay();
  }

  /** Puts a batch back to where it was, unless the round is over whose DC wanted it. */
  private static void again(StepContext step, Batch batch) {
    if (!batch.purpose().isOfDc() || batch.round().equals(step.state().seen())) {
      put(step, proposals(step).again(batch));
    }
  }
}
