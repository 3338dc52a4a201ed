package io.systole.admin.actions;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.BusyCib;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The resources that a rename or deletion stops first. */
final class StopBeforeEditTest {
  @ParameterizedTest
  @CsvSource({"db, false, 1", "db, true, 1", "web, false, 1", "web, true, 0"})
  void aRunningOrWaitingStartCounts(String id, String stopAll, int count) throws XmlException {
    Element cib =
        new BusyCib()
            .resource("db", "n2")
            .resource("web", "n1")
            .resource("mail", "n1")
            .order("db", "web")
            .runs("db", "start", "n2")
            .option("stop-all-resources", stopAll)
            .build();
    assertEquals(count, StopBeforeEdit.toStop(Services.present(cib), Set.of(id)).size());
  }
}
