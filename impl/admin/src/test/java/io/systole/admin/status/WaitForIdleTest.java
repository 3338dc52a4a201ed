package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.BusyCib;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Commands wait for running operations. */
final class WaitForIdleTest {
  @Test
  void anEmptyGraphIsNoRestDuringAStart() throws XmlException {
    BusyCib cib = new BusyCib().resource("db", "n2");
    Element graph = Element.of("transition_graph");
    assertEquals(WaitForIdle.Work.NONE, WaitForIdle.work(cib.build(), graph));
    assertEquals(
        WaitForIdle.Work.UNLESS_DC_RESTS,
        WaitForIdle.work(cib.pending("db", "start", "n2").build(), graph));
  }

  @Test
  void aWaitThatRunsOutNamesWhatStillRuns() throws XmlException {
    String text =
        WaitForIdle.troubles(new BusyCib().resource("db", "n2").runs("db", "start", "n2").build());
    assertTrue(text.contains("db is starting on n2"), text);
  }

  @ParameterizedTest
  @CsvSource({"db, false", "web, false", "mail, true"})
  void aRestartDoesNotWaitForAnUnrelatedStart(String id, boolean settled) throws XmlException {
    Element cib =
        new BusyCib()
            .resource("db", "n2")
            .resource("web", "n1")
            .resource("mail", "n1")
            .order("db", "web")
            .runs("db", "start", "n2")
            .started("mail", "n1")
            .build();
    assertEquals(settled, WaitForIdle.onlyOthersAreBusy(cib, Set.of(id)));
  }
}
