package io.systole.scheduler.actions;

import static io.systole.testing.cibs.CibBuilder.nodes;
import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.graph.GraphDocument.Synapse;
import io.systole.cib.history.ParameterDigest;
import io.systole.scheduler.GraphWords;
import io.systole.scheduler.Plan;
import io.systole.scheduler.Plans;
import io.systole.scheduler.state.Origin;
import io.systole.testing.cibs.CibBuilder;
import io.systole.testing.cibs.Resources;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundlesTest {

  private static String bundle(String engine, String... content) {
    return "<bundle id='b'><podman image='i' "
        + engine
        + "/><network control-port='9'/>"
        + String.join("", content)
        + "</bundle>";
  }

  @Test
  void aContainerIsStartedThenReachedThenUsed() {
    GraphWords plan =
        CibBuilder.nodes("n").resources(bundle("replicas='1'", primitive("p"))).to(Plans::graph);
    assertTrue(plan.waits("b-0_start_0 n", "b-podman-0_start_0 n"));
    assertTrue(plan.waits("p:0_start_0 b-0", "b-0_start_0 n"));
    assertTrue(plan.waits("b-clone_start_0", "b-podman-0_monitor_0 n"));
    assertEquals("n", plan.router("p:0_start_0 b-0"));
    assertEquals("n", plan.attribute("b-0_start_0 n", "addr"), "it shares its host's network");
  }

  @Test
  void replicasAreSpreadAndEachHasItsInstance() {
    GraphWords plan =
        CibBuilder.nodes("n", "m")
            .resources(bundle("replicas='2'", primitive("p")))
            .to(Plans::graph);
    assertEquals(
        List.of(
            "b-0_start_0 m",
            "b-1_start_0 n",
            "b-podman-0_start_0 m",
            "b-podman-1_start_0 n",
            "p:0_start_0 b-0",
            "p:1_start_0 b-1"),
        plan.work());
  }

  @Test
  void anAddressIsBlockedWithItsContainer() {
    CibBuilder cib =
        CibBuilder.nodes("n")
            .resources(primitive("off", "target-role=Stopped"), primitive("a"))
            .resources(
                bundle("replicas='1'").replace("control-port='9'", "ip-range-start='192.0.2.1'"))
            .constraints(
                "<rsc_order id='o' first='off' then='a'/>",
                "<rsc_colocation id='c' rsc='b' with-rsc='a' score='INFINITY'/>");
    assertEquals(List.of(), cib.to(Plans::graph).work());
  }

  @Test
  void nothingElseRunsInAReplica() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(bundle("replicas='1'", primitive("p")), cloned("c", primitive("a")))
            .constraints("<rsc_location id='l' rsc='c' node='b-0' score='INFINITY'/>")
            .to(Plans::graph);
    assertTrue(plan.work().contains("a:0_start_0 n"));
    assertFalse(plan.work().stream().anyMatch(a -> a.startsWith("a:") && a.endsWith("b-0")));
  }

  @Test
  void aBundleWithoutContentIsItsContainers() {
    GraphWords plan = CibBuilder.nodes("n").resources(bundle("replicas='1'")).to(Plans::graph);
    assertEquals(List.of("b-podman-0_start_0 n"), plan.work());
  }

  @Test
  void aReplicaIsPromotedWhereItsHostSaysSo() {
    GraphWords plan =
        CibBuilder.nodes("n", "m")
            .resources(
                bundle(
                    "replicas='2' promoted-max='1'",
                    primitive("p", "container-attribute-target=host")))
            .status("m", "master-p", "5")
            .to(Plans::graph);
    String promoted =
        plan.work().stream().filter(a -> a.contains("_promote_0")).findFirst().orElse("");
    assertEquals("m", plan.router(promoted));
    assertEquals("m", plan.attribute(promoted, "CRM_meta_physical_host"));
    assertEquals("host", plan.attribute(promoted, "CRM_meta_container_attribute_target"));
  }

  @Test
  void anAddressIsThereBeforeTheContainer() {
    GraphWords plan =
        CibBuilder.nodes("n")
            .resources(
                "<bundle id='b'><docker image='i' replicas='1'/>"
                    + "<network ip-range-start='10.0.0.1'/></bundle>")
            .to(Plans::graph);
    assertTrue(plan.waits("b-docker-0_start_0 n", "b-ip-10.0.0.1_start_0 n"));
    assertEquals("32", plan.attribute("b-ip-10.0.0.1_start_0 n", "cidr_netmask"));
  }

  /** The same cluster after its containers were started with the parameters that they have. */
  private static GraphWords planWithContainers(CibBuilder cib) throws XmlException {
    String text = Xml.write(cib.build());
    for (Synapse synapse : cib.to(Plans::graph).graph().synapses()) {
      Element action = synapse.action();
      if (action.attribute("operation", "").equals("start") && action.is("rsc_op")) {
        text = text.replaceAll(" op-digest=\"[0-9a-f]*\"", " op-digest=\"" + digest(action) + "\"");
      }
    }
    text =
        text.replace("provider=\"test\" type=\"plain\"", "provider=\"heartbeat\" type=\"podman\"");
    return new GraphWords(Plan.of(Xml.parse(text), 0, Origin.LIVE).graph());
  }

  private static String digest(Element action) {
    Map<String, String> parameters =
        new TreeMap<>(action.child("attributes").orElseThrow().attributes());
    parameters
        .keySet()
        .removeIf(name -> name.startsWith("CRM_meta_") || name.equals("crm_feature_set"));
    return ParameterDigest.of(parameters);
  }

  @ParameterizedTest
  @CsvSource({"-INFINITY, false", "0, true"})
  void aBundleThatOnlyLosesAContainerDoesNotStart(String score, boolean bothStay)
      throws XmlException {
    GraphWords plan =
        planWithContainers(
            CibBuilder.nodes("n", "m")
                .resources(bundle("replicas='2'"))
                .constraints("<rsc_location id='l' rsc='b' node='m' score='%s'/>".formatted(score))
                .ran("n", "b-podman-0", "start=0")
                .ran("m", "b-podman-0", "monitor=7")
                .ran("m", "b-podman-1", "start=0")
                .ran("n", "b-podman-1", "monitor=7"));
    assertEquals(bothStay ? List.of() : List.of("b-podman-1_stop_0 m"), plan.work());
    assertFalse(plan.actions().contains("b_start_0"), plan::toString);
    assertEquals(!bothStay, plan.actions().contains("b_stop_0"), plan::toString);
  }

  @Test
  void whatCannotStartInAReplicaTellsOfItsConnection() {
    Plan plan =
        nodes("n").resources(Resources.bundle("b", primitive("a"))).lost("n").to(Plans::explained);

    assertEquals(
        List.of("unrunnable b-0 start"),
        plan.ordered().all().stream()
            .filter(action -> action.key().equals("a:0_start_0"))
            .map(action -> plan.ordered().reason(action).text())
            .toList());
  }
}
