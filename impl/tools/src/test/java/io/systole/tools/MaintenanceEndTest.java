package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.advice.MaintenanceEndWarning;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceEndTest {

  private static Element cib(boolean maintenance, String operation) {
    CibBuilder cib = CibBuilder.nodes("n1").versioned().resources(Resources.primitive("db"));
    cib.ran("n1", "db", operation + "=0");
    return (maintenance ? cib.option("maintenance-mode", "true") : cib).build();
  }

  @Test
  void theWarningListsThePlan() {
    assertEquals(
        List.of(
            "warning: resources are managed again, and the cluster will now do this:",
            "  Start db on n1"),
        MaintenanceEndWarning.warning(cib(true, "stop"), cib(false, "start")));
  }

  @Test
  void anEmptyPlanAndOtherChangesGiveNoWarning() {
    assertEquals(List.of(), MaintenanceEndWarning.warning(cib(true, "start"), cib(false, "start")));
    assertEquals(List.of(), MaintenanceEndWarning.warning(cib(false, "stop"), cib(false, "stop")));
  }
}
