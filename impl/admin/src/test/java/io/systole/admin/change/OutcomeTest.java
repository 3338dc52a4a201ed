package io.systole.admin.change;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.scheduler.simulate.Services;
import io.systole.xml.Xml;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class OutcomeTest {

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
        <crm_config><cluster_property_set id="options">
          <nvpair id="all" name="stop-all-resources" value="VALUE"/>
        </cluster_property_set></crm_config>
        <nodes/><resources><primitive id="web" class="ocf" provider="p" type="t"/></resources>
        <constraints/>
      </configuration><status/></cib>
      """;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aStoppedServiceIsAsWantedWhileAllAreToStop(boolean stopAll) throws Exception {
    Outcome outcome =
        Outcome.of(
            Services.present(Xml.parse(CIB.replace("VALUE", Boolean.toString(stopAll)))),
            SuccessCriteria.NONE.with(Set.of("web")));
    assertEquals(stopAll, outcome.isAsWanted());
  }
}
