package io.systole.protocol.status;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.graph.GraphAction;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.cib.values.Values;
import io.systole.protocol.executor.AgentParameters;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.xml.Element;
import io.systole.xml.XmlNames;
import java.util.Map;
import java.util.TreeMap;

/** Makes the entries of the ledger from the actions of a plan. */
final class LedgerEntries {
  private static final String META = "CRM_meta_";

  private LedgerEntries() {}

  static LedgerEntry of(TransitionKey key, GraphAction action) {
    Element primitive = action.element().child("primitive").orElse(Element.of("primitive"));
    LedgerEntry.Call call =
        new LedgerEntry.Call(
            primitive.id(),
            ResourceHistoryElements.agentOf(primitive),
            action.operation(),
            action.attribute(META + "interval").flatMap(Values::strictNumber).orElse(0L),
            action.node().orElseThrow(),
            action.performer().orElseThrow());
    // Omit the parameters of probes: probes are most of a large plan, and no later plan needs their
    // parameters.
    Map<String, String> given =
        action
            .element()
            .child("attributes")
            .filter(_ -> !call.isProbe())
            .map(AgentParameters::read)
            .orElse(ImmutableSortedMap.of());
    TreeMap<String, String> meta = new TreeMap<>();
    given.forEach((name, value) -> {
      if (name.startsWith(META) && isKept(name.substring(META.length()))) {
        meta.put(name.substring(META.length()), value);
      }
    });
    action
        .element()
        .attribute(LedgerEntry.LOCK)
        .ifPresent(since -> meta.put(LedgerEntry.LOCK, since));
    LedgerEntry.Details details =
        new LedgerEntry.Details(
            call.isProbe() ? "" : HistoryInCibFormat.digest(given, call.recurs()),
            0,
            action.timeout(),
            ImmutableSortedMap.copyOfSorted(meta));
    return new LedgerEntry(
        key, call, LedgerEntry.Stage.OPEN, action.element().has(LedgerXmlNames.KEPT), details);
  }

  private static boolean isKept(String name) {
    return (name.startsWith("notify_") && XmlNames.isAttributeName(name))
        || LedgerEntry.ENDS.contains(name)
        || name.equals("record_pending");
  }
}
