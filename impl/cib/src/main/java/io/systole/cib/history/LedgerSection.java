package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.values.Values;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads and writes the element {@code <ledger>} of the status section. */
public final class LedgerSection {
  /** An attribute of {@code <lrm_resource>}: the transition key of the last ended notification. */
  public static final String LAST_NOTIFICATION = "last-notification";

  static final String TAG = "ledger";

  private static final String STATUS = "status";

  private LedgerSection() {}

  /** The entries in a {@code <status>}. Users can edit the status, so bad entries are skipped. */
  public static ImmutableList<LedgerEntry> read(Element status) {
    Element ledger = status.child(TAG).orElse(Element.of(TAG));
    return ledger.children("intent").stream()
        .flatMap(entry -> intent(entry, ledger).stream())
        .collect(toImmutableList());
  }

  /** The {@code <status>} with its ledger entries replaced by these. Claims and duties stay. */
  public static Element with(Element status, Collection<LedgerEntry> intents) {
    if (intents.isEmpty() && status.child(TAG).isEmpty()) {
      return status;
    }
    return ResourceHistoryElements.changed(
        status,
        TAG,
        ledger ->
            ledger.withChildren(
                Stream.concat(
                        write(intents).children().stream(),
                        ledger.children().stream()
                            .filter(child -> !child.is("intent") && !child.is("intent_meta")))
                    .toList()));
  }

  static Element without(Element status) {
    return status.child(TAG).isEmpty()
        ? status
        : ResourceHistoryElements.changed(status, TAG, _ -> Element.of(TAG));
  }

  /** The edits that write the ledger: they replace all its entries, and update its claims. */
  public static ImmutableList<CibEdit> edits(
      Collection<LedgerEntry> intents, ClaimSection.Update update, NodeName dc, long epoch) {
    Element ledger =
        Element.of(TAG)
            .withChildren(
                Stream.concat(
                        write(intents).children().stream(), ClaimSection.merged(update, dc, epoch))
                    .toList());
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    Stream.of("intent", "intent_meta", ClaimSection.REFUSAL)
        .forEach(name -> edits.add(new CibEdit.Delete(STATUS, Element.of(name))));
    edits.add(new CibEdit.Modify(STATUS, Element.of(STATUS).plus(ledger), true));
    ClaimSection.removal(update).ifPresent(edits::add);
    return edits.build();
  }

  /** The entries as XML. Notification variables are long, so equal sets are written only once. */
  private static Element write(Collection<LedgerEntry> intents) {
    Element.Builder ledger = Element.builder(TAG);
    Map<Map<String, String>, String> metas = new LinkedHashMap<>();
    for (LedgerEntry intent : intents) {
      Element.Builder entry = entry(intent);
      if (!intent.details().meta().isEmpty()) {
        entry.attribute(
            "meta", metas.computeIfAbsent(intent.details().meta(), _ -> "meta-" + intent.key()));
      }
      ledger.child(entry.build());
    }
    metas.forEach((meta, id) ->
        ledger.child(Element.builder("intent_meta").attribute("id", id).attributes(meta).build()));
    return ledger.build();
  }

  private static Element.Builder entry(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    return Element.builder("intent")
        .attribute("id", intent.key().toString())
        .attribute("resource", call.resource())
        .attribute("agent-class", call.agent().standard())
        .attribute("agent-provider", call.agent().provider())
        .attribute("agent-type", call.agent().type())
        .attribute("task", call.operation())
        .attribute("interval", call.intervalMillis())
        .attribute("node", call.node().value())
        .attribute("performer", call.performer().value())
        .attribute("stage", Ascii.toLowerCase(intent.stage().name()))
        .attribute("kept", Boolean.toString(intent.kept()))
        .attribute("digest", intent.details().digest())
        .attribute("since", intent.details().sinceSeconds())
        .attribute("timeout", intent.details().timeout().toMillis());
  }

  private static Optional<LedgerEntry> intent(Element entry, Element ledger) {
    Optional<TransitionKey> key = TransitionKey.parse(entry.id());
    Optional<LedgerEntry.Stage> stage =
        Stream.of(LedgerEntry.Stage.values())
            .filter(one -> Ascii.equalsIgnoreCase(one.name(), entry.attribute("stage", "")))
            .findFirst();
    String node = entry.attribute("node", "");
    String performer = entry.attribute("performer", "");
    if (key.isEmpty()
        || stage.isEmpty()
        || !NodeName.isValid(node)
        || !NodeName.isValid(performer)) {
      return Optional.empty();
    }
    LedgerEntry.Call call =
        new LedgerEntry.Call(
            entry.attribute("resource", ""),
            new AgentName(
                entry.attribute("agent-class", ""),
                entry.attribute("agent-provider", ""),
                entry.attribute("agent-type", "")),
            entry.attribute("task", ""),
            number(entry, "interval"),
            new NodeName(node),
            new NodeName(performer));
    boolean kept = Values.isTrue(entry.attribute("kept", ""));
    return Optional.of(new LedgerEntry(key.get(), call, stage.get(), kept, details(entry, ledger)));
  }

  private static LedgerEntry.Details details(Element entry, Element ledger) {
    int meta = entry.attribute("meta").map(id -> ledger.indexOf("intent_meta", id)).orElse(-1);
    return new LedgerEntry.Details(
        entry.attribute("digest", ""),
        number(entry, "since"),
        Duration.ofMillis(number(entry, "timeout")),
        meta < 0
            ? ImmutableSortedMap.of()
            : ImmutableSortedMap.copyOf(ledger.children().get(meta).without("id").attributes()));
  }

  private static long number(Element entry, String attribute) {
    return Math.max(0, Values.strictNumber(entry.attribute(attribute, "")).orElse(0L));
  }
}
