package io.systole.cib.resources;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WatchedResourceFinderTest {
  /** Each name in braces stands for the settings of that place. */
  private static final String CIB =
      """
      <cib><configuration>
        <crm_config><cluster_property_set id="options">{cluster}</cluster_property_set></crm_config>
        <resources>
          <template id="t" class="lsb" type="x"><meta_attributes id="tm">{template}</meta_attributes></template>
          <primitive id="a" template="t"><meta_attributes id="am">{a}</meta_attributes></primitive>
          <clone id="c">
            <meta_attributes id="cm">{clone}</meta_attributes>
            <group id="g">
              <primitive id="b" class="systemd" type="x"><meta_attributes id="bm">{b}</meta_attributes></primitive>
            </group>
          </clone>
          <bundle id="box"><primitive id="in" class="lsb" type="x"/></bundle>
          <primitive id="power" class="stonith" type="fence_x"/>
          <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
        </resources>
        <rsc_defaults><meta_attributes id="defaults">{all}</meta_attributes></rsc_defaults>
      </configuration></cib>
      """;

  @ParameterizedTest
  @CsvSource({
    "a:priority=1, ''",
    "all:monitor-on-evidence=Yes, a b in",
    "template:monitor-on-evidence=true, a",
    "clone:monitor-on-evidence=true, b",
    "all:monitor-on-evidence=true a:monitor-on-evidence=false, b in",
    "all:monitor-on-evidence=true a:is-managed=false, b in",
    "all:monitor-on-evidence=true a:maintenance=true, b in",
    "all:monitor-on-evidence=true clone:maintenance=true b:maintenance=false, a in",
    "all:monitor-on-evidence=true cluster:maintenance-mode=true, ''"
  })
  void managedPrimitivesWithAProcessAreWatched(String settings, String wanted) throws XmlException {
    String text = CIB;
    for (String setting : settings.split(" ", -1)) {
      String[] parts = setting.split("[:=]", -1);
      text =
          text.replace(
              "{" + parts[0] + "}",
              "<nvpair id='%s-pair' name='%s' value='%s'/>"
                  .formatted(parts[0], parts[1], parts[2]));
    }
    ResolvedConfiguration configuration =
        ResolvedConfiguration.of(Xml.parse(text.replaceAll("\\{\\w+}", "")), 0);
    assertEquals(wanted, String.join(" ", WatchedResourceFinder.of(configuration)));
  }
}
