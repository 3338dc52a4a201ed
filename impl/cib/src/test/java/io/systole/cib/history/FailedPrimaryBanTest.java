package io.systole.cib.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.Cib;
import io.systole.xml.Xml;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailedPrimaryBanTest {
  @Test
  void aHoldSpellsTheNodeAsItsStateDoes() throws Exception {
    String cib =
        """
        <cib>
          <configuration><resources><clone id='c'/></resources></configuration>
          <status>
            <node_state id='2' uname='Db2'/>
            <ledger><duties><duty id='d' resource='c' node='db2' task='hold'/></duties></ledger>
          </status>
        </cib>
        """;

    assertEquals(
        List.of(new FailedPrimaryBan("failed-primary-c-on-Db2", "c", "Db2")),
        FailedPrimaryBan.owed(Cib.of(Xml.parse(cib))));
  }
}
