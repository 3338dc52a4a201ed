package io.systole.setup.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitForNodeToLeaveTest {

  private static CibBuilder cib(String result) {
    return CibBuilder.nodes("n1").resources(Resources.primitive("db")).ran("n1", "db", result);
  }

  private static CibBuilder leaving(String result) {
    return cib(result).status("n1", "shutdown", "1");
  }

  private static List<WaitForNodeToLeave.Obstacle> obstacles(CibBuilder cib) {
    return WaitForNodeToLeave.obstacles(Services.present(cib.versioned().build()), "n1");
  }

  @Test
  void aFailedStopIsNamedWithTheWayOut() {
    assertEquals(
        List.of(
            new WaitForNodeToLeave.Obstacle(
                "db has failed and is blocked",
                "Stop db by hand, then: systole resource cleanup db.")),
        obstacles(leaving("stop=1")));
  }

  @Test
  void nothingIsInTheWayBeforeTheRequestOrAfterTheStop() {
    assertEquals(List.of(), obstacles(cib("start=0")));
    assertEquals(List.of(), obstacles(leaving("stop=0")));
  }
}
