package io.systole.cib.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import org.junit.jupiter.api.Test;

final class CibQueryTest {

  /** Each of the elements is in the answer with all that it holds. */
  @Test
  void anAnswerIsNotLargerThanAMessage() throws Exception {
    Element.Builder inner = Element.builder("attributes");
    for (int i = 0; i < 20_000; i++) {
      inner.child(Element.of("nvpair", "id", "n" + i));
    }
    Element deep = inner.build();
    for (int i = 0; i < 60; i++) {
      deep = Element.of("x", "id", "x" + i).plus(deep);
    }
    Cib cib =
        Cib.of(
            Element.of("cib", "admin_epoch", "0", "epoch", "1", "num_updates", "0")
                .plus(Element.of("configuration").plus(deep)));
    CibException refused =
        assertThrows(
            CibException.class,
            () -> CibQuery.answer(cib, Element.of("query", "xpath", "//x"), XmlLimits.MESSAGE));
    assertTrue(refused.getMessage().contains("more than a message holds"), refused.getMessage());
    Element bare =
        CibQuery.answer(
            cib, Element.of("query", "xpath", "//x", "children", "false"), XmlLimits.MESSAGE);
    assertEquals(60, bare.children().size());
  }
}
