package io.systole.cib.history;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The ledger survives its way through the CIB, and a damaged entry harms no other. */
class LedgerSectionTest {
  private static final Element STATUS = Element.of("status");
  private static final LedgerEntry FIRST =
      intent(1, "a", ImmutableSortedMap.of("notify_type", "pre"));
  private static final LedgerEntry SECOND = intent(2, "b", FIRST.details().meta());

  @Property(tries = 200)
  void entriesAreReadAsWritten(
      @ForAll("ledgers") List<LedgerEntry> earlier, @ForAll("ledgers") List<LedgerEntry> entries)
      throws XmlException {
    Element status = LedgerSection.with(LedgerSection.with(STATUS, earlier), entries);
    assertEquals(entries, LedgerSection.read(Xml.parse(Xml.write(status))));
  }

  @Property(tries = 100)
  void editsReplaceAllEntriesAndKeepTheConfiguration(
      @ForAll("ledgers") List<LedgerEntry> earlier, @ForAll("ledgers") List<LedgerEntry> entries) {
    Cib cib = edited(edited(Cib.empty(), earlier), entries);
    assertEquals(entries, LedgerSection.read(cib.status()));
    assertEquals(1, cib.status().children().size());
    assertEquals(Cib.empty().configuration(), cib.configuration());
  }

  @Provide
  Arbitrary<List<LedgerEntry>> ledgers() {
    Arbitrary<String> texts = Arbitraries.strings().withChars("ab:0 <&\"'ü").ofMaxLength(4);
    Arbitrary<Map<String, String>> metas =
        Arbitraries.maps(Arbitraries.of("migrate_target", "notify_type", "shutdown-lock"), texts)
            .ofMaxSize(2);
    return Combinators.combine(Arbitraries.integers().between(0, 999), texts, metas)
        .as(LedgerSectionTest::intent)
        .list()
        .uniqueElements(LedgerEntry::key)
        .ofMaxSize(6);
  }

  @Test
  void anEmptyLedgerAddsNoElement() {
    assertEquals(STATUS, LedgerSection.with(STATUS, ImmutableList.of()));
  }

  @Test
  void equalVariablesStandOnce() {
    assertEquals(1, ledger().children("intent_meta").size());
  }

  @ParameterizedTest
  @CsvSource({"id, 1:2", "id, x:1:0:dc", "stage, begun", "node, two words", "performer, ''"})
  void anUnreadableEntryIsLeftOut(String attribute, String value) {
    assertEquals(ImmutableList.of(SECOND), damaged(entry -> entry.with(attribute, value)));
    assertEquals(ImmutableList.of(SECOND), damaged(entry -> entry.without(attribute)));
  }

  @ParameterizedTest
  @CsvSource({"''", "soon", "-5"})
  void aBadNumberIsZero(String value) {
    LedgerEntry read =
        damaged(entry -> entry.with("interval", value).with("since", value).with("timeout", value))
            .getFirst();
    assertEquals(0, read.call().intervalMillis());
    assertEquals(0, read.details().sinceSeconds());
    assertEquals(Duration.ZERO, read.details().timeout());
  }

  @Test
  void aDanglingReferenceGivesNoVariables() {
    assertEquals(
        ImmutableList.of(intent(1, "a", ImmutableSortedMap.of()), SECOND),
        damaged(entry -> entry.with("meta", "gone")));
  }

  private static LedgerEntry intent(int number, String text, Map<String, String> meta) {
    AgentName agent =
        number % 5 == 0 ? new AgentName("systemd", "", text) : AgentName.ocf("heartbeat", text);
    return new LedgerEntry(
        new TransitionKey(number, 3, number % 9, "dc"),
        new LedgerEntry.Call(text, agent, "notify", number, new NodeName("r1"), new NodeName("n1")),
        Iterables.get(Iterables.cycle(LedgerEntry.Stage.values()), number % 100),
        number % 3 == 0,
        new LedgerEntry.Details(
            "digest" + text,
            number * 10_000_000L,
            Duration.ofSeconds(number),
            ImmutableSortedMap.copyOf(meta)));
  }

  private static Cib edited(Cib cib, List<LedgerEntry> entries) {
    ClaimSection.Update none =
        new ClaimSection.Update(ImmutableList.of(), ImmutableList.of(), ImmutableList.of(), 0);
    EditResult result =
        CibEdits.apply(cib, LedgerSection.edits(entries, none, new NodeName("n1"), 1));
    return assertInstanceOf(EditResult.Applied.class, result, result::toString).cib();
  }

  private static Element ledger() {
    return LedgerSection.with(STATUS, ImmutableList.of(FIRST, SECOND)).children().getFirst();
  }

  private static ImmutableList<LedgerEntry> damaged(UnaryOperator<Element> damage) {
    Element ledger = ledger();
    return LedgerSection.read(
        STATUS.plus(ledger.withChild(0, damage.apply(ledger.children().getFirst()))));
  }
}
