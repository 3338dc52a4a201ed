package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerSection;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.nodes.Service;
import io.systole.protocol.status.ProposalQueue.Purpose;
import java.util.Optional;

/** Keeps the copy of the CIB and of the node attributes, and writes what other machines decide. */
public final class Status implements Machine<StatusState, StatusEvent, StatusEffect> {

  private final Scope scope;

  /** The machine for one step, beside these states of the others. */
  public Status(Scope scope) {
    this.scope = scope;
  }

  @Override
  public Step<StatusState, StatusEffect> step(StatusState state, StatusEvent event) {
    StatusStep step = new StatusStep(state, scope);
    StatusState.Replica replica = state.replica();
    switch (event) {
      case StatusEvent.CibChanged changed -> cibChanged(step, changed);
      case StatusEvent.ReplicaChanged changed ->
          step.set(state.with(replica.inStep(changed.synchronised())));
      case StatusEvent.ChangesHeld held -> DeviceCorrection.held(step, held.cib());
      case StatusEvent.DiskChanged changed ->
          SickNodes.replicaChanged(step, replica.withDisk(changed.fault()));
      case StatusEvent.NoticesChanged changed ->
          SickNodes.replicaChanged(step, replica.with(changed.notices()));
      case StatusEvent.AttributesArrived arrived -> {
        step.set(state.attributed(Optional.of(arrived.values())));
        WatchdogFencing.announce(step);
      }
      case StatusEvent.AttributeChanged changed -> attributeChanged(step, changed);
      case StatusEvent.DaemonLost(Service daemon) -> lost(step, daemon);
      case StatusEvent.TimeSeen(long seconds) -> step.set(state.with(state.capacity().at(seconds)));
      case StatusEvent.ViewChanged(View view) -> FenceDeviceConfig.viewChanged(step, view);
      case StatusEvent.FaultsChanged _ -> SickNodes.report(step);
      case StatusEvent.WatchdogChanged _ -> WatchdogFencing.announce(step);
      case StatusEvent.ShutdownAnnounced(Optional<Long> since) ->
          step.setAttribute(step.self(), StatusView.SHUTDOWN, since.map(String::valueOf));
      case StatusEvent.PeerChanged changed -> PeerWriter.write(step, changed.change());
      case StatusEvent.HistoryChanged changed -> HistoryWriter.write(step, changed.change());
      case StatusEvent.LedgerChanged changed ->
          step.propose(
              Purpose.LEDGER,
              LedgerSection.edits(
                  changed.entries(),
                  changed.claims(),
                  step.self(),
                  step.scope().join().seen().number()));
      case StatusEvent.LedgerWanted _ -> LedgerTakeover.open(step);
      case StatusEvent.PlanStarted plan -> NodePlaces.planStarted(step, plan);
      case StatusEvent.EditPlanned planned -> edit(step, planned.edit());
      case StatusEvent.NodeLetGo(NodeName node) -> PeerWriter.letGo(step, node);
      case StatusEvent.ResultSeen(SeenResult result) -> resultSeen(step, result);
      case StatusEvent.StatesWritten _ -> FailureCounter.catchUp(step);
      case StatusEvent.DeviceRetryDue(String device) -> DeviceRetries.due(step, device);
      case StatusEvent.DevicesDue _ -> FenceDeviceConfig.push(step);
      case StatusEvent.AttributesDue _ -> TransientAttributesWriter.keep(step);
      case StatusEvent.FaultsDue _ -> SickNodes.record(step);
    }
    return step.end();
  }

  private static void cibChanged(StatusStep step, StatusEvent.CibChanged changed) {
    Cib before = step.cib();
    step.set(step.state().holding(changed.cib(), changed.nowSeconds()));
    HistoryWriter.cibChanged(step, before);
    NodeListing.cibChanged(step, before, changed.cib());
    CleanedFailures.cibChanged(step, before, changed.cib());
    DeletedResources.cibChanged(step, before, changed.cib());
    PlanReasons.cibChanged(step, before);
  }

  private static void attributeChanged(StatusStep step, StatusEvent.AttributeChanged changed) {
    TransientAttributesWriter.changed(step, changed.node(), changed.name(), changed.value());
    SickNodes.attributeChanged(step, changed);
    if (changed.value().isEmpty()) {
      FailureCounter.cleared(step, changed.node(), changed.name());
    }
  }

  /** Forgets what is not known any more once a daemon has gone. */
  private static void lost(StatusStep step, Service daemon) {
    switch (daemon) {
      case CIB -> SickNodes.replicaChanged(step, StatusState.Replica.ABSENT);
      case ATTRIBUTES -> step.set(step.state().attributed(Optional.empty()));
      case FENCER -> step.set(step.state().pushing(Optional.empty()));
      case EXECUTOR, SCHEDULER -> {}
    }
  }

  private static void edit(StatusStep step, PlanTask.Edit edit) {
    switch (edit) {
      case PlanTask.ForgetGuest(NodeName guest) -> RemoteFencing.forget(step, guest);
      case PlanTask.ClearFailures(NodeName node, String resource) ->
          FailureCounter.clear(step, resource, node);
      case PlanTask.StoreDuties(ImmutableList<Duty> duties) ->
          step.propose(Purpose.UPKEEP, DutySection.replacement(duties));
      case PlanTask.EndDuties(ImmutableList<Duty> duties) ->
          step.propose(Purpose.UPKEEP, DutySection.removal(duties));
      case PlanTask.ForgetResource(NodeName node, String resource) ->
          step.propose(Purpose.UPKEEP, HistoryEdits.drop(step.idOf(node), node, resource));
    }
  }

  private static void resultSeen(StatusStep step, SeenResult result) {
    if (!result.isAsExpected()) {
      FailureCounter.count(step, result);
    }
    DeviceRetries.seen(step, result);
    PromotionHolds.seen(step, result);
  }
}
