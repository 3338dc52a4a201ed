package io.systole.protocol.controller;

import com.google.common.collect.Comparators;
import io.systole.cib.graph.LedgerMarks;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.options.ClusterOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.operations.ActionLimits;
import io.systole.protocol.operations.Ending;
import io.systole.protocol.operations.LedgerEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** Carries out what the ledger asks for. */
final class LedgerEffectHandler {
  private LedgerEffectHandler() {}

  /** Lets the ledger admit the orders that have a place. */
  static void dispatch(StepContext step) {
    Optional<DcState> open = step.state().dc().filter(dc -> dc.ledger().open());
    if (open.isEmpty()) {
      return;
    }
    DcState dc = open.get();
    ActionLimits planned = dc.links().limits();
    ActionLimits limits =
        new ActionLimits(
            SortedCollections.only(
                dc.members(), node -> !FencingEffectHandler.isBeingFenced(dc, node)),
            MissingControllers.anyCountsAsOnline(step),
            planned.places(),
            planned.otherPlaces(),
            planned.batch(),
            planned.migrations());
    step.stepLedger(new LedgerEvent.DispatchDue(limits, dc.links().nowSeconds()));
  }

  static void carryOut(StepContext step, LedgerEffect effect) {
    switch (effect) {
      case LedgerEffect.WriteLedger write ->
          CibProposer.want(
              step, ProposalQueue.Purpose.LEDGER, LedgerSection.replace(write.entries()));
      case LedgerEffect.SendOrder(Intent intent) -> send(step, intent);
      case LedgerEffect.StartDeadline(Intent intent) ->
          step.emit(
              new ControllerEffect.StartTimer(deadline(intent.key()), patience(step, intent)));
      case LedgerEffect.CancelDeadline(TransitionKey key) ->
          step.emit(new ControllerEffect.CancelTimer(deadline(key)));
      case LedgerEffect.AskExecutor(NodeName node) ->
          step.state()
              .dc()
              .filter(dc -> dc.members().contains(node))
              .ifPresent(dc -> step.stepJoin(new JoinEvent.RoundWanted(dc.epoch())));
      case LedgerEffect.ReportEnd(Intent intent, Ending ending) ->
          ActionResults.awaiting(step, intent.key())
              .ifPresent(action -> ActionResults.actionEnded(step, action, ending));
    }
  }

  private static Timer deadline(TransitionKey key) {
    return new Timer(Timer.Kind.OPERATION, key.toString());
  }

  /** A question to the executor takes a round, so it has a least distance. */
  private static Duration patience(StepContext step, Intent intent) {
    Duration delay =
        step.state()
            .transition()
            .run()
            .map(run -> run.graph().clusterDelay())
            .orElseGet(
                () -> step.state().daemons().options().duration(ClusterOption.CLUSTER_DELAY));
    return Comparators.max(intent.details().timeout().plus(delay), TimerDurations.LEAST_DEADLINE);
  }

  /** Only the running plan has unsent orders. */
  private static void send(StepContext step, Intent intent) {
    DcState dc = step.state().dc().orElseThrow();
    Intent.Call call = intent.call();
    Element operation = ActionResults.awaiting(step, intent.key()).orElseThrow().element();
    boolean counted = !call.isProbe() || dc.links().limits().placesOf(call.node()).withProbes();
    ControllerMessage.OperationOrdered order =
        new ControllerMessage.OperationOrdered(
            dc.epoch(),
            call.performer(),
            intent.key(),
            OperationOrder.withParameter(
                    operation, OperationOrder.ADMITTED, Boolean.toString(counted))
                .without(LedgerMarks.KEPT)
                .without(LedgerMarks.URGENT)
                .without(LedgerMarks.REPLANS)
                .without(LedgerMarks.PRIORITY)
                .with("transition-key", intent.key().toString()));
    step.multicast(MigrationWitness.firstMessage(dc, intent, order));
    if (call.hasEffect()) {
      SchedulerRequests.progressed(step);
    }
  }
}
