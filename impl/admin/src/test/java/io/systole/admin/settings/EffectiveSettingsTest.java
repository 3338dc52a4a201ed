package io.systole.admin.settings;

import static io.systole.admin.Requests.attributes;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.SimulatedCluster.saved;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.status.ResourceDefinition;
import io.systole.cib.options.SetKind;
import io.systole.testing.cibs.ShortXml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The values in effect, and their origins. */
final class EffectiveSettingsTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <p id='a'><params id='s' score='INFINITY' x='1'/><params score='9' x='2'/></p> | parameter x=1 (set s)
          <p id='a'><params id='s' x='1'/><params score='9' x='2'>LATER</params></p> | parameter x=1 (set s)
          <p id='b'><meta id='s' x='1'/></p><p id='a'><meta id-ref='s'/></p> | meta x=1 (set s, by id-ref)
          <p id='b'><meta><nvpair id='v' name='y' value='1'/></meta></p><p id='a'><meta id='s'><nvpair id-ref='v' name='x'/></meta></p> | meta x=1 (set s, by id-ref)
          <template id='t'><use x='1'/></template><p id='a' template='t'/> | utilization x=1 (template t)
          <group id='g'><params x='1'/><p id='a'/></group> | parameter x=1 (inherited from g)
          <group id='g'><meta x='1'/><p id='a'><meta id='s' x='2'/></p></group> | meta x=2 (set s)
          <p id='a'><params id='s' password='lrm://'/></p> | parameter password=lrm:// (set s, kept by cibsecret)
          <p id='a'><params id='s' password='x'/></p> | parameter password=(hidden) (set s)
          <p id='a'><params id='s' x='1'/><params id='t' score='1' x='2'>ON_N1</params></p> | parameter x=2 (set t, while rule R holds, on n1); parameter x=1 (set s, on n2)
          """)
  void aValueHasItsOrigin(String resources, String expected) throws Exception {
    assertEquals(
        expected,
        ResourceDefinition.of(ShortXml.cib(resources), "a").settings().stream()
            .map(Setting::text)
            .collect(Collectors.joining("; "))
            .replaceAll("auto\\d+", "R"));
  }

  @Test
  void defaultsAndTransientValuesCount() throws Exception {
    SimulatedCluster cluster =
        saved("<p id='a'/>", "<rsc_defaults><meta priority='1'/></rsc_defaults>");
    cluster.cib().setTransient("n1", "site", Optional.of("west"));
    cluster.apply(attributes("n1", "site=east rack=1"));
    assertEquals(
        "note: a transient value of site counts until n1 leaves the cluster", cluster.notices());
    EffectiveSettings read = new EffectiveSettings(cluster.root(), 0);
    assertEquals("resource defaults", read.ofResource("a").getFirst().origin());
    assertEquals(
        pairs("site=west rack=1"), EffectiveSettings.values(read.ofNode("n1", SetKind.PARAMETERS)));
    assertEquals(List.of(), read.ofNode("n2", SetKind.PARAMETERS));
    assertEquals(
        pairs("priority=1"),
        EffectiveSettings.values(read.ofSection("rsc_defaults", SetKind.OPTIONS)));
  }
}
