package io.systole.admin.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.testing.OneNodeCib;
import io.systole.xml.XmlException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LeaveWatchTest {

  private static final String LEAVING = "<nvpair id='s1' name='shutdown' value='1'/>";

  private static List<LeaveWatch.Obstacle> obstacles(String attribute, String history)
      throws XmlException {
    return LeaveWatch.obstacles(Services.present(OneNodeCib.of("", attribute, history)), "n1");
  }

  @Test
  void aFailedStopIsNamedWithTheWayOut() throws XmlException {
    assertEquals(
        List.of(
            new LeaveWatch.Obstacle(
                "db has failed and is blocked",
                "Stop db by hand, then: systole resource cleanup db.")),
        obstacles(LEAVING, "operation='stop' rc-code='1'"));
  }

  @Test
  void nothingIsInTheWayBeforeTheRequestOrAfterTheStop() throws XmlException {
    assertEquals(List.of(), obstacles("", "operation='start' rc-code='0'"));
    assertEquals(List.of(), obstacles(LEAVING, "operation='stop' rc-code='0'"));
  }
}
