package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.ban;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the resources behind a connection that fails, moves or restarts. */
class ConnectionChangesTest {
  private static final long LATER = 1000;

  @Test
  void aConnectionStartsWhenItsOldFailuresAreForgotten() {
    GraphWords plan =
        nodes("n")
            .fencing()
            .resources(connection("r"))
            .set("r", "failure-timeout=10s")
            .connected("n", "r", "start=1@1 stop=0@2")
            .status("n", "fail-count-r#start_0", "INFINITY")
            .status("n", "last-failure-r#start_0", "1")
            .to(Plans.graphAt(LATER));

    assertTrue(plan.waits("r_start_0 n", "r_clear_failcount_0 n"), plan.actions()::toString);
  }

  @Test
  void aFailureOfAReplicasConnectionIsForgottenWhenItsAddressIsAnother() {
    GraphWords plan =
        nodes("m", "n")
            .resources(bundle("b", primitive("a")))
            .to(Plans::running)
            .connected("n", "b-0", "start=1@1! stop=0@2")
            .status("n", "fail-count-b-0#start_0", "1")
            .status("n", "last-failure-b-0#start_0", "1")
            .to(Plans::graph);

    assertTrue(plan.actions().contains("b-0_clear_failcount_0 n"), plan.actions()::toString);
  }

  @Test
  void aRestartOfAConnectionRepeatsOnlyWhatRecurs() {
    GraphWords plan =
        nodes("n")
            .option("remove-after-stop", "true")
            .resources(connection("r"), watched("a"))
            .constraints(at("a", "r"))
            .to(Plans::running)
            .parameter("r", "port=1")
            .to(Plans::graph);

    assertEquals(
        List.of("a_monitor_10000 r"),
        plan.actions().stream().filter(action -> action.startsWith("a_")).toList());
  }

  @Test
  void aMonitorThatIsCancelledElsewhereBeginsAnewWithTheGuest() {
    GraphWords plan =
        nodes("m", "n")
            .resources(monitored(primitive("vm", "remote-node=g"), "interval=7s", "role=Stopped"))
            .to(Plans::running)
            .constraints(ban("vm", "m"))
            .to(Plans::graph);

    assertTrue(
        plan.actions().containsAll(List.of("cancel vm_monitor_7000 n", "vm_monitor_7000 g")));
  }

  @Test
  void aDemotionWaitsForAConnectionWhoseNodeIsLost() {
    GraphWords plan =
        nodes("m", "n")
            .fencing()
            .resources(
                connection("r"), cloned("k", primitive("a"), "promotable=true", "clone-max=1"))
            .constraints(at("r", "n", "1"), at("k", "r"))
            .connected("n", "r", "start=0")
            .ran("r", "a", "start=0 promote=0")
            .set("k", "target-role=Unpromoted")
            .lost("n")
            .to(Plans::graph);

    assertTrue(plan.waits("a_demote_0 r", "r_start_0 m"), plan.actions()::toString);
  }

  @Test
  void aMachineThatIsRememberedInsideItselfDoesNotStopThePlanning() {
    GraphWords plan =
        nodes("n")
            .fencing()
            .resources(primitive("vm", "remote-node=g"), primitive("a"))
            .constraints(at("a", "n"))
            .ran("g", "vm", "start=0")
            .connected("n", "g", "monitor/30000=1")
            .to(Plans::graph);

    assertTrue(plan.work().contains("a_start_0 n"), plan.work()::toString);
  }

  @Test
  void withoutAReconnectIntervalAFailureIsForgottenBesideTheFencing() {
    GraphWords plan =
        nodes("n")
            .fencing()
            .resources(connection("r"))
            .connected("n", "r", "start=0 monitor/30000=1")
            .status("n", "fail-count-r#monitor_30000", "1")
            .status("n", "last-failure-r#monitor_30000", "1")
            .parameter("r", "port=9")
            .to(Plans::graph);

    assertFalse(plan.waits("r_clear_failcount_0 n", "stonith-r-reboot r"));
  }
}
