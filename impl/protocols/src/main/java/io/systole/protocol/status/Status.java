package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionGraph;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.resources.FenceDevices;
import io.systole.kernel.Draft;
import io.systole.kernel.Epoch;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.operations.OrderAdmissionLimits;
import io.systole.protocol.planning.NodeAttribute;
import io.systole.protocol.planning.PlannerEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Keeps the controller's copy of the CIB and of the node attributes. Turns the decisions of other
 * machines into edits of the CIB.
 *
 * <p>Spec: {@code StatusNode}.
 *
 * @param watchdogTimeout the timeout of this node's watchdog; zero without a watchdog
 * @param ownOptions the options that the cluster sets itself, such as {@code dc-version}
 * @param places this node's own limit on how many operations it runs at once
 */
public record Status(
    NodeName self,
    Duration watchdogTimeout,
    ImmutableSortedMap<ClusterOption, String> ownOptions,
    OrderAdmissionLimits.Places places)
    implements Machine<StatusState, StatusEvent, StatusEffect> {

  @Override
  public Step<StatusState, StatusEffect> step(StatusState state, StatusEvent event) {
    Draft<StatusState, StatusEffect> draft = new Draft<>(state);
    Cib cib = state.cib();
    StatusState.Replica replica = state.replica();
    switch (event) {
      case StatusEvent.CibChanged changed -> cibChanged(draft, changed);
      case StatusEvent.ReplicaChanged changed ->
          draft.set(state.withReplica(replica.withSynchronised(changed.synchronised())));
      case StatusEvent.ChangesHeld held -> changesHeld(draft, held);
      case StatusEvent.DiskChanged changed ->
          replicaChanged(draft, replica.withDisk(changed.fault()));
      case StatusEvent.NoticesChanged changed ->
          replicaChanged(draft, replica.withNotices(changed.notices()));
      case StatusEvent.AttributesArrived arrived -> {
        draft.set(state.withAttributes(Optional.of(arrived.values())));
        announceWatchdog(draft, arrived.watchdogResetTime());
      }
      case StatusEvent.AttributeChanged changed -> attributeChanged(draft, changed);
      case StatusEvent.DaemonLost(LocalDaemon daemon) -> lost(draft, daemon);
      case StatusEvent.TimeSeen(long seconds) ->
          draft.set(state.withCapacity(state.capacity().withNowSeconds(seconds)));
      case StatusEvent.ViewChanged(Optional<View> before, View view) -> {
        // Only a node with quorum may use the watchdog device, so send the fence devices again.
        if (before.filter(old -> old.quorate() != view.quorate()).isPresent()) {
          draft.set(state.withPushed(Optional.empty()));
        }
      }
      case StatusEvent.FaultsChanged changed -> {
        draft.set(state.withDaemonFault(changed.daemonFault()));
        reportFaults(draft);
      }
      case StatusEvent.WatchdogChanged(Duration resetTime) -> announceWatchdog(draft, resetTime);
      case StatusEvent.ShutdownAnnounced(Optional<Long> since) ->
          draft.emit(
              new StatusEffect.UpdateAttribute(
                  self, NodeReader.SHUTDOWN, since.map(String::valueOf)));
      case StatusEvent.RoundCompleted round ->
          JoinResultWriter.write(cib, round, ownOptions).forEach(draft::emit);
      case StatusEvent.PeerChanged peer ->
          PeerStateWriter.write(state, peer.ids(), peer.change()).forEach(draft::emit);
      case StatusEvent.HistoryChanged history ->
          new HistoryWriter(cib, history.ids(), places)
              .write(history.change(), state.cibAtSeconds())
              .forEach(draft::emit);
      case StatusEvent.LedgerChanged(var entries, var claims, Epoch epoch) ->
          draft.emit(
              new StatusEffect.Propose(
                  EditPurpose.LEDGER,
                  "",
                  LedgerSection.edits(entries, claims, self, epoch.number())));
      case StatusEvent.LedgerWanted wanted -> openLedger(draft, wanted.members());
      case StatusEvent.PlanStarted(TransitionGraph graph, long nowSeconds, var members) -> {
        var limits = NodeActionLimits.limits(state, graph, members);
        draft.set(
            state.withCapacity(state.capacity().withLimits(limits).withNowSeconds(nowSeconds)));
      }
      case StatusEvent.EditPlanned planned ->
          edit(state, planned.ids(), planned.edit()).forEach(draft::emit);
      case StatusEvent.NodeLetGo(NodeName node, NodeIds ids) ->
          draft.emit(
              new StatusEffect.Propose(
                  EditPurpose.SHUTDOWN,
                  node.value(),
                  ImmutableList.of(NodeStates.mayGo(ids.of(cib, node), node))));
      case StatusEvent.DevicesDue due -> FenceDeviceConfig.push(draft, self, due);
      case StatusEvent.AttributesDue due -> copyAttributes(draft, due);
    }
    return Step.to(
        draft.state(), Iterables.filter(draft.step().effects(), effect -> !hasNoEdits(effect)));
  }

  private static boolean hasNoEdits(StatusEffect effect) {
    return (effect instanceof StatusEffect.Propose propose && propose.edits().isEmpty())
        || (effect instanceof StatusEffect.Configure configure && configure.edits().isEmpty());
  }

  private void cibChanged(Draft<StatusState, StatusEffect> draft, StatusEvent.CibChanged changed) {
    Cib before = draft.state().cib();
    Cib after = changed.cib();
    NodeIds ids = changed.ids();
    draft.set(draft.state().holding(after, changed.nowSeconds()));
    // The cluster's CIB can give this node a new id, and give the old id to another node. So change
    // the id in any results that were queued before this CIB arrived.
    if (changed.editsWait()
        && !draft.state().replica().synchronised()
        && !ids.ofMember(before, self).equals(ids.ofMember(after, self))) {
      draft.emit(
          new StatusEffect.RenumberResults(ids.ofMember(before, self), ids.ofMember(after, self)));
    }
    // If an administrator has edited the nodes section, the DC corrects it before planning.
    changed
        .members()
        .filter(_ -> !before.section(CibSection.NODES).equals(after.section(CibSection.NODES)))
        .ifPresent(members ->
            draft.emit(new StatusEffect.Configure(NodeEntryWriter.entries(after, ids, members))));
    if (changed.confirmed()) {
      CleanedFailures.removed(before, after, self).forEachOrdered(draft::emit);
      if (DeletedResources.anyWithoutHistory(before, after, self)) {
        draft.emit(new StatusEffect.AskHistory());
      }
    }
    changed
        .expected()
        .ifPresent(
            expected -> CibChangeReader.read(before, draft.state(), expected).forEach(draft::emit));
  }

  private void changesHeld(Draft<StatusState, StatusEffect> draft, StatusEvent.ChangesHeld held) {
    StatusState old = draft.state();
    draft.set(old.withReplica(old.replica().withHeld(held.cib())).withPushed(Optional.empty()));
    if (held.cib().isEmpty()
        || held.unreachable().isEmpty()
        || FenceDeviceConfig.devices(draft.state(), self)
            .equals(FenceDeviceConfig.devices(old, self))) {
      return;
    }
    held.fencer().ifPresent(due -> FenceDeviceConfig.push(draft, self, due));
    draft.emit(
        new StatusEffect.FenceAgain(
            SortedCollections.only(
                held.unreachable().get(), node -> !NodeStates.isExpectedDown(old.cib(), node)),
            !FenceDevices.all(old.cib().root()).isEmpty()));
  }

  private void replicaChanged(Draft<StatusState, StatusEffect> draft, StatusState.Replica next) {
    StatusState.Replica old = draft.state().replica();
    draft.set(draft.state().withReplica(next));
    if (!next.disk().equals(old.disk()) || !next.notices().equals(old.notices())) {
      reportFaults(draft);
    }
  }

  private void attributeChanged(
      Draft<StatusState, StatusEffect> draft, StatusEvent.AttributeChanged changed) {
    NodeName node = changed.node();
    String name = changed.name();
    if (draft.state().attributes().isPresent()) {
      draft.set(draft.state().withAttribute(node, name, changed.value()));
      draft.emit(
          new StatusEffect.Plan(new PlannerEvent.AttributeSeen(new NodeAttribute(node, name))));
    }
    // Set this node's fault attributes again. The DC deletes them if this node seems down.
    if (node.equals(self) && FaultAttributes.wanted(draft.state()).containsKey(name)) {
      reportFaults(draft);
    }
    if (changed.leading() && name.equals(NodeState.DISK_FAULT) && changed.value().isPresent()) {
      draft.emit(new StatusEffect.StartDiskGrace());
    }
    // Until a fenced node has joined again, each round deletes its attributes, even after its boot.
    if (node.equals(self) && WatchdogAttributes.includes(name) && changed.value().isEmpty()) {
      announceWatchdog(draft, changed.watchdogResetTime());
    }
    if (changed.dc() && changed.value().isEmpty()) {
      CleanedFailures.ofDeletedCount(draft.state().cib(), node, name).forEachOrdered(draft::emit);
    }
  }

  private void lost(Draft<StatusState, StatusEffect> draft, LocalDaemon daemon) {
    switch (daemon) {
      case CIB -> replicaChanged(draft, StatusState.Replica.ABSENT);
      case ATTRIBUTES -> draft.set(draft.state().withAttributes(Optional.empty()));
      case FENCER -> draft.set(draft.state().withPushed(Optional.empty()));
      case EXECUTOR, SCHEDULER -> {}
    }
  }

  private void reportFaults(Draft<StatusState, StatusEffect> draft) {
    FaultAttributes.corrections(draft.state(), self).forEach(draft::emit);
  }

  private void announceWatchdog(Draft<StatusState, StatusEffect> draft, Duration resetTime) {
    WatchdogAttributes.announce(draft.state(), self, watchdogTimeout, resetTime)
        .forEach(draft::emit);
  }

  private static void openLedger(Draft<StatusState, StatusEffect> draft, Set<NodeName> members) {
    StatusState state = draft.state();
    Cib cib = state.cib();
    draft.set(
        state.withCapacity(
            state
                .capacity()
                .withReported(NodeActionLimits.reported(cib, members))
                .withLimits(NodeActionLimits.NO_PLAN)));
    draft.emit(
        new StatusEffect.UpdateLedger(
            new LedgerEvent.LedgerOpened(
                LedgerSection.read(cib.status()), RunningOperations.reported(cib.root()))));
  }

  private static List<StatusEffect> edit(
      StatusState state, NodeIds ids, ExecutablePlanAction.Edit edit) {
    return switch (edit) {
      case ExecutablePlanAction.ForgetGuest(NodeName guest) ->
          RemoteFencing.forget(ids.of(state.cib(), guest), guest);
      case ExecutablePlanAction.ClearFailures(NodeName node, String resource) ->
          CleanedFailures.clear(state, node, resource);
      case ExecutablePlanAction.StoreDuties(ImmutableList<Duty> duties) ->
          List.of(StatusEffect.upkeep(DutySection.replacement(duties)));
      case ExecutablePlanAction.EndDuties(ImmutableList<Duty> duties) ->
          List.of(StatusEffect.upkeep(DutySection.removal(duties)));
      case ExecutablePlanAction.ForgetResource(NodeName node, String resource) ->
          List.of(
              StatusEffect.upkeep(HistoryEdits.drop(ids.of(state.cib(), node), node, resource)));
    };
  }

  private static void copyAttributes(
      Draft<StatusState, StatusEffect> draft, StatusEvent.AttributesDue due) {
    StatusState state = draft.state();
    if (state.attributes().isPresent()) {
      draft.emit(
          StatusEffect.upkeep(
              TransientAttributesWriter.corrections(state, due.ids(), due.members())));
      draft.emit(
          new StatusEffect.Configure(WatchdogAttributes.missing(state, due.ids(), due.members())));
    }
  }
}
