package io.systole.admin.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.BusyCib;
import io.systole.admin.problems.StatusReport;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The status names an order that the ledger refuses, with the way out. */
final class RefusalsTest {

  @Test
  void aRefusedStartWaitsForTheClaim() {
    Element ledger =
        ShortXml.parse(
            "<ledger><refusal id='r' resource='web' task='start' node='n1' cause='instances'"
                + " others='n2'/></ledger>");
    Element cib =
        ResourceHistoryElements.changed(
            new BusyCib().resource("web", "n1").build(), "status", status -> status.plus(ledger));
    assertEquals(
        List.of(
            "The start of web on n1 waits for the end of its claim on n2. The ledger has refused"
                + " it. Run 'systole resource refresh web', or fence n2."),
        StatusReport.of(cib).progress().sentences());
  }
}
