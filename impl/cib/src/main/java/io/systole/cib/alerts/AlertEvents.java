package io.systole.cib.alerts;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import com.google.common.primitives.Longs;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Derives alert events from the reports of a node's daemons. */
public final class AlertEvents {

  private static final String MONITOR = "monitor";

  private static final String NO_ID = "0";

  private AlertEvents() {}

  /**
   * The events for the nodes that joined or left between two views.
   *
   * @param cib the CIB in which the node ids are looked up
   */
  public static ImmutableList<AlertEvent> nodes(
      ImmutableSortedSet<NodeName> before,
      ImmutableSortedSet<NodeName> after,
      Cib cib,
      Map<NodeName, String> engineIds) {
    ImmutableList.Builder<AlertEvent> events = ImmutableList.builder();
    for (NodeName node : Sets.difference(before, after)) {
      events.add(
          new AlertEvent.NodeChanged(
              node.value(), id(cib, node.value(), engineIds.getOrDefault(node, NO_ID)), false));
    }
    for (NodeName node : Sets.difference(after, before)) {
      events.add(
          new AlertEvent.NodeChanged(
              node.value(), id(cib, node.value(), engineIds.getOrDefault(node, NO_ID)), true));
    }
    return events.build();
  }

  /**
   * Creates the event for the end of an operation.
   *
   * @param executed the executor's report of the operation
   * @param node the executor's node
   * @return empty if no alert is needed, for example for a probe with the expected result, or if no
   *     agent was called
   */
  public static Optional<AlertEvent> operation(Element executed, String node) {
    OperationRecord result = new OperationRecord(executed);
    if (!executed.has("call-id")
        || result.isPending()
        || result.status() == OperationRecord.CANCELLED) {
      return Optional.empty();
    }
    String operation = executed.attribute("reload", executed.attribute("operation", ""));
    long interval = number(executed, "interval");
    int rc = (int) number(executed, "rc-code");
    int expected =
        executed
            .attribute("transition-key")
            .flatMap(TransitionKey::parse)
            .map(TransitionKey::targetRc)
            .orElse(0);
    if (operation.equals(MONITOR) && interval == 0 && rc == expected) {
      return Optional.empty();
    }
    return Optional.of(
        new AlertEvent.OperationEnded(
            executed
                .at("lrm_resource", "lrm_rsc_op")
                .flatMap(entry -> entry.attribute("on_node"))
                .orElse(node),
            executed.attribute("rsc", ""),
            operation,
            interval,
            expected,
            Math.max(OperationRecord.DONE, result.status()),
            rc,
            number(executed, "exec-time")));
  }

  /** Whether this node itself was fenced. If so, the other nodes have already sent the alert. */
  public static boolean isOwnLoss(Element fenced, NodeName self) {
    return NodeName.same(fenced.attribute("target", ""), self.value())
        && fenced.attribute("status", "").equals("ok")
        && !fenced.attribute("action", "").equals("on");
  }

  /**
   * The event for the end of a fencing operation.
   *
   * @param fenced the fencer's report of the operation
   */
  public static AlertEvent fencing(Element fenced) {
    boolean succeeded = fenced.attribute("status", "").equals("ok");
    String target = fenced.attribute("target", "");
    String action = fenced.attribute("action", "");
    String reason = fenced.attribute("reason", "");
    String description =
        "Operation "
            + action
            + " of "
            + target
            + " by "
            + fenced.attribute("executor", "the cluster")
            + " for "
            + fenced.attribute("client", "a client")
            + "@"
            + fenced.attribute("client-node", "a node")
            + (succeeded ? ": OK" : ": Error")
            + (reason.isEmpty() ? "" : " (" + reason + ")")
            + " (ref="
            + fenced.attribute("id", "")
            + ")";
    return new AlertEvent.FencingEnded(target, action, succeeded ? 0 : 1, description);
  }

  /**
   * Creates an event for each transient attribute that differs between two CIBs. Attributes that
   * vanish because their node has left cause no events.
   */
  public static ImmutableList<AlertEvent> attributes(Cib before, Cib after, long nowEpochSeconds) {
    ImmutableList.Builder<AlertEvent> events = ImmutableList.builder();
    for (NodeState state : NodeState.in(after.status())) {
      Optional<Element> now = state.element().child(NodeState.TRANSIENT);
      if (now.isEmpty()) {
        continue;
      }
      String node = state.uname();
      Optional<Element> then = transientAttributes(before, node);
      if (!then.equals(now)) {
        changes(values(before, then, nowEpochSeconds), values(after, now, nowEpochSeconds))
            .forEach((name, value) ->
                events.add(
                    new AlertEvent.AttributeWritten(node, state.element().id(), name, value)));
      }
    }
    return events.build();
  }

  /** One made-up event of each kind, to test an alert with. None of them reports a failure. */
  public static ImmutableList<AlertEvent> samples(String node, Cib cib) {
    return ImmutableList.of(
        new AlertEvent.NodeChanged(node, id(cib, node), true),
        new AlertEvent.OperationEnded(node, "test", MONITOR, 0, 0, 0, 0, 0),
        new AlertEvent.FencingEnded(node, "on", 0, "Test of the alert: nothing was fenced"),
        new AlertEvent.AttributeWritten(node, id(cib, node), "test", "test"));
  }

  /** Creates the event for a failure that the executor has tolerated and will retry. */
  public static Optional<AlertEvent.FailureTolerated> tolerated(Element hiccup, String node) {
    return hiccup
        .child("executed")
        .filter(_ -> hiccup.has("failures"))
        .flatMap(executed -> operation(executed, node))
        .map(ended ->
            new AlertEvent.FailureTolerated(
                (AlertEvent.OperationEnded) ended,
                number(hiccup, "failures"),
                number(hiccup, "limit")));
  }

  private static Map<String, String> changes(
      Map<String, String> before, Map<String, String> after) {
    TreeMap<String, String> changes = new TreeMap<>();
    after.forEach((name, value) -> {
      if (!value.equals(before.get(name))) {
        changes.put(name, value);
      }
    });
    for (String name : Sets.difference(before.keySet(), after.keySet())) {
      changes.put(name, "");
    }
    return changes;
  }

  private static Optional<Element> transientAttributes(Cib cib, String node) {
    return NodeState.in(cib.status()).stream()
        .filter(state -> state.uname().equals(node))
        .findFirst()
        .flatMap(state -> state.element().child(NodeState.TRANSIENT));
  }

  private static Map<String, String> values(
      Cib cib, Optional<Element> transientAttributes, long nowEpochSeconds) {
    Map<String, String> values = new TreeMap<>();
    AttributeSets sets = new AttributeSets(cib.root());
    transientAttributes.ifPresent(
        all -> sets.read(all, SetKind.PARAMETERS, sets.at(nowEpochSeconds), values));
    return values;
  }

  private static String id(Cib cib, String node) {
    return id(cib, node, NO_ID);
  }

  private static String id(Cib cib, String node, String otherwise) {
    return Stream.concat(cib.nodes().stream(), cib.status().children(NodeState.TAG).stream())
        .filter(element -> element.attribute("uname", "").equals(node))
        .map(Element::id)
        .filter(id -> !id.isEmpty())
        .findFirst()
        .orElse(otherwise);
  }

  private static long number(Element element, String attribute) {
    Long value = Longs.tryParse(element.attribute(attribute, ""));
    return value == null ? 0 : value;
  }
}
