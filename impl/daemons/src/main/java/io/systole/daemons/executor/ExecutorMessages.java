package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import io.systole.agents.AgentResult;
import io.systole.agents.ProcessOutput;
import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.cib.history.OperationRecord;
import io.systole.ipc.IpcError;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorRefusal;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.RecordedResult;
import io.systole.protocol.executor.ResourceWatchState;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the executor's requests, replies and events to and from XML. */
final class ExecutorMessages {

  /** How many trailing characters of an agent's stdout and of its stderr a result carries. */
  private static final int TOLD_OUTPUT = 4096;

  private ExecutorMessages() {}

  static Epoch epoch(Element request) throws XmlException {
    try {
      return EpochCodec.read(request, "epoch", "coordinator");
    } catch (CibException e) {
      throw new XmlException(Math.max(1, request.line()), 1, String.valueOf(e.getMessage()));
    }
  }

  static Element operation(Element request) throws XmlException {
    return request
        .child("rsc_op")
        .orElseThrow(() -> new XmlException(1, 1, "<execute> has no <rsc_op>"));
  }

  static OperationOrder order(Element request) throws XmlException {
    return OperationOrder.parse(operation(request));
  }

  static OperationKey cancelled(Element request) throws XmlException {
    return key(request.attribute("operation", ""), request.attribute("interval", ""), request);
  }

  /** The operation that an {@code <rsc_op operation="cancel">} names by its attributes. */
  static OperationKey cancelled(OperationOrder order, Element request) throws XmlException {
    return key(
        order.parameters().getOrDefault("CRM_meta_operation", "monitor"),
        order.parameters().getOrDefault("CRM_meta_interval", ""),
        request);
  }

  private static OperationKey key(String operation, String interval, Element request)
      throws XmlException {
    Long millis = Longs.tryParse(interval);
    if (operation.isEmpty() || millis == null || millis <= 0) {
      throw new XmlException(
          Math.max(1, request.line()),
          1,
          "operation '" + operation + "' with interval '" + interval + "' does not recur");
    }
    return new OperationKey(operation, millis);
  }

  static ExecutorEvent.FailureCleaned cleaned(Element request) throws XmlException {
    Long call = Longs.tryParse(request.attribute("call-id", ""));
    Long changed = Longs.tryParse(request.attribute("last-rc-change", ""));
    if (call == null || changed == null) {
      throw new XmlException(
          Math.max(1, request.line()), 1, "call-id and last-rc-change have to be numbers");
    }
    return new ExecutorEvent.FailureCleaned(request.attribute("rsc", ""), call, changed);
  }

  static ImmutableSortedSet<String> watched(Element request) {
    return ImmutableSortedSet.copyOf(Lists.transform(request.children("primitive"), Element::id));
  }

  /** Lists the object, such as a process, that is watched for each of these resources. */
  static Stream<Element> watches(
      NodeName node, Map<String, String> subjects, ImmutableSortedSet<String> primitives) {
    return subjects.entrySet().stream()
        .filter(one -> primitives.contains(ResourceWatchState.primitive(one.getKey())))
        .map(one ->
            Element.of(
                "watch", "node", node.value(), "rsc", one.getKey(), "subject", one.getValue()));
  }

  /** Sets {@code on_node} in a remote node's event to the cluster's name for that node. */
  static Element on(NodeName node, Element executed) {
    return executed.is(OperationRecord.TAG)
        ? executed.with("on_node", node.value())
        : executed.children().isEmpty()
            ? executed
            : executed.withChildren(Lists.transform(executed.children(), part -> on(node, part)));
  }

  record Ran(Call call, AgentResult result) {}

  static Element executed(RecordedResult entry, Optional<Ran> ran, NodeName node) {
    OperationOrder order = entry.order();
    Element.Builder executed =
        executed(order.resource(), order.operation(), order.key().toString())
            .attribute("call-id", entry.callId())
            .attributes(
                OperationRecord.result(entry.outcome().rcCode(), entry.outcome().opStatus()))
            .attribute("exec-time", entry.times().tookMillis())
            .attribute("queue-time", entry.times().queuedMillis())
            .attribute("last-rc-change", entry.times().changedMillis() / 1000)
            .attribute("exit-reason", entry.outcome().exitReason())
            .child(HistoryInCibFormat.result(entry, node));
    ran.map(Ran::call)
        .filter(call -> call.id() == entry.callId() && call.operation().isReload())
        .ifPresent(call -> executed.attribute("reload", call.operation().name()));
    ran.map(Ran::result)
        .ifPresent(r -> {
          output("output", r.output(), executed);
          output("errors", r.errors(), executed);
        });
    return executed.build();
  }

  /**
   * Builds a {@code <hiccup>}: a tolerated failure or a slow run, which changes no history.
   *
   * @param failures the tolerated failures in a row; 0 if the run was merely slow
   */
  static Element hiccup(Element executed, OperationOrder order, long failures) {
    Element hiccup = Element.of(RelayMessages.HICCUP).plus(executed);
    return failures == 0
        ? hiccup
        : hiccup
            .with("failures", Long.toString(failures))
            .with("limit", Integer.toString(order.policy().tolerated()));
  }

  /** Builds the success event for a cancel or delete order, which leaves no history entry. */
  static Element done(String resource, String operation, String transitionKey) {
    return executed(resource, OperationKey.once(operation), transitionKey)
        .attributes(OperationRecord.result(OcfResult.OK, OperationRecord.DONE))
        .attribute("exit-reason", "")
        .build();
  }

  private static Element.Builder executed(
      String resource, OperationKey operation, String transitionKey) {
    return Element.builder("executed")
        .attribute("rsc", resource)
        .attribute("operation", operation.name())
        .attribute("interval", operation.intervalMillis())
        .attribute("transition-key", transitionKey);
  }

  private static void output(String name, ProcessOutput output, Element.Builder to) {
    String text = output.text();
    int from = Math.max(0, text.length() - TOLD_OUTPUT);
    if (!text.isBlank()) {
      to.child(
          Element.builder(name)
              .attribute("dropped", output.dropped() + from)
              .text(text.substring(from))
              .build());
    }
  }

  static Element state(ExecutorState state, boolean forgotten) {
    long waiting = state.resources().values().stream().mapToLong(r -> r.waiting().size()).sum();
    Element.Builder told =
        Element.builder("executor-state")
            .attribute("running", state.running())
            .attribute("waiting", waiting)
            .attribute("limit", state.limit())
            .attribute("resources", state.resources().size())
            .attribute("active", state.held())
            .attribute("due", state.due());
    if (forgotten) {
      told.attribute("forgotten", "true");
    }
    EpochCodec.write(state.epoch(), "epoch", "coordinator", told);
    return told.build();
  }

  static IpcError staleEpoch(Element request, Epoch seen) {
    return new IpcError(
        "stale-epoch",
        "the order is of epoch "
            + request.attribute("epoch", "")
            + " of "
            + request.attribute("coordinator", "")
            + ", and epoch "
            + seen
            + " was seen",
        "the coordinator was replaced; it has to join again");
  }

  static IpcError refused(ExecutorRefusal refusal, Element request, ExecutorState state) {
    return switch (refusal) {
      case STALE_EPOCH -> staleEpoch(request, state.epoch());
      case STALE_TRANSITION ->
          new IpcError(
              "stale-transition",
              "the order is of a transition before " + state.received().transition(),
              "it was on its way for too long; the coordinator's later orders count");
      case QUEUE_FULL ->
          new IpcError(
              "queue-full",
              "more than "
                  + ExecutorState.MAX_WAITING
                  + " orders wait for the resource, or as many operations of it recur",
              "wait until some have ended");
      case TOO_MANY_RESOURCES ->
          new IpcError(
              "too-many-resources",
              "the node knows " + ExecutorState.MAX_RESOURCES + " resources, the most",
              "clean up resources that are not configured any more");
      case ALREADY_ORDERED, NOTHING_TO_CANCEL, UNKNOWN_CALL, UNKNOWN_TIMER, NOT_WATCHED ->
          new IpcError("refused", "the executor has no use for it: " + refusal, "");
    };
  }
}
