package io.systole.scheduler.underway;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** An {@code <rsc_op>} of a graph, with its entry in the ledger. */
record Ordered(LedgerEntry intent, ImmutableSortedMap<String, String> parameters) {
  private static final String META = "CRM_meta_";

  static Ordered of(Element action, int transition) {
    Element primitive = action.child("primitive").orElseThrow();
    ImmutableSortedMap<String, String> given = parameters(action.child("attributes").orElseThrow());
    Map<String, String> meta = new TreeMap<>();
    given.forEach((name, value) -> {
      if (name.startsWith(META + "notify_") || name.startsWith(META + "migrate_")) {
        meta.put(name.substring(META.length()), value);
      }
    });
    action.attribute(LedgerEntry.LOCK).ifPresent(since -> meta.put(LedgerEntry.LOCK, since));
    String node = action.attribute("on_node", "");
    LedgerEntry.Call call =
        new LedgerEntry.Call(
            primitive.id(),
            ResourceHistoryElements.agentOf(primitive),
            action.attribute("operation", ""),
            Long.parseLong(given.getOrDefault(META + "interval", "0")),
            new NodeName(node),
            new NodeName(action.attribute("router_node", node)));
    int expected = Integer.parseInt(given.getOrDefault(META + "op_target_rc", "0"));
    return new Ordered(
        new LedgerEntry(
            new TransitionKey(Integer.parseInt(action.id()), transition, expected, "dc"),
            call,
            LedgerEntry.Stage.OPEN,
            action.has(LedgerXmlNames.KEPT),
            new LedgerEntry.Details(
                call.isProbe() ? "" : digest(given, call.recurs()),
                0,
                Duration.ZERO,
                ImmutableSortedMap.copyOf(meta))),
        given);
  }

  private static ImmutableSortedMap<String, String> parameters(Element attributes) {
    Map<String, String> all = new TreeMap<>(attributes.attributes());
    attributes
        .children("param")
        .forEach(one -> all.put(one.attribute("name", ""), one.attribute("value", "")));
    return ImmutableSortedMap.copyOf(all);
  }

  static String digest(Map<String, String> parameters, boolean recurs) {
    return ParameterDigest.of(
        Maps.filterKeys(
            parameters,
            name ->
                name.equals(META + "timeout")
                    ? recurs
                    : !name.startsWith(META)
                        && !name.matches("crm_feature_set|id|pcmk_external_ip")));
  }

  static String meta(Element action, String name) {
    return action.child("attributes").flatMap(all -> all.attribute(META + name)).orElse("");
  }

  String meta(String name) {
    return parameters.getOrDefault(META + name, "");
  }

  /** Such as {@code db pre-stop n1}. */
  String name() {
    LedgerEntry.Call call = intent.call();
    String task =
        call.is(Task.NOTIFY)
            ? meta("notify_type") + "-" + meta("notify_operation")
            : call.operation();
    return call.resource() + " " + task + " " + call.node();
  }

  /** The name, with the parameters and with the nodes that a call is about. */
  String text() {
    List<String> about =
        Splitter.on(' ')
            .omitEmptyStrings()
            .splitToStream(
                intent.call().is(Task.NOTIFY)
                    ? meta("notify_" + meta("notify_operation") + "_uname")
                    : meta("migrate_target"))
            .sorted()
            .toList();
    return name()
        + (about.isEmpty() ? "" : " " + about)
        + " "
        + intent.details().digest().substring(0, 4);
  }
}
