package io.systole.scheduler.underway;

import static com.google.common.collect.MoreCollectors.onlyElement;
import static io.systole.testing.cibs.Constraints.at;
import static io.systole.testing.cibs.Resources.bundle;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.connection;
import static io.systole.testing.cibs.Resources.group;
import static io.systole.testing.cibs.Resources.monitored;
import static io.systole.testing.cibs.Resources.primitive;
import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import com.google.common.graph.Traverser;
import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.graph.LedgerXmlNames;
import io.systole.cib.history.Claim;
import io.systole.cib.history.Claim.Role;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.scheduler.simulate.InterruptedPlan;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Plans for claims that no history explains. An arrow means "waits for". */
class OpenClaimsTest {

  private static final String DOWN = "in_ccm='false' crmd='offline' join='down' expected='down'";

  /** The key of an action that expects "not running". */
  private static final String PROBE = "1:1:7:00000000-0000-0000-0000-000000000000";

  private final CibBuilder cib = CibBuilder.nodes("n1", "n2").fencing();
  private final List<Claim> claims = new ArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"never", "exclusive", "off"})
  void aNodeWithAClaimIsProbedBeforeAStart(String discovery) {
    web().ran("n1", "web", "monitor=7");
    switch (discovery) {
      case "never" -> cib.constraints(at("web", "n2", "50", "resource-discovery=never"));
      case "exclusive" -> cib.constraints(at("web", "n1", "1", "resource-discovery=exclusive"));
      default -> cib.option("enable-startup-probes", "false");
    }
    assertEquals("[web start n1]", plan("web"));
    claim("web", "n2", Role.STARTED);
    assertEquals("[web monitor n2, web start n1 -> [web monitor n2]]", plan("web"));
  }

  @Test
  void aStopThatCameTooEarlyIsFollowedByAProbe() {
    web().ran("n1", "web", "monitor=7").ran("n2", "web", "stop=0");
    claim("web", "n2", Role.STARTED);
    assertEquals("[web monitor n2, web start n1 -> [web monitor n2]]", plan("web"));
  }

  @Test
  void aClaimThatTheHistoryShowsCostsNothing() {
    web().ran("n1", "web", "start=0").ran("n2", "web", "monitor=7");
    claim("web", "n1", Role.STARTED);
    assertEquals("[]", plan("web"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"fencing | [web start n1 -> [stonith n2]]", "quorum | [web start n1]"})
  void aNodeThatIsDownWithAClaimIsFenced(String requires, String wanted) {
    web().set("web", "requires=" + requires).ran("n1", "web", "monitor=7").state("n2", DOWN);
    claim("web", "n2", Role.STARTED);
    assertEquals(wanted, plan("web"));
  }

  @Test
  void theSourceOfALostMigrationIsAsked() {
    web().ran("n1", "web", "start=0").ran("n2", "web", "monitor=7");
    claim("web", "n1", Role.STARTED);
    claims.add(
        Claim.of("web", new NodeName("n2"), Role.STARTED, "")
            .delivered(Optional.of(new NodeName("n1")), Claim.Arrival.SETTLED));
    assertEquals(
        "[web monitor n1, web monitor n2, web start n1 -> [web monitor n1, web monitor n2]]",
        plan("web"));
  }

  @Test
  void startsWaitForARemoteNodeThatWasNeverHeard() {
    web()
        .resources(connection("r1"))
        .constraints(at("r1", "n2"), at("web", "r1", "-INFINITY", "resource-discovery=never"))
        .ran("n1", "web", "monitor=7")
        .ran("n2", "web", "monitor=7")
        .option("enable-startup-probes", "false");
    assertEquals("[web start n1]", plan("web"));
    claim(Claim.ANY, "r1", Role.STARTED);
    assertEquals("[web start n1 -> [r1 start n2]]", plan("web"));
  }

  @Test
  void anUnheardNodeWithoutAPlaceForItsConnectionIsFenced() {
    web().resources(connection("r1")).option("enable-startup-probes", "false");
    cib.constraints(at("r1", "n1", "-INFINITY"), at("r1", "n2", "-INFINITY"));
    cib.connected("n1", "r1", "stop=0").ran("r1", "web", "monitor=7");
    assertEquals("[web start n1]", plan("web"));
    claim(Claim.ANY, "r1", Role.STARTED);
    assertEquals("[web start n1 -> [stonith r1]]", plan("web"));
  }

  @Test
  void aPrerequisiteStartsBeforeTheConnectionToAnUnheardNode() {
    web().resources(group("link", primitive("vpn"), connection("r1")));
    cib.constraints(at("link", "n2", "100")).option("enable-startup-probes", "false");
    claim(Claim.ANY, "r1", Role.STARTED);
    assertEquals("[vpn start n2]", plan("vpn"));
    assertEquals("[web start n1 -> [r1 start n2, vpn start n2]]", plan("web"));
  }

  @Test
  void anOldHistoryOutsideABundleDoesNotHideItsInstance() {
    cib.resources(bundle("box", primitive("web"), "replicas=1")).ran("n2", "web", "stop=0");
    cib.ran("n1", "box-podman-0", "start=0").connected("n1", "box-0", "start=0");
    cib.ran("box-0", "web", "start=0");
    assertTrue(plan("web").startsWith("[web delete n2, "), plan("web"));
  }

  @Test
  void theTargetOfAFailedMigrationIsProbedWhileItsSourceStops() {
    web()
        .ran("n1", "web", "start=0 migrate_to:n1>n2=1")
        .ran("n2", "web", "monitor=7")
        .underWay("n1", "web", "stop");
    claim("web", "n1", Role.STARTED);
    claim("web", "n2", Role.STARTED);
    assertTrue(plan("web").contains("web start n1 -> [await n1, web monitor n2]"), plan("web"));
  }

  @Test
  void aResourceThatMovesIntoABundleIsStoppedFirst() {
    cib.resources(bundle("box", primitive("web"), "replicas=1")).ran("n2", "web", "start=0");
    assertTrue(plan("web").matches(".*web start box-0 -> \\[[^]]*web stop n2.*"), plan("web"));
  }

  @Test
  void aPromotionWaitsForTheDemotionOfAHalfPromotedGroup() {
    cib.resources(cloned("gs", group("g", primitive("a"), primitive("b")), "promotable=true"))
        .ran("n1", "a", "promote=0")
        .ran("n1", "b", "start=0")
        .ran("n2", "a", "start=0")
        .ran("n2", "b", "start=0")
        .status("n2", "master-a", "10")
        .status("n2", "master-b", "10");
    assertEquals("[a demote n1, a promote n2 -> [a demote n1]]", plan("a"));
  }

  @Test
  void aHalfDemotedGroupInMaintenanceKeepsItsPlace() {
    cib.resources(cloned("gs", group("g", primitive("a"), primitive("b")), "promotable=true"))
        .ran("n1", "a", "promote=0")
        .ran("n1", "b", "demote=0")
        .ran("n2", "a", "start=0")
        .ran("n2", "b", "start=0")
        .status("n2", "master-a", "10")
        .status("n2", "master-b", "10")
        .attribute("n1", "maintenance", "true");
    assertEquals("[]", plan("a"));
  }

  @Test
  void aPrimaryInMaintenanceKeepsItsPlaceAfterAFailedDemotion() {
    cib.resources(cloned("dbs", primitive("db"), "promotable=true"))
        .ran("n1", "db", "promote=0 demote=1")
        .ran("n2", "db", "start=0")
        .status("n2", "master-db", "10")
        .attribute("n1", "maintenance", "true");
    claim("db", "n1", Role.PROMOTED);
    claim("db", "n2", Role.STARTED);
    assertEquals("[]", plan("db"));
    cib.underWay("n2", "db", "start");
    assertEquals("[]", plan("db"));
  }

  @Test
  void anIgnoredFailureOfAStoppedResourceIsFollowedByAProbe() {
    cib.resources(monitored(primitive("web"), "interval=10s", "role=Stopped", "on-fail=ignore"))
        .constraints(at("web", "n1", "100"))
        .ran("n1", "web", "monitor=7")
        .ran("n2", "web", "monitor=7")
        .ran(
            "n2",
            "web",
            "monitor/10000=1",
            "transition-key=" + PROBE,
            "transition-magic=0:1;" + PROBE);
    claim("web", "n2", Role.STARTED);
    assertTrue(plan("web").contains("web start n1 -> [web monitor n2]"), plan("web"));
  }

  @Test
  void aSurplusInstanceInMaintenanceTakesAPlace() {
    cib.resources(cloned("webs", primitive("web"), "clone-max=1"))
        .ran("n1", "web", "start=0")
        .ran("n2", "web", "start=0")
        .attribute("n2", "maintenance", "true");
    assertEquals("[]", plan("web"));
    cib.ran("n1", "web", "monitor/10000=7");
    assertEquals("[web stop n1]", plan("web"));
  }

  @Test
  void aMachineIsProbedAfterTheFencingOfANodeThatHasNeverJoined() {
    machine().lost("n2");
    assertTrue(plan("vm").contains("vm monitor n1 -> [stonith n2]"), plan("vm"));
    cib.ran("n2", "other", "monitor=7");
    assertTrue(plan("vm").startsWith("[vm monitor n1, "), plan("vm"));
  }

  @Test
  void aMachineIsProbedAfterTheConnectionToAnUnheardNode() {
    machine().resources(connection("r1")).constraints(at("r1", "n2", "100"));
    cib.connected("n1", "r1", "monitor=7").connected("n2", "r1", "monitor=7");
    assertTrue(plan("vm").startsWith("[vm monitor n1, "), plan("vm"));
    claim(Claim.ANY, "r1", Role.STARTED);
    assertTrue(plan("vm").contains("vm monitor n1 -> [r1 start n2]"), plan("vm"));
  }

  @Test
  void aProbeWithoutQuorumIsRepeatedAfterTheFencing() {
    machine().lost("n2").withoutQuorum("stop");
    Element probe =
        new InterruptedPlan(cib.build())
            .graph().synapses().stream()
                .filter(one -> name(one).equals("vm monitor n1"))
                .collect(onlyElement())
                .action();
    assertTrue(probe.has(LedgerXmlNames.KEPT));
    cib.underWay("n1", "vm", "monitor", "id=" + PROBE, "stage=done", "kept=true")
        .ran("n1", "vm", "monitor=7");
    assertEquals("[]", plan("vm"));
    cib.root("have-quorum", "1");
    assertTrue(plan("vm").contains("vm monitor n1 -> [stonith n2]"), plan("vm"));
  }

  @Test
  void aClaimOnANodeBeyondTheInstancesOfACloneIsEnded() {
    cib.resources(
            cloned("stacks", group("stack", primitive("disk"), primitive("web")), "clone-max=1"))
        .ran("n1", "disk", "start=0")
        .ran("n1", "web", "monitor=7")
        .ran("n2", "disk", "stop=0")
        .ran("n2", "web", "monitor=7");
    claim("web", "n2", Role.STARTED);
    assertEquals("[web start n1 -> [web stop n2], web stop n2]", plan("web"));
  }

  @Test
  void aClaimInALostGuestWaitsForEachCopyOfItsMachine() {
    web().resources(primitive("vm", "remote-node=g"));
    for (String node : List.of("n1", "n2")) {
      cib.ran(node, "vm", "start=0").ran(node, "web", "monitor=7");
    }
    cib.connected("n1", "g", "start=0 monitor/30000=1!").connected("n2", "g", "monitor=7");
    cib.ran("g", "web", "start=0");
    claim("web", "g", Role.STARTED);
    String start = plan("web");
    assertTrue(start.contains("vm stop n1") && start.contains("vm stop n2"), start);
  }

  @Test
  void aPromotionWaitsForTheClaimOfAnotherInstanceOfAUniqueClone() {
    cib.resources(cloned("dbs", primitive("db"), "promotable=true", "globally-unique=true"));
    cib.ran("n1", "db:0", "stop=0").ran("n1", "db:1", "monitor=7");
    cib.ran("n2", "db:0", "monitor=7")
        .ran("n2", "db:1", "start=0")
        .status("n2", "master-db:1", "5");
    cib.status("n1", "standby", "true");
    claim("db:0", "n1", Role.PROMOTED);
    assertEquals("[db:1 promote n2 -> [db:0 monitor n1]]", plan("db:1"));
  }

  private CibBuilder machine() {
    return cib.resources(primitive("vm", "allow-migrate=true"));
  }

  private CibBuilder web() {
    return cib.resources(primitive("web")).constraints(at("web", "n1", "100"));
  }

  private void claim(String resource, String node, Role role) {
    claims.add(Claim.of(resource, new NodeName(node), role, ""));
  }

  /** The operations of a resource, each with the operations and fencings that it waits for. */
  private String plan(String resource) {
    InterruptedPlan plan =
        new InterruptedPlan(
            ResourceHistoryElements.changed(
                cib.build(), "status", status -> ClaimSection.with(status, claims)));
    assertTrue(plan.canEnd());
    Map<Integer, Synapse> all = Maps.uniqueIndex(plan.graph().synapses(), Synapse::actionId);
    Traverser<Synapse> inputs =
        Traverser.forGraph(one -> Lists.transform(one.inputs(), id -> requireNonNull(all.get(id))));
    return all.values().stream()
        .filter(one -> name(one).startsWith(resource + " "))
        .map(one -> {
          List<String> first =
              Streams.stream(inputs.breadthFirst(one))
                  .skip(1)
                  .map(OpenClaimsTest::name)
                  .filter(name -> !name.isEmpty())
                  .sorted()
                  .toList();
          return name(one) + (first.isEmpty() ? "" : " -> " + first);
        })
        .sorted()
        .toList()
        .toString();
  }

  private static String name(Synapse synapse) {
    Element action = synapse.action();
    String subject = action.child("primitive").map(one -> one.id() + " ").orElse("");
    return action.is("pseudo_event")
        ? ""
        : subject + action.attribute("operation", "") + " " + action.attribute("on_node", "");
  }
}
