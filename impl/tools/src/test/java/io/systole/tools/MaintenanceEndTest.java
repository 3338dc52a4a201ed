package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.actions.MaintenanceEnd;
import io.systole.testing.OneNodeCib;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

class MaintenanceEndTest {

  private static final String MAINTENANCE = "<nvpair id='m' name='maintenance-mode' value='true'/>";

  private static Element cib(String option, String operation) throws XmlException {
    return OneNodeCib.of(option, "", "operation='" + operation + "' rc-code='0'");
  }

  @Test
  void theWarningListsThePlan() throws XmlException {
    assertEquals(
        List.of(
            "warning: resources are managed again, and the cluster will now do this:",
            "  Start db ( n1 )"),
        MaintenanceEnd.warning(cib(MAINTENANCE, "stop"), cib("", "start")));
  }

  @Test
  void anEmptyPlanAndOtherChangesGiveNoWarning() throws XmlException {
    assertEquals(List.of(), MaintenanceEnd.warning(cib(MAINTENANCE, "start"), cib("", "start")));
    assertEquals(List.of(), MaintenanceEnd.warning(cib("", "stop"), cib("", "stop")));
  }
}
