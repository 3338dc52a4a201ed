package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.protocol.executor.OperationKey;
import io.systole.xml.Element;
import java.util.Optional;

/**
 * An entry of a node's history in the CIB.
 *
 * @param resource the id under which the node's executor knows the resource
 * @param operation the {@code <lrm_rsc_op>}
 */
public record ResultInCib(NodeName node, String resource, Element operation) {

  static ImmutableList<ResultInCib> of(NodeName node, Optional<Element> state) {
    ImmutableList.Builder<ResultInCib> results = ImmutableList.builder();
    Optional<Element> resources = state.flatMap(element -> element.at("lrm", "lrm_resources"));
    if (resources.isPresent()) {
      for (Element resource : resources.get().children("lrm_resource")) {
        for (Element operation : resource.children("lrm_rsc_op")) {
          results.add(new ResultInCib(node, resource.id(), operation));
        }
      }
    }
    return results.build();
  }

  static ImmutableMap<String, Element> resources(Optional<Element> state) {
    ImmutableMap.Builder<String, Element> resources = ImmutableMap.builder();
    state
        .flatMap(element -> element.at("lrm", "lrm_resources"))
        .ifPresent(all -> all.children().forEach(one -> resources.put(one.id(), one)));
    return resources.buildKeepingLast();
  }

  /** Returns the history of one resource in a {@code <node_state>}. */
  public static Optional<Element> resource(Optional<Element> state, String id) {
    return state
        .flatMap(element -> element.at("lrm", "lrm_resources"))
        .flatMap(all -> {
          int place = all.indexOf("lrm_resource", id);
          return place < 0 ? Optional.empty() : Optional.of(all.children().get(place));
        });
  }

  OperationRecord record() {
    return new OperationRecord(operation);
  }

  public Optional<TransitionKey> key() {
    return record().key();
  }

  boolean isPending() {
    return record().isPending();
  }

  public boolean isAsExpected() {
    return record().isAsExpected();
  }

  boolean leftItStarted() {
    return operation.id().equals(resource + "_last_0")
        && record().task() == Task.START
        && operation.attribute("rc-code", "").equals("0");
  }

  /** The time of the result, in seconds since 1970; empty if unknown. */
  Optional<String> at() {
    return operation.attribute("last-rc-change").filter(text -> !text.isEmpty());
  }

  /** A key that is equal for all entries that one run of an agent has left. */
  String run() {
    return node
        + " "
        + resource
        + " "
        + operation.attribute("transition-magic", "")
        + " "
        + operation.attribute("call-id", "")
        + " "
        + operation.attribute("last-rc-change", "");
  }

  static boolean isFailureEntry(Element operation) {
    return operation.id().endsWith("_last_failure_0");
  }

  static boolean recurs(Element operation) {
    return !operation.attribute("interval", "0").equals("0") && !isFailureEntry(operation);
  }

  /** Whether the entry's operation makes the executor cancel the resource's recurring ones. */
  static boolean endsRecurring(Element entry, boolean ofConnection) {
    return OperationKey.once(entry.attribute("operation", "")).endsRecurring(ofConnection);
  }

  /** The executor's call id of an entry. A later call has a greater id. */
  static int callOf(Element operation) {
    return new OperationRecord(operation).callId();
  }
}
