package io.systole.cib.history;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes the duties in {@code <ledger>}. Older Systole versions do not know duties. That
 * is harmless: such a DC erases all duties when it writes the ledger.
 */
public final class DutySection {
  private static final String STATUS = "status";
  private static final String TAG = "duties";
  private static final String DUTY = "duty";

  private DutySection() {}

  public static ImmutableList<Duty> read(Element status) {
    return status.at(LedgerSection.TAG, TAG).map(DutySection::among).orElse(ImmutableList.of());
  }

  /** Reads the {@code <duty>} children. Users can edit the status, so invalid ones are skipped. */
  public static ImmutableList<Duty> among(Element parent) {
    return parent.children(DUTY).stream()
        .flatMap(one -> duty(one).stream())
        .collect(toImmutableList());
  }

  public static List<Element> elements(Collection<Duty> duties) {
    return duties.stream().map(DutySection::element).toList();
  }

  /** The {@code <status>} with these duties in place of its own. */
  public static Element with(Element status, Collection<Duty> duties) {
    return duties.isEmpty() && status.at(LedgerSection.TAG, TAG).isEmpty()
        ? status
        : ResourceHistoryElements.changed(
            status,
            LedgerSection.TAG,
            ledger ->
                ResourceHistoryElements.changed(
                    ledger, TAG, all -> all.withChildren(elements(duties))));
  }

  /** The edits after which a CIB has exactly these duties. */
  public static ImmutableList<CibEdit> replacement(Collection<Duty> duties) {
    CibEdit removal = new CibEdit.Delete(STATUS, Element.of(TAG));
    return duties.isEmpty()
        ? ImmutableList.of(removal)
        : ImmutableList.of(
            removal, new CibEdit.Modify(STATUS, with(Element.of(STATUS), duties), true));
  }

  public static ImmutableList<CibEdit> removal(Collection<Duty> duties) {
    return duties.stream()
        .<CibEdit>map(one -> new CibEdit.Delete(STATUS, Element.of(DUTY, "id", one.id())))
        .collect(toImmutableList());
  }

  private static Element element(Duty duty) {
    return Element.builder(DUTY)
        .attribute("id", duty.id())
        .attribute("resource", duty.resource())
        .attribute("node", duty.node().value())
        .attribute("task", duty.task().word())
        .attribute("last-call", duty.lastCall())
        .attribute("grounds", duty.grounds())
        .build();
  }

  private static Optional<Duty> duty(Element element) {
    String node = element.attribute("node", "");
    return Stream.of(Duty.Kind.values())
        .filter(task -> task.word().equals(element.attribute("task", "")) && NodeName.isValid(node))
        .findFirst()
        .map(task ->
            new Duty(
                element.attribute("resource", ""),
                new NodeName(node),
                task,
                element.attribute("last-call", ""),
                element.attribute("grounds", "")));
  }
}
