package io.systole.scheduler.actions;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the actions on a guest whose machine stops, moves or has failed. */
class GuestChangesTest {

  private static CibBuilder guestOnM(String role, String history) {
    return CibBuilder.nodes("m", "n")
        .fencing()
        .resources(watched("vm", "remote-node=guest", "target-role=" + role))
        .ran("m", "vm", history)
        .connected("m", "guest", "start=0");
  }

  private static List<String> onGuest(GraphWords plan) {
    return plan.graph().synapses().stream()
        .map(Synapse::action)
        .filter(action -> action.is("rsc_op") && action.attribute("on_node", "").equals("guest"))
        .map(action -> action.attribute("operation_key", ""))
        .sorted()
        .toList();
  }

  @Test
  void aMigrationFromAGuestThatStopsHasBothHalves() {
    GraphWords plan =
        guestOnM("Stopped", "start=0")
            .resources(primitive("a", "allow-migrate=true"))
            .constraints("<rsc_location id='l' rsc='a' node='n' score='1'/>")
            .ran("guest", "a", "start=0")
            .to(Plans::graph);
    assertTrue(plan.waits("a_migrate_from_0 n", "a_migrate_to_0 guest"));
    assertTrue(plan.waits("vm_stop_0 m", "a_migrate_from_0 n"));
  }

  @Test
  void aGroupWaitsForTheStopOfAGuestWhereAMemberIsUnknown() {
    GraphWords plan =
        guestOnM("Stopped", "start=0")
            .resources(group("g", primitive("a"), primitive("b")))
            .constraints("<rsc_location id='l' rsc='g' node='n' score='1'/>")
            .ran("guest", "a", "monitor=7")
            .to(Plans::graph);
    assertTrue(plan.waits("a_start_0 n", "vm_stop_0 m"));
  }

  @Test
  void whatIsDisabledIsNotMonitoredAgainWhenItsGuestHasMoved() {
    GraphWords plan =
        guestOnM("Started", "start=0")
            .attribute("m", "standby", "true")
            .resources(watched("a", "target-role=Stopped"))
            .ran("guest", "a", "start=0 monitor/10000=0")
            .to(Plans::graph);
    assertEquals(List.of("a_stop_0"), onGuest(plan));
  }

  @Test
  void anInstanceInAFailedMachineIsNotToldThatItWillStop() {
    GraphWords plan =
        guestOnM("Started", "start=0 monitor/10000=7")
            .resources(cloned("c", primitive("a"), "notify=true"))
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .ran("guest", "a", "start=0")
            .to(Plans::graph);
    assertEquals(List.of("a_post_notify_start_0", "a_start_0"), onGuest(plan));
    assertTrue(plan.actions().contains("a_pre_notify_stop_0 n"));
  }
}
