package io.systole.cib.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.history.OperationDurationSection.CallKind;
import io.systole.cib.history.OperationDurationSection.Use;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

final class OperationDurationSectionTest {
  @Test
  void aPatchCanNameEachEntry() {
    OperationDurationSection section =
        new OperationDurationSection(
            "n1",
            ImmutableMap.of(new CallKind("a", "pre-start"), 1L, new CallKind("a-pre", "start"), 2L),
            ImmutableMap.of("p", new Use(1, true), "q", new Use(2, false)));
    CibEdit.Create edit = (CibEdit.Create) section.storedIn(Element.of("cib"));
    assertEquals(
        List.of("a:pre-start", "a-pre:start", "p:used", "q:used"),
        edit.element().children().stream().map(Element::id).toList());
  }
}
