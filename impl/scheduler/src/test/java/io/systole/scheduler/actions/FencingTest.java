package io.systole.scheduler.actions;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plans;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which nodes are fenced and when, and what waits for that. */
class FencingTest {

  @ParameterizedTest
  @CsvSource({"fencing, true", "quorum, false"})
  void aMigrationWaitsForAFencingIfAStartWould(String requires, boolean waits) {
    GraphWords plan =
        CibBuilder.nodes("l", "m", "n")
            .fencing()
            .resources(primitive("vm", "allow-migrate=true", "requires=" + requires))
            .lost("l")
            .attribute("m", "standby", "true")
            .ran("l", "vm", "monitor=7")
            .ran("m", "vm", "start=0")
            .to(Plans::graph);
    assertTrue(plan.work().containsAll(List.of("vm_migrate_to_0 m", "stonith-l-reboot l")));
    assertEquals(waits, plan.waits("vm_migrate_to_0 m", "stonith-l-reboot l"));
  }

  @ParameterizedTest
  @CsvSource({
    "a b, b, b, 15",
    "a b, b, a, 0",
    "a b c, b, b, 0",
    "a b c d, b, b, 0",
    "a b c d, b c, b, 15",
    "a b c d, b c, c, 0"
  })
  void theMostImportantNodeIsFencedLaterIfItCouldFenceUs(
      String nodes, String lost, String important, String delay) {
    CibBuilder cib =
        CibBuilder.nodes(nodes.split(" ", -1))
            .fencing()
            .option("priority-fencing-delay", "15s")
            .resources(primitive("db", "priority=10"))
            .ran(important, "db", "start=0");
    List.of(lost.split(" ", -1)).forEach(cib::lost);
    assertEquals(
        delay,
        cib.to(Plans::graph).attribute("stonith-b-reboot b", "CRM_meta_priority_fencing_delay"));
  }

  @ParameterizedTest
  @CsvSource({"Started, m n", "Promoted, m"})
  void aLostTicketFencesEveryNodeWithTheRoleAndWhatIsPromotedIsStarted(String role, String fenced) {
    GraphWords plan =
        CibBuilder.nodes("l", "m", "n")
            .fencing()
            .resources(cloned("p", primitive("db"), "promotable=true"))
            .constraints(
                "<rsc_ticket id='t' rsc='p' rsc-role='%s' ticket='site' loss-policy='fence'/>"
                    .formatted(role))
            .ran("m", "db", "promote=0")
            .ran("n", "db", "start=0")
            .to(Plans::graph);
    assertEquals(
        Stream.of(fenced.split(" ", -1)).map(n -> "stonith-" + n + "-reboot " + n).toList(),
        plan.work().stream().filter(action -> action.startsWith("stonith")).toList());
  }
}
