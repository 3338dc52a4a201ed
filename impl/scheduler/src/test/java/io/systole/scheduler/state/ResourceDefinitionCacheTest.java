package io.systole.scheduler.state;

import static io.systole.testing.cibs.Resources.cloned;
import static io.systole.testing.cibs.Resources.primitive;
import static io.systole.testing.cibs.Resources.watched;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.history.ParameterDigest;
import io.systole.cib.resources.BundleElements;
import io.systole.scheduler.CachingPlanner;
import io.systole.scheduler.GraphWords;
import io.systole.testing.cibs.CibBuilder;
import io.systole.xml.Element;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A definition is read once for all instances and later plans, unless it differs among them. */
class ResourceDefinitionCacheTest {

  private static final String ON_N =
      """
      <instance_attributes id='i'>
        <rule id='r'><expression id='e' attribute='#uname' operation='eq' value='n'/></rule>
        <nvpair id='p' name='port' value='1'/>
      </instance_attributes>
      """;

  private final CachingPlanner planner = new CachingPlanner();

  private GraphWords plan(CibBuilder cib, long now) {
    return new GraphWords(planner.plan(cib.build(), now).graph());
  }

  private ParsedResourceDefinition definition(CibBuilder cib, long now) {
    return Objects.requireNonNull(planner.plan(cib.build(), now).cluster().resource("a"))
        .definition;
  }

  private static String with(String content, String primitive) {
    return primitive.replace("</primitive>", content + "</primitive>");
  }

  private static CibBuilder running(String primitive) {
    return CibBuilder.nodes("n").resources(primitive).ran("n", "a", "start=0");
  }

  @Test
  void aChangeOfTheStatusKeepsThem() {
    CibBuilder cib = CibBuilder.nodes("n").resources(primitive("a"));
    assertSame(definition(cib, 0), definition(cib.ran("n", "a", "start=0"), 60));
  }

  @Test
  void aChangeOfTheConfigurationCounts() {
    assertEquals(List.of(), plan(running(primitive("a")), 0).work());
    assertEquals(List.of(), plan(running(primitive("a")), 0).work());
    assertEquals(
        List.of("a_start_0 n", "a_stop_0 n"), plan(running(with(ON_N, primitive("a"))), 0).work());
  }

  @Test
  void aRuleAboutTheTimeIsEvaluatedAgain() {
    String later =
        """
        <meta_attributes id='later'>
          <rule id='r'><date_expression id='d' operation='gt' start='1970-01-03 00:00:00Z'/></rule>
          <nvpair id='p' name='target-role' value='Stopped'/>
        </meta_attributes>
        """;
    CibBuilder cib = running(with(later, primitive("a")));
    assertEquals(List.of(), plan(cib, 0).work());
    assertEquals(List.of(), plan(cib, 1).work());
    assertEquals(List.of("a_stop_0 n"), plan(cib, 1_000_000).work());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        " interval-origin='%s'>",
        "><meta_attributes id='m'><nvpair id='p' name='interval-origin' value='%s'/>"
            + "</meta_attributes>"
      })
  void theDelayUntilAnOriginIsComputedAgain(String origin) {
    String operation = "'10s'" + origin.formatted("1970-01-01 00:00:00Z") + "</op>";
    CibBuilder cib = running(watched("a").replace("'10s'/>", operation));
    assertEquals("7000", plan(cib, 3).attribute("a_monitor_10000 n", "CRM_meta_start_delay"));
    assertEquals("6000", plan(cib, 4).attribute("a_monitor_10000 n", "CRM_meta_start_delay"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"%s", "<operations><op id='o' name='start' interval='0'>%s</op></operations>"})
  void parametersThatDependOnTheNodeAreComparedPerInstance(String place) {
    CibBuilder cib =
        CibBuilder.nodes("m", "n", "o")
            .resources(cloned("c", with(place.formatted(ON_N), primitive("a"))))
            .ran("m", "a", "start=0")
            .ran("n", "a", "start=0")
            .ran("o", "a", "start=0");
    assertEquals(List.of("a_start_0 n", "a_stop_0 n"), plan(cib, 0).work());
  }

  @Test
  void anAddressThatIsTheHostsNameFollowsTheContainer() {
    String address =
        "<instance_attributes id='i'><nvpair id='p' name='addr' value='%s'/></instance_attributes>"
            .formatted(BundleElements.HOST);
    CibBuilder cib =
        CibBuilder.nodes("m", "n")
            .resources(primitive("box"), with(address, primitive("a", "container=box")));
    ClusterState cluster = ClusterState.read(cib.build(), 0);
    Resource resource = Objects.requireNonNull(cluster.resource("a"));
    String onM = ParameterDigest.of(ImmutableMap.of("addr", "m"));
    HistoryEntry start =
        HistoryEntry.of(Element.of("lrm_rsc_op", "operation", "start", "op-digest", onM));

    assertEquals(
        List.of(ParameterChangeCheck.Change.SAME, ParameterChangeCheck.Change.RESTART),
        cluster.nodes().stream()
            .map(
                host -> new ParameterChangeCheck(cluster, _ -> host).compare(resource, host, start))
            .toList());
  }
}
