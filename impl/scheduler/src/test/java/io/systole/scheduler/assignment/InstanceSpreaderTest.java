package io.systole.scheduler.assignment;

import static io.systole.scheduler.assignment.Places.places;
import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Constraints.with;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.testing.cibs.CibBuilder;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which instance of a clone or bundle goes where. */
class InstanceSpreaderTest {

  @Test
  void theLastInstanceLeavesForABetterNode() {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(cloned("k", primitive("a"), "clone-max=2", "resource-stickiness=0"))
            .to(Plans::running)
            .constraints(at("k", "n", "20"), at("k", "o", "10"));

    assertEquals(List.of("a_start_0 o", "a_stop_0 m"), cib.to(Plans::graph).work());
  }

  @Test
  void aFailedInstanceKeepsItsNodeBeforeOneWhoseNodeIsLost() {
    CibBuilder cib =
        nodes("n", "m")
            .fencing()
            .resources(cloned("k", watched("a")))
            .ran("n", "a", "start=0")
            .ran("m", "a", "start=0 monitor/10000=7")
            .lost("n");

    assertEquals("m", firstInLine(cib).name());
  }

  private static Node firstInLine(CibBuilder cib) {
    Plan plan = cib.to(Plans::explained);
    Resource clone = Objects.requireNonNull(plan.cluster().resource("k"));
    return plan.assignment().children(clone).getFirst().status().running().getFirst();
  }

  @Test
  void anInstanceWithoutAPartnerInABundleIsStoppedWithAllItsMembers() {
    CibBuilder cib =
        nodes("n", "m")
            .resources(bundle("b", ""), cloned("k", group("g", primitive("x"), primitive("y"))))
            .constraints(with("k", "b"));

    assertEquals("b-podman-0=m x:0=m y:0=m x:1=- y:1=-", places(cib));
  }

  @Test
  void whatShallBeStoppedDoesNotStartInItsContainer() {
    CibBuilder cib = nodes("n").resources(bundle("b", primitive("a", "target-role=Stopped")));

    assertEquals(List.of("b-0_start_0 n", "b-podman-0_start_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void aPromotableInstanceThatShallBeStoppedDoesNotStartInItsContainer() {
    CibBuilder cib =
        nodes("n")
            .resources(bundle("k", primitive("a"), "promoted-max=1"))
            .set("k", "container-attribute-target=host")
            .set("a", "target-role=Stopped");

    assertEquals(List.of("k-0_start_0 n", "k-podman-0_start_0 n"), cib.to(Plans::graph).work());
  }

  @Test
  void anInstanceInMaintenanceCountsForTheLimit() {
    CibBuilder cib =
        nodes("n", "m", "o")
            .resources(cloned("k", primitive("a"), "clone-max=1"))
            .ran("n", "a", "start=0")
            .attribute("n", "maintenance", "true");

    assertEquals(List.of(), cib.to(Plans::graph).work());
  }

  @Test
  void anInstanceThatIsTakenOffItsNodeHasNoneAnyMore() {
    CibBuilder cib =
        nodes("n", "o")
            .resources(
                cloned("p", group("g", primitive("a"), primitive("b")), "promotable=true"),
                bundle("k", primitive("c")))
            .constraints(with("p", "k", "INFINITY", "rsc-role=Promoted"));

    assertEquals("a:0=- b:0=- a:1=n! b:1=n! c:0=k-0 k-podman-0=n k-0=n", places(cib));
  }

  @ParameterizedTest
  @CsvSource({"n", "m"})
  void whatMustBeWithThePromotedReplicaGoesToItsHost(String host) {
    CibBuilder cib =
        nodes("n", "m")
            .resources(bundle("k", primitive("a"), "replicas=2", "promoted-max=1"), primitive("z"))
            .set("k", "container-attribute-target=host")
            .status(host, "master-a", "10")
            .constraints(with("z", "k", "INFINITY", "with-rsc-role=Promoted"));

    assertTrue(places(cib).endsWith("z=" + host), places(cib));
  }

  @Test
  void anInstanceThatCannotBeTouchedCountsForTheLimit() {
    CibBuilder cib =
        nodes("n", "m")
            .resources(connection("r"), cloned("c", primitive("a"), "clone-max=2"))
            .to(Plans::running)
            .attribute("n", "maintenance", "true")
            .connected("n", "r", "monitor/30000=1");

    assertEquals(List.of(), cib.to(Plans::graph).work());
  }
}
