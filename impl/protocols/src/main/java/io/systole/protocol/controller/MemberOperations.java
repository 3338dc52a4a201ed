package io.systole.protocol.controller;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableList;
import io.systole.cib.CibEdit;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.Intent;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.history.StatusHistories;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerMessage.OperationOrdered;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.join.JoinEvent;
import io.systole.protocol.join.MemberPhase;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Runs the DC's orders on a member, and writes their results into the CIB. */
final class MemberOperations {

  private MemberOperations() {}

  static void ordered(StepContext step, NodeName sender, OperationOrdered order) {
    if (mayOrder(step, sender, order.epoch(), order.to())) {
      step.set(step.state().withOrders(step.state().orders().with(order)));
      pass(step, order);
      PendingEntries.ordered(step, order);
    }
  }

  /** Whether this node accepts an order. If not, the step is refused with the reason. */
  static boolean mayOrder(StepContext step, NodeName sender, Epoch epoch, NodeName to) {
    if (!to.equals(step.self())) {
      step.refuse(ControllerRefusal.NOT_ADDRESSED);
      return false;
    }
    if (epoch.compareTo(step.state().seen()) < 0) {
      step.refuse(ControllerRefusal.OLD_EPOCH);
      return false;
    }
    if (!epoch.coordinator().equals(sender)) {
      step.refuse(ControllerRefusal.NOT_FROM_DC);
      return false;
    }
    boolean confirmed =
        step.state().join().phase() == MemberPhase.CONFIRMED
            && step.state().join().offer().filter(epoch::equals).isPresent();
    if (!confirmed) {
      step.refuse(ControllerRefusal.NOT_CONFIRMED);
    }
    return confirmed;
  }

  /** Hands an order to the executor. While there is none, the order waits. */
  private static void pass(StepContext step, OperationOrdered order) {
    if (!step.state().daemons().has(Service.EXECUTOR)) {
      return;
    }
    Element operation = RemoteNodeWriter.numbered(step, order.operation());
    step.emit(
        operation.attribute("operation", "").equals("cancel")
            ? new ControllerEffect.CancelOperation(order.epoch(), order.key(), operation)
            : new ControllerEffect.Execute(order.epoch(), order.key(), operation));
  }

  /** The executor answers, for the first time or again: what it knows comes before all else. */
  static void connected(StepContext step) {
    Participation.await(step, Service.EXECUTOR);
    step.emit(new ControllerEffect.AskHistory(step.state().seen()));
  }

  /** The join sequence wants the whole history in the CIB. */
  static void askHistory(StepContext step, Epoch round) {
    step.set(step.state().withOrders(step.state().orders().awaitingHistory(Optional.of(round))));
    if (step.state().daemons().has(Service.EXECUTOR)) {
      connected(step);
    }
  }

  static void historyTold(StepContext step, Element told) {
    Optional<Element> known = step.state().daemons().cib().nodeState(step.self());
    Element own = told.withoutChildren(child -> child.is(RemoteNodeWriter.HISTORY));
    CleanedFailures.historyTold(step, step.self(), own);
    Element history = ShutdownLockWriter.kept(CleanedFailures.without(own, known), known);
    List<CibEdit> outdated = PendingEntries.historyTold(step, told);
    MemberOrders orders = step.state().orders();
    Epoch seen = step.state().seen();
    boolean forRound =
        orders.historyFor().filter(seen::equals).isPresent()
            || step.state().proposals().holdsHistoryOf(seen);
    CibProposer.dropResults(step);
    step.set(
        step.state()
            .withOrders(
                orders.awaitingHistory(Optional.empty()).holding(OwnFencing.holds(history))));
    Optional<String> conflict = WatchdogFencing.conflict(step);
    if (conflict.isPresent() && !step.state().orders().holding()) {
      step.set(step.state().withOrders(step.state().orders().gone()));
      step.emit(new ControllerEffect.EndMisconfigured(conflict.get()));
      return;
    }
    Participation.historyReceived(step);
    CibProposer.want(
        step,
        forRound ? Purpose.HISTORY : Purpose.RESULTS,
        ImmutableList.<CibEdit>builder()
            .addAll(outdated)
            .addAll(
                HistoryEdits.replace(
                    NodeIds.of(step, step.self()),
                    step.self(),
                    NodePlaces.writtenTo(history, step.constants().places())))
            .addAll(RemoteNodeWriter.reconciled(step, told))
            .build());
    for (OperationOrdered order : orders.outstanding().values()) {
      // An executor that was restarted may have forgotten the epoch that replaced the order's DC.
      boolean replaced = order.epoch().compareTo(seen) < 0;
      if (replaced || hasEnded(told, order)) {
        step.set(step.state().withOrders(step.state().orders().without(order.key())));
      } else {
        pass(step, order);
      }
    }
    if (!forRound && hasDropped(step, told)) {
      // Only a round proves to the DC that an order will never end.
      step.state()
          .join()
          .offer()
          .ifPresent(round -> step.stepJoin(new JoinEvent.RoundRefused(round)));
    }
  }

  /**
   * Whether an operation that the CIB shows as pending has gone without a result, and is not
   * ordered again. A restarted executor drops the orders of earlier epochs before anybody listens.
   */
  private static boolean hasDropped(StepContext step, Element told) {
    Set<TransitionKey> known =
        told.descendants()
            .flatMap(entry -> new OperationRecord(entry).key().stream())
            .collect(toImmutableSet());
    return RunningOperations.reported(step.state().daemons().cib().root()).stream()
        .filter(intent -> intent.call().performer().equals(step.self()))
        .anyMatch(
            intent -> !known.contains(intent.key()) && outstanding(step, intent.key()).isEmpty());
  }

  private static boolean hasEnded(Element told, OperationOrdered order) {
    String resource = resource(order.operation());
    return told.descendants()
        .anyMatch(history ->
            history.id().equals(resource)
                && StatusHistories.successOf(order.key(), history).isPresent());
  }

  static void executed(StepContext step, ControllerEvent.Executed executed) {
    TransitionKey key = executed.key();
    Optional<OperationOrdered> order = outstanding(step, key);
    ImmutableList<CibEdit> unshown = over(step, key);
    if (executed.result().children().isEmpty()) {
      withoutEntry(step, executed, unshown);
      return;
    }
    NodeName node =
        executed
            .result()
            .children()
            .getFirst()
            .attribute("on_node")
            .map(NodeName::new)
            .orElse(step.self());
    if (order.isEmpty() && RemoteFencing.isFenced(step, node)) {
      results(step, unshown);
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    Optional<Element> known =
        SeenResult.resource(step.state().daemons().cib().nodeState(node), executed.result().id());
    Optional<String> lock =
        order.isPresent()
            ? order.get().operation().attribute(Intent.LOCK)
            : recorded(step, key).map(intent -> intent.details().meta().get(Intent.LOCK));
    Element result = ShutdownLockWriter.written(executed.result(), lock, known);
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.add(HistoryEdits.add(NodeIds.of(step, node), node, result)).addAll(unshown);
    edits.addAll(RemoteNodeWriter.after(step, result));
    RemoteNodeWriter.alive(step, node, result).ifPresent(edits::add);
    boolean connection = RemoteConnections.isConnection(result);
    if (result.children("lrm_rsc_op").stream()
        .anyMatch(entry -> endsRecurring(entry, connection))) {
      edits.addAll(HistoryEdits.remove(step, node, result.id(), MemberOperations::recurs));
    }
    if (order.isEmpty()
        || !key.expects(executed.rc())
        || !ResultGathering.gathers(step, order.get(), edits.build())) {
      results(step, edits.build());
    }
  }

  /**
   * A notification has ended, or an order that never ran. The end of a recorded notification goes
   * into the CIB, where it also reaches a later DC.
   */
  private static void withoutEntry(
      StepContext step, ControllerEvent.Executed executed, ImmutableList<CibEdit> unshown) {
    Optional<NodeName> node =
        executed.result().has(LedgerSection.LAST_NOTIFICATION)
            ? recorded(step, executed.key()).map(intent -> intent.call().node())
            : Optional.empty();
    node.ifPresent(there ->
        results(
            step,
            ImmutableList.of(HistoryEdits.add(NodeIds.of(step, there), there, executed.result()))));
    results(step, unshown);
    if (node.isEmpty()) {
      end(step, executed.key(), executed.rc());
    }
  }

  /** The ledger's entry of an order. It outlasts the round, and this controller. */
  private static Optional<Intent> recorded(StepContext step, TransitionKey key) {
    return LedgerSection.read(step.state().daemons().cib().status()).stream()
        .filter(intent -> intent.key().equals(key))
        .findFirst();
  }

  /** Forgets an order. Returns the edits that remove its pending entry. */
  private static ImmutableList<CibEdit> over(StepContext step, TransitionKey key) {
    ImmutableList<CibEdit> unshown = PendingEntries.ended(step, key);
    step.set(step.state().withOrders(step.state().orders().without(key)));
    return unshown;
  }

  /** An order of a later plan has reached a new executor first. The DC has to plan again. */
  static void outdated(StepContext step, TransitionKey key) {
    if (outstanding(step, key).isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    results(step, over(step, key));
    end(step, key, GraphAction.RC_NOT_DONE);
  }

  /** Whether the executor has ended the resource's recurring operations before this entry's. */
  static boolean endsRecurring(Element entry, boolean ofConnection) {
    return OperationKey.once(entry.attribute("operation", "")).endsRecurring(ofConnection);
  }

  static boolean recurs(Element operation) {
    return !operation.attribute("interval", "0").equals("0")
        && !operation.id().endsWith("_last_failure_0");
  }

  /** The node whose history has the result of an order: this one, or a remote one. */
  private static NodeName place(StepContext step, Optional<OperationOrdered> order) {
    return order
        .map(OperationOrdered::operation)
        .flatMap(RemoteConnections::target)
        .orElse(step.self());
  }

  /** Proposes results. If too many edits wait, it proposes the whole history later instead. */
  static void results(StepContext step, ImmutableList<CibEdit> edits) {
    if (step.state().proposals().waiting().size() < ProposalQueue.MAX_WAITING) {
      CibProposer.want(step, Purpose.RESULTS, edits);
    } else {
      connected(step);
    }
  }

  /** Reports to the DC the end of an order that leaves no history entry. */
  private static void end(StepContext step, TransitionKey key, int rc) {
    step.multicast(new ControllerMessage.OrderEnded(step.state().seen(), key, rc));
  }

  static void cancelled(StepContext step, TransitionKey key) {
    Optional<OperationOrdered> order = outstanding(step, key);
    if (order.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    step.set(step.state().withOrders(step.state().orders().without(key)));
    Element operation = order.get().operation();
    String interval = meta(operation, "CRM_meta_interval");
    String name = meta(operation, "CRM_meta_operation");
    String resource = resource(operation);
    results(
        step,
        HistoryEdits.remove(
            step,
            place(step, order),
            resource,
            entry ->
                recurs(entry)
                    && entry.attribute("operation", "").equals(name)
                    && entry.attribute("interval", "").equals(interval)));
    end(step, key, 0);
  }

  static void forgotten(StepContext step, TransitionKey key, String resource) {
    NodeName node = place(step, outstanding(step, key));
    step.set(step.state().withOrders(step.state().orders().without(key)));
    results(step, HistoryEdits.drop(NodeIds.of(step, node), node, resource));
    end(step, key, 0);
  }

  /** The executor does not do it: that is a result, too, so that the DC need not wait in vain. */
  static void refused(StepContext step, ControllerEvent.ExecuteRefused refused) {
    Optional<OperationOrdered> order = outstanding(step, refused.key());
    if (order.isEmpty()) {
      step.refuse(ControllerRefusal.NOT_ASKED);
      return;
    }
    results(step, over(step, refused.key()));
    if (order.get().epoch().compareTo(step.state().seen()) < 0) {
      return;
    }
    NodeName node = place(step, order);
    Optional<Element> failure = HistoryEdits.notDone(node, order.get(), refused.reason());
    if (failure.isPresent()) {
      results(
          step, ImmutableList.of(HistoryEdits.add(NodeIds.of(step, node), node, failure.get())));
    } else {
      end(step, refused.key(), GraphAction.RC_NOT_DONE);
    }
  }

  private static Optional<OperationOrdered> outstanding(StepContext step, TransitionKey key) {
    return Optional.ofNullable(step.state().orders().outstanding().get(key));
  }

  private static String resource(Element operation) {
    return operation.child("primitive").map(Element::id).orElse("");
  }

  static String meta(Element operation, String name) {
    return operation
        .child("attributes")
        .flatMap(attributes -> attributes.attribute(name))
        .orElse("");
  }
}
