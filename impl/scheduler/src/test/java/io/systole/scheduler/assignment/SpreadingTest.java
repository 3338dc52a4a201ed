package io.systole.scheduler.assignment;

import static io.systole.scheduler.Constraints.at;
import static io.systole.scheduler.Constraints.with;
import static io.systole.scheduler.TinyCib.bundle;
import static io.systole.scheduler.TinyCib.cloned;
import static io.systole.scheduler.TinyCib.connection;
import static io.systole.scheduler.TinyCib.group;
import static io.systole.scheduler.TinyCib.nodes;
import static io.systole.scheduler.TinyCib.primitive;
import static io.systole.scheduler.TinyCib.watched;
import static io.systole.scheduler.assignment.Places.places;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.scheduler.Plan;
import io.systole.scheduler.TinyCib;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which instance of a clone or bundle goes where. */
class SpreadingTest {

  @Test
  void theLastInstanceLeavesForABetterNode() {
    TinyCib cib =
        nodes("n", "m", "o")
            .resources(cloned("k", primitive("a"), "clone-max=2", "resource-stickiness=0"))
            .running()
            .constraints(at("k", "n", "20"), at("k", "o", "10"));

    assertEquals(List.of("a_start_0 o", "a_stop_0 m"), cib.plan().work());
  }

  @Test
  void aFailedInstanceKeepsItsNodeBeforeOneWhoseNodeIsLost() {
    TinyCib cib =
        nodes("n", "m")
            .fencing()
            .resources(cloned("k", watched("a")))
            .ran("n", "a", "start=0")
            .ran("m", "a", "start=0 monitor/10000=7")
            .lost("n");

    assertEquals("m", firstInLine(cib).name());
  }

  private static Node firstInLine(TinyCib cib) {
    Plan plan = cib.explained();
    Resource clone = Objects.requireNonNull(plan.cluster().resource("k"));
    return plan.assignment().children(clone).getFirst().status().running().getFirst();
  }

  @Test
  void anInstanceWithoutAPartnerInABundleIsStoppedWithAllItsMembers() {
    TinyCib cib =
        nodes("n", "m")
            .resources(bundle("b", ""), cloned("k", group("g", primitive("x"), primitive("y"))))
            .constraints(with("k", "b"));

    assertEquals("b-podman-0=m x:0=m y:0=m x:1=- y:1=-", places(cib));
  }

  @Test
  void whatShallBeStoppedDoesNotStartInItsContainer() {
    TinyCib cib = nodes("n").resources(bundle("b", primitive("a", "target-role=Stopped")));

    assertEquals(List.of("b-0_start_0 n", "b-podman-0_start_0 n"), cib.plan().work());
  }

  @Test
  void aPromotableInstanceThatShallBeStoppedDoesNotStartInItsContainer() {
    TinyCib cib =
        nodes("n")
            .resources(bundle("k", primitive("a"), "promoted-max=1"))
            .set("k", "container-attribute-target=host")
            .set("a", "target-role=Stopped");

    assertEquals(List.of("k-0_start_0 n", "k-podman-0_start_0 n"), cib.plan().work());
  }

  @Test
  void anInstanceInMaintenanceCountsForTheLimit() {
    TinyCib cib =
        nodes("n", "m", "o")
            .resources(cloned("k", primitive("a"), "clone-max=1"))
            .ran("n", "a", "start=0")
            .attribute("n", "maintenance", "true");

    assertEquals(List.of(), cib.plan().work());
  }

  @Test
  void anInstanceThatIsTakenOffItsNodeHasNoneAnyMore() {
    TinyCib cib =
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
    TinyCib cib =
        nodes("n", "m")
            .resources(bundle("k", primitive("a"), "replicas=2", "promoted-max=1"), primitive("z"))
            .set("k", "container-attribute-target=host")
            .status(host, "master-a", "10")
            .constraints(with("z", "k", "INFINITY", "with-rsc-role=Promoted"));

    assertTrue(places(cib).endsWith("z=" + host), places(cib));
  }

  @Test
  void anInstanceThatCannotBeTouchedCountsForTheLimit() {
    TinyCib cib =
        nodes("n", "m")
            .resources(connection("r"), cloned("c", primitive("a"), "clone-max=2"))
            .running()
            .attribute("n", "maintenance", "true")
            .connected("n", "r", "monitor/30000=1");

    assertEquals(List.of(), cib.plan().work());
  }
}
