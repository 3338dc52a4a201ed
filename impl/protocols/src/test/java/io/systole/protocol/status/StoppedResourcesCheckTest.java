package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.cib.Cib;
import io.systole.kernel.NodeName;
import io.systole.xml.Xml;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class StoppedResourcesCheckTest {
  @Test
  void aConstraintOnATemplateIsNotTrusted() throws Exception {
    String cib =
        """
        <cib admin_epoch='0' epoch='1' num_updates='0'>
          <configuration>
            <resources>
              <template id='t' class='ocf' provider='t' type='D'/><primitive id='a' template='t'/>
            </resources>
            <constraints>
              <rsc_location id='l' resource-discovery='exclusive' rsc='a' node='other'/>
              <rsc_location id='m' resource-discovery='exclusive' rsc='t' node='far'/>
            </constraints>
          </configuration>
        </cib>
        """;

    assertFalse(StoppedResourcesCheck.areAllOn(Cib.of(Xml.parse(cib)), new NodeName("far")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          monitor | 7 | always    | rsc='a' node='far'         | true
          stop    | 0 | always    | rsc='a' node='far'         | true
          start   | 0 | always    | rsc='a' node='far'         | false
          stop    | 1 | always    | rsc='a' node='far'         | false
          start   | 0 | never     | rsc='a' node='far'         | false
          start   | 0 | never     | rsc='a' node='FAR'         | false
                  |   | always    | rsc='a' node='far'         | false
                  |   | never     | rsc='a' node='far' score='-INFINITY' | true
                  |   | never     | rsc='a' node='far' score='100'       | false
                  |   | never     | rsc='a' node='other'       | false
                  |   | exclusive | rsc='a' node='other'       | true
                  |   | exclusive | rsc='a' node='far'         | false
                  |   | exclusive | rsc='a' node='FAR'         | false
                  |   | exclusive | rsc='a'                    | false
                  |   | exclusive | rsc-pattern='a' node='far' | false
          """)
  void aResourceMustBeSeenStoppedOrNeverBeProbed(
      String last, String rc, String discovery, String constraint, boolean stopped)
      throws Exception {
    String history =
        last == null
            ? ""
            : """
            <lrm_resource id='a'>
              <lrm_rsc_op id='a_last_0' operation='%s' rc-code='%s' op-status='0'/>
            </lrm_resource>
            """
                .formatted(last, rc);
    String cib =
        """
        <cib admin_epoch='0' epoch='1' num_updates='0'>
          <configuration>
            <resources><primitive id='a' class='ocf' provider='t' type='D'/></resources>
            <constraints><rsc_location id='l' resource-discovery='%s' %s/></constraints>
          </configuration>
          <status>
            <node_state id='far' uname='far' remote_node='true'>
              <lrm id='far'><lrm_resources>%s</lrm_resources></lrm>
            </node_state>
          </status>
        </cib>
        """
            .formatted(discovery, constraint, history);
    assertEquals(
        stopped, StoppedResourcesCheck.areAllOn(Cib.of(Xml.parse(cib)), new NodeName("far")));
    assertEquals(
        last != null && discovery.equals("never") ? 1 : 0,
        StoppedResourcesCheck.activeWithoutProbe(Cib.of(Xml.parse(cib)), new NodeName("far"))
            .size());
  }
}
