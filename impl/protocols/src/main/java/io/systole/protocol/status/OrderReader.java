package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.history.RunningOperations;
import io.systole.cib.values.Values;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.operations.Order;
import io.systole.protocol.operations.OrdersEvent;
import io.systole.protocol.operations.OrdersEvent.Executed.Form;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads orders and the executor's answers, and builds the orders that the DC sends. */
public record OrderReader(StatusState status, NodeName self) {

  public static Order order(Epoch epoch, NodeName to, TransitionKey key, Element operation) {
    String admitted = meta(operation, OperationOrder.ADMITTED);
    Task task = taskOf(operation);
    boolean recurs = Values.integer(meta(operation, "CRM_meta_interval"), 0) != 0;
    boolean counted = admitted.equals("true");
    // Don't show the operation as pending if the DC runs an older release. That DC would mistake
    // the later removal of the pending entry for a cleanup.
    boolean shown =
        !admitted.isEmpty()
            && !recurs
            && task != Task.DELETE
            && Values.strictFlag(meta(operation, "CRM_meta_record_pending")).orElse(true);
    Order.Kind kind = recurs ? Order.Kind.MONITOR : Order.Kind.OPERATION;
    Order.Display display = counted ? Order.Display.ALWAYS : Order.Display.IF_PLACE_IS_FREE;
    boolean leavesNone = task == Task.NOTIFY || task == Task.DELETE || task == Task.CANCEL;
    return new Order(
        epoch,
        to,
        key,
        counted ? kind : Order.Kind.PROBE,
        shown ? display : Order.Display.NEVER,
        operation.child("primitive").isPresent() && !leavesNone,
        operation);
  }

  /** Builds the order for a plan's action that the ledger has admitted as {@code intent}. */
  public Order order(Epoch epoch, LedgerEntry intent, GraphAction action) {
    LedgerEntry.Call call = intent.call();
    boolean counted =
        !call.isProbe() || status.capacity().limits().placesOf(call.node()).withProbes();
    Element operation =
        OperationOrder.withParameter(
                action.element(), OperationOrder.ADMITTED, Boolean.toString(counted))
            .without(LedgerXmlNames.KEPT)
            .without(LedgerXmlNames.URGENT)
            .without(LedgerXmlNames.REPLANS)
            .without(LedgerXmlNames.PRIORITY)
            .with("transition-key", intent.key().toString());
    return order(epoch, call.performer(), intent.key(), operation);
  }

  public static boolean cancels(Order order) {
    return taskOf(order.operation()) == Task.CANCEL;
  }

  /** Whether an order may start, promote or migrate a resource. Fence devices don't count. */
  public static boolean activates(Order order) {
    Element operation = order.operation();
    return taskOf(operation).activates()
        && operation.children("primitive").stream()
            .noneMatch(primitive -> ResourceHistoryElements.agentOf(primitive).isFenceDevice());
  }

  /**
   * Returns the operation's XML for the executor. For a remote node, adds the highest call id in
   * that node's history, so that a new host can continue the numbering.
   */
  public Element forExecutor(Order order) {
    return RemoteNodeWriter.numbered(status.cib(), order.operation());
  }

  public OrdersEvent executed(TransitionKey key, int rc, Element result) {
    Form form;
    if (result.children().isEmpty()) {
      boolean notification =
          result.has(LedgerSection.LAST_NOTIFICATION) && entryOf(status.cib(), key).isPresent();
      form = notification ? Form.NOTIFICATION : Form.NOTHING;
    } else {
      boolean fenced = RemoteFencing.isFenced(status.cib(), nodeOf(result, self));
      form = fenced ? Form.ENTRIES_OF_FENCED_NODE : Form.ENTRIES;
    }
    return new OrdersEvent.Executed(key, rc, form, result);
  }

  /** Whether the executor's whole history has a resource that may be active on this node. */
  public boolean holdsAnything(Element history) {
    return StoppedResourcesCheck.anyMayBeActive(HistoryWriter.own(status.cib(), self, history));
  }

  /** Finds the orders that are running or have ended, and those that the executor has lost. */
  public OrdersEvent.HistoryArrived.Keys keysIn(Element history, Collection<Order> outstanding) {
    List<OperationRecord> entries = history.descendants().map(OperationRecord::new).toList();
    Set<TransitionKey> known = keys(entries.stream().flatMap(entry -> entry.key().stream()));
    return new OrdersEvent.HistoryArrived.Keys(
        keys(entries.stream().filter(OperationRecord::isPending).flatMap(e -> e.key().stream())),
        keys(outstanding.stream().filter(order -> hasEnded(history, order)).map(Order::key)),
        keys(
            RunningOperations.reported(status.cib().root()).stream()
                .filter(intent -> intent.call().performer().equals(self))
                .map(LedgerEntry::key)
                .filter(key -> !known.contains(key))));
  }

  private static ImmutableSortedSet<TransitionKey> keys(Stream<TransitionKey> keys) {
    return keys.collect(ImmutableSortedSet.toImmutableSortedSet(Comparator.naturalOrder()));
  }

  private static boolean hasEnded(Element history, Order order) {
    String resource = resourceOf(order);
    return history
        .descendants()
        .anyMatch(one ->
            one.id().equals(resource)
                && ResourceHistoryElements.successOf(order.key(), one).isPresent());
  }

  static Optional<LedgerEntry> entryOf(Cib cib, TransitionKey key) {
    return LedgerSection.read(cib.status()).stream()
        .filter(intent -> intent.key().equals(key))
        .findFirst();
  }

  static NodeName nodeOf(Element result, NodeName self) {
    return result.children().getFirst().attribute("on_node").map(NodeName::new).orElse(self);
  }

  private static Task taskOf(Element operation) {
    return Task.of(operation.attribute("operation", ""));
  }

  static String resourceOf(Order order) {
    return order.operation().child("primitive").map(Element::id).orElse("");
  }

  static String meta(Element operation, String name) {
    return operation.child("attributes").flatMap(all -> all.attribute(name)).orElse("");
  }
}
