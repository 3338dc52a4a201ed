package io.systole.cib.options;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterOptionsTest {

  private static final long NOW = 1_700_000_000L;

  private static Element cib(String sets) {
    try {
      return Xml.parse(
          "<cib><configuration><crm_config>" + sets + "</crm_config></configuration></cib>");
    } catch (XmlException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private static String set(String id, String rule, String value) {
    return "<cluster_property_set id='%s'>%s<nvpair id='%s-m' name='maintenance-mode' value='%s'/>"
            .formatted(id, rule, id, value)
        + "</cluster_property_set>";
  }

  private static boolean maintenance(Element cib) {
    return ClusterOptions.of(cib, NOW).flag(ClusterOption.MAINTENANCE_MODE);
  }

  @Test
  void ofEqualSetsTheLastCounts() {
    assertEquals(false, maintenance(cib(set("a", "", "true") + set("b", "", "false"))));
  }

  @ParameterizedTest
  @CsvSource({"gt, true", "lt, false"})
  void aSetCountsWhileItsRuleHolds(String operation, boolean holds) {
    String bound = operation.equals("gt") ? "start" : "end";
    String rule =
        "<rule id='r'><date_expression id='d' operation='%s' %s='2020-01-01'/></rule>"
            .formatted(operation, bound);
    Element cib = cib(set("a", rule, "true"));
    assertEquals(holds, maintenance(cib));
    assertEquals(false, ClusterOptions.withoutRules(cib).flag(ClusterOption.MAINTENANCE_MODE));
  }
}
