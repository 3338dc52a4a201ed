package io.systole.protocol.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ParameterDigest;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * An executor's history as the CIB's status section shows it, with Pacemaker's names, ids and
 * digests.
 *
 * <p>Source: Pacemaker Explained, chapter "Status", and the documents of Pacemaker's own regression
 * tests.
 */
public final class HistoryInCibFormat {

  private static final String FEATURE_SET = "3.20.5";

  private static final String META = "CRM_meta_";
  private static final String TIMEOUT = "CRM_meta_timeout";

  /** Parameters that the cluster adds. {@code pcmk_external_ip} is a bundle replica's address. */
  private static final ImmutableSet<String> ADDED_BY_THE_CLUSTER =
      ImmutableSet.of("crm_feature_set", "id", "pcmk_external_ip");

  private HistoryInCibFormat() {}

  /**
   * Returns the histories of all resources. Calls that have no result yet are shown as pending. A
   * history can be incomplete: after a clean-up, for example, a running resource has no results.
   * The XML attribute {@code claim} then records that the resource might be active or promoted.
   */
  public static Element resources(ExecutorState state, NodeName node) {
    Element.Builder all = Element.builder("lrm_resources");
    for (ManagedResource resource : state.resources().values()) {
      ImmutableList<Element> operations = operations(resource, node);
      boolean claims = hidesClaim(resource);
      if (claims || !operations.isEmpty()) {
        Element shown =
            notified(resource(resource.id(), resource.agent(), operations), resource.history());
        Element.Builder known = shown.toBuilder();
        known.attribute(OperationRecord.CANCELLED_CALL, cancelledCall(resource));
        if (claims) {
          known.attribute(LocalClaim.ATTRIBUTE, resource.claim().word());
        }
        Element whole = known.build();
        all.child(resource.holdingOrder().map(order -> contained(whole, order)).orElse(whole));
      }
    }
    return all.build();
  }

  /**
   * The call id of a monitor that failed and was then canceled. Without this id, the scheduler
   * would think that the monitor still runs. Empty once a start or stop, for example, has followed.
   */
  private static Optional<String> cancelledCall(ManagedResource resource) {
    History history = resource.history();
    return history
        .failure()
        .filter(failure -> failure.order().operation().isRecurring())
        .filter(failure -> !resource.recurring().containsKey(failure.order().operation()))
        .filter(_ -> history.endsWithFailure())
        .map(failure -> Long.toString(failure.callId()));
  }

  /**
   * Whether the history fails to show that the resource might be active or promoted. An empty
   * history shows neither. A failed operation does not show that the resource is still promoted.
   */
  private static boolean hidesClaim(ManagedResource resource) {
    return resource
        .history()
        .last()
        .map(last -> resource.claim() == LocalClaim.PROMOTED && last.isFailure())
        .orElse(resource.claim() != LocalClaim.NONE);
  }

  /** Lists the resources that might be active here, as {@code <lrm_resource claim="..."/>}. */
  public static ImmutableList<Element> claims(ExecutorState state) {
    return state.resources().values().stream()
        .filter(resource -> resource.claim() != LocalClaim.NONE)
        .map(held ->
            resource(held.id(), held.agent(), ImmutableList.of())
                .with(LocalClaim.ATTRIBUTE, held.claim().word()))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * Returns the {@code <lrm_resource>} for one result, with its entry and, if it failed, a failure
   * entry. For a notification or a cancelled call the element has no children.
   */
  public static Element result(RecordedResult entry, NodeName node) {
    OperationOrder order = entry.order();
    History only =
        entry.outcome().opStatus() == Outcome.CANCELLED ? History.EMPTY : History.EMPTY.with(entry);
    ImmutableList<Element> operations = operations(order.resource(), only, node);
    return contained(notified(resource(order.resource(), order.agent(), operations), only), order);
  }

  /** The {@code <lrm_resource>} for a pending order. Its call id is -1, as in Pacemaker. */
  public static Element pending(OperationOrder order, NodeName node, long sinceMillis) {
    RecordedResult entry =
        new RecordedResult(
            -1, order, Outcome.UNDER_WAY, new RecordedResult.Times(sinceMillis, 0, 0));
    return resource(order.resource(), order.agent(), ImmutableList.of(pendingEntry(entry, node)));
  }

  /** A pending operation gets a separate XML id, so that it does not replace the last result. */
  private static Element pendingEntry(RecordedResult entry, NodeName node) {
    OperationOrder order = entry.order();
    return operation(order.resource() + "_pending_" + order.operation(), entry, node);
  }

  private static Element notified(Element resource, History history) {
    return history
        .notified()
        .map(key -> resource.with(LedgerSection.LAST_NOTIFICATION, key.toString()))
        .orElse(resource);
  }

  /**
   * Adds the name of a guest node's container resource. The scheduler needs it after the guest node
   * and the container have been deleted from the configuration.
   */
  private static Element contained(Element resource, OperationOrder order) {
    String container = order.parameters().get(META + "container");
    return container == null ? resource : resource.with("container", container);
  }

  /**
   * The digest by which the scheduler detects changed parameters. It covers the resource's
   * parameters, and for a recurring operation also the timeout.
   */
  public static String digest(OperationOrder order) {
    return digest(order.parameters(), order.operation().isRecurring());
  }

  /** The digest of the resource's parameters, and of the timeout if the operation recurs. */
  public static String digest(Map<String, String> parameters, boolean recurring) {
    return ParameterDigest.of(
        Maps.filterKeys(
            parameters, name -> name.equals(TIMEOUT) ? recurring : isOfTheResource(name)));
  }

  private static boolean isOfTheResource(String name) {
    return !name.startsWith(META) && !ADDED_BY_THE_CLUSTER.contains(name);
  }

  private static Element resource(String id, AgentName agent, ImmutableList<Element> operations) {
    Element.Builder resource =
        Element.builder("lrm_resource").attribute("id", id).attribute("class", agent.standard());
    if (!agent.provider().isEmpty()) {
      resource.attribute("provider", agent.provider());
    }
    return resource.attribute("type", agent.type()).children(operations).build();
  }

  private static ImmutableList<Element> operations(ManagedResource resource, NodeName node) {
    Map<OperationKey, Element> pending = new LinkedHashMap<>();
    History shown = resource.history();
    for (Call call : resource.unreported().toList()) {
      if (call.operation().isRecurring()) {
        shown = shown.with(call.unrun(Outcome.UNDER_WAY));
      } else {
        pending.put(call.operation(), pendingEntry(call.unrun(Outcome.UNDER_WAY), node));
      }
    }
    return ImmutableList.copyOf(
        Iterables.concat(operations(resource.id(), shown, node), pending.values()));
  }

  private static ImmutableList<Element> operations(String id, History history, NodeName node) {
    ImmutableList.Builder<Element> all = ImmutableList.builder();
    history.failure().ifPresent(e -> all.add(operation(id + "_last_failure_0", e, node)));
    history.last().ifPresent(e -> all.add(operation(id + "_last_0", e, node)));
    history.recurring().forEach((key, entry) -> all.add(operation(id + "_" + key, entry, node)));
    return all.build();
  }

  private static Element operation(String id, RecordedResult entry, NodeName node) {
    OperationOrder order = entry.order();
    Outcome outcome = entry.outcome();
    RecordedResult.Times times = entry.times();
    Element.Builder operation =
        Element.builder("lrm_rsc_op")
            .attribute("id", id)
            .attribute("operation_key", order.resource() + "_" + order.operation())
            .attribute("operation", order.operation().name())
            .attribute("crm_feature_set", FEATURE_SET)
            .attribute("transition-key", order.key().toString())
            .attribute(
                "transition-magic", outcome.opStatus() + ":" + outcome.rcCode() + ";" + order.key())
            .attribute("exit-reason", outcome.exitReason())
            .attribute("on_node", node.value())
            .attribute("call-id", entry.callId())
            .attributes(OperationRecord.result(outcome.rcCode(), outcome.opStatus()))
            .attribute("interval", order.operation().intervalMillis())
            .attribute("last-rc-change", times.changedMillis() / 1000)
            .attribute("exec-time", times.tookMillis())
            .attribute("queue-time", times.queuedMillis())
            .attribute(
                OperationRecord.replacedCallAttribute(order.operation().name()),
                Optional.ofNullable(order.parameters().get(OperationOrder.REPLACED_CALL)));
    for (String end : ImmutableList.of("migrate_source", "migrate_target")) {
      String value = order.parameters().get(META + end);
      if (value != null) {
        operation.attribute(end, value);
      }
    }
    if (order.operation().isRecurring()) {
      operation.attribute(OperationRecord.TOLERATED, order.policy().tolerated());
    }
    outcome
        .restartParameters()
        .ifPresent(names ->
            operation
                .attribute("op-force-restart", " " + String.join(" ", names) + " ")
                .attribute(
                    "op-restart-digest",
                    digest(Maps.filterKeys(order.parameters(), names::contains), false)));
    return operation.attribute("op-digest", digest(order)).build();
  }
}
