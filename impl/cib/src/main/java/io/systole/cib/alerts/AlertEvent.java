package io.systole.cib.alerts;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;

/**
 * An event that is reported to alert agents.
 *
 * <p>Source: Pacemaker Administration, chapter "Alert Agents", section "Writing an Alert Agent".
 */
public sealed interface AlertEvent {

  /**
   * A node joined the cluster or was lost.
   *
   * @param id the CIB's id of the node
   */
  record NodeChanged(String node, String id, boolean member) implements AlertEvent {}

  /**
   * A fencing or unfencing of a node has succeeded or failed.
   *
   * @param rc 0 on success
   * @param description a sentence with all known details of the fencing
   */
  record FencingEnded(String target, String action, int rc, String description)
      implements AlertEvent {}

  /**
   * An operation of a resource has ended, or a recurring operation has a new result.
   *
   * @param node the node that ran the operation
   * @param intervalMillis 0 if the operation does not recur
   * @param expected the exit status that the cluster had expected
   * @param status the CIB's {@code op-status}
   * @param rc the agent's exit status
   * @param tookMillis how long the agent ran
   */
  record OperationEnded(
      String node,
      String resource,
      String operation,
      long intervalMillis,
      int expected,
      int status,
      int rc,
      long tookMillis)
      implements AlertEvent {}

  /**
   * An operation has failed, and is tried again.
   *
   * @param failures the number of consecutive failures so far
   * @param limit the number of consecutive failures that are tolerated
   */
  record FailureTolerated(OperationEnded failure, long failures, long limit)
      implements AlertEvent {}

  /**
   * A transient attribute has a new value in the CIB.
   *
   * @param id the CIB's id of the node
   * @param value empty if the attribute was deleted
   */
  record AttributeWritten(String node, String id, String name, String value)
      implements AlertEvent {}

  /** The value of {@code CRM_alert_kind} for this event. */
  default String kind() {
    return switch (this) {
      case NodeChanged _ -> "node";
      case FencingEnded _ -> "fencing";
      case OperationEnded _, FailureTolerated _ -> "resource";
      case AttributeWritten _ -> "attribute";
    };
  }

  /** Returns the environment variables that describe the event to an agent. */
  default ImmutableSortedMap<String, String> variables() {
    ImmutableSortedMap.Builder<String, String> all = ImmutableSortedMap.naturalOrder();
    all.put("CRM_alert_kind", kind());
    switch (this) {
      case NodeChanged node ->
          all.put("CRM_alert_node", node.node())
              .put("CRM_alert_nodeid", node.id())
              .put("CRM_alert_desc", node.member() ? "member" : "lost");
      case FencingEnded fencing ->
          all.put("CRM_alert_node", fencing.target())
              .put("CRM_alert_task", fencing.action())
              .put("CRM_alert_rc", Integer.toString(fencing.rc()))
              .put("CRM_alert_desc", fencing.description());
      case OperationEnded ended ->
          all.put("CRM_alert_node", ended.node())
              .put("CRM_alert_rsc", ended.resource())
              .put("CRM_alert_task", ended.operation())
              .put("CRM_alert_interval", Long.toString(ended.intervalMillis()))
              .put("CRM_alert_target_rc", Integer.toString(ended.expected()))
              .put("CRM_alert_status", Integer.toString(ended.status()))
              .put("CRM_alert_rc", Integer.toString(ended.rc()))
              .put("CRM_alert_exec_time", Long.toString(ended.tookMillis()))
              .put("CRM_alert_desc", OperationResultTexts.of(ended.status(), ended.rc()));
      case FailureTolerated(OperationEnded failure, long failures, long limit) ->
          all.putAll(Maps.filterKeys(failure.variables(), name -> !name.equals("CRM_alert_kind")))
              .put("CRM_alert_tolerated", failures + "/" + limit);
      case AttributeWritten attribute ->
          all.put("CRM_alert_node", attribute.node())
              .put("CRM_alert_nodeid", attribute.id())
              .put("CRM_alert_attribute_name", attribute.name())
              .put("CRM_alert_attribute_value", attribute.value());
    }
    return all.buildOrThrow();
  }
}
