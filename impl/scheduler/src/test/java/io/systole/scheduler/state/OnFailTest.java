package io.systole.scheduler.state;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the failures for which {@code on-fail} has a special default. */
class OnFailTest {

  private static String with(String resource, String operation) {
    return resource
        .replaceFirst("/>$", "></primitive>")
        .replace(
            "</primitive>", "<operations><op id='op' " + operation + "/></operations></primitive>");
  }

  private static GraphWords remote(String operation, String history) {
    return CibBuilder.nodes("n", "m")
        .fencing()
        .resources(with(connection("r"), operation))
        .connected("n", "r", history)
        .ran("m", "r", "monitor=7")
        .to(Plans::graph);
  }

  @ParameterizedTest
  @CsvSource({"stop, false", "restart, true", "demote, true"})
  void aFailedDemotionIsTreatedAsTheMonitorOfThePromotedRoleSays(String onFail, boolean starts) {
    String monitor = "name='monitor' interval='10s' role='Promoted' on-fail='" + onFail + "'";
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(cloned("c", with(primitive("a"), monitor), "promotable=true"))
            .ran("n", "a", "start=0 promote=0 demote=1")
            .to(Plans::graph);
    assertTrue(plan.work().contains("a_stop_0 n"), () -> plan.work().toString());
    assertEquals(starts, plan.work().contains("a_start_0 n"));
  }

  @ParameterizedTest
  @CsvSource({"'', true", "on-fail=\"restart\", false", "on-fail=\"block\", false"})
  void aLostConnectionHasItsNodeFencedUnlessItsMonitorSaysOtherwise(String onFail, boolean fenced) {
    GraphWords plan = remote("name='monitor' interval='10s' " + onFail, "start=0 monitor/10000=1");
    assertEquals(fenced, plan.work().contains("stonith-r-reboot r"), () -> plan.work().toString());
  }

  @Test
  void aConnectionThatCannotBeClosedCostsTheRemoteNodeAndNotItsHost() {
    GraphWords plan = remote("name='monitor' interval='10s'", "start=0 stop=1");
    assertTrue(plan.work().contains("stonith-r-reboot r"), () -> plan.work().toString());
    assertFalse(plan.work().contains("stonith-n-reboot n"));
  }

  @Test
  void aConnectionThatOneNodeCannotOpenIsTriedAgainBeforeAnybodyIsFenced() {
    GraphWords plan = remote("name='monitor' interval='10s'", "start=1");
    assertFalse(plan.work().contains("stonith-r-reboot r"), () -> plan.work().toString());
    assertTrue(plan.work().stream().anyMatch(action -> action.startsWith("r_start_0")));
  }

  @ParameterizedTest
  @CsvSource({"stop", "standby", "Standby", "demote"})
  void aFailedStopIsFencedIfItsRemedyWouldBeAnotherStop(String onFail) {
    GraphWords plan =
        CibBuilder.nodes("n", "m")
            .fencing()
            .resources(with(primitive("a"), "name='stop' interval='0' on-fail='" + onFail + "'"))
            .ran("m", "a", "start=0 stop=1")
            .to(Plans::graph);
    assertTrue(plan.waits("a_start_0 n", "stonith-m-reboot m"), () -> plan.work().toString());
  }

  @ParameterizedTest
  @CsvSource({"2", "5"})
  void aNodeWhereAProbeFindsAResourceUnusableIsAvoidedWithoutAStop(int result) {
    GraphWords plan =
        CibBuilder.nodes("m", "n")
            .resources(primitive("a"), primitive("b"))
            .ran("m", "a", "monitor=" + result)
            .ran("m", "b", "monitor=" + result)
            .ran("n", "a", "start=0")
            .to(Plans::graph);
    assertEquals(List.of("b_start_0 n"), plan.work());
  }
}
