package io.systole.setup.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import org.junit.jupiter.api.Test;

final class CibReferencesToNodeTest {

  private static final String CIB =
      """
      <cib><configuration>
        <nodes><node id="1" uname="n1"/><node id="10" uname="n10"/></nodes>
        <resources>
          <primitive id="own"><instance_attributes id="a">
            <nvpair id="a1" name="pcmk_host_list" value="n1"/></instance_attributes></primitive>
          <group id="g"><primitive id="shared"><instance_attributes id="b">
            <nvpair id="b1" name="pcmk_host_map" value="n10:2;N1:1"/>
            <nvpair id="b2" name="other" value="n10 n1.example.org"/>
          </instance_attributes></primitive></group>
        </resources>
        <constraints>
          <rsc_location id="here" rsc="g" node="n1" score="1"/>
          <rsc_location id="there" rsc="g" node="n10" score="1"/>
          <rsc_location id="ruled" rsc="g"><rule id="r" score="1">
            <expression id="e" attribute="#uname" operation="eq" value="n1"/></rule></rsc_location>
        </constraints>
        <fencing-topology><fencing-level id="level" target="n1" index="1" devices="own"/>
        </fencing-topology>
      </configuration><status><node_state id="1" uname="n1" expected="member"/></status></cib>
      """;

  @Test
  void elementsOfTheNodeAloneAreDeletedAndTheOthersNamed() throws Exception {
    CibReferencesToNode references = CibReferencesToNode.of(Xml.parse(CIB), "n1");
    assertEquals(
        "[rsc_location here, fencing-level level, node 1, node_state 1]",
        references.deleted().toString());
    assertEquals(
        List.of(
            "the device own fences only n1; to delete it: systole resource delete own",
            "pcmk_host_map of shared still names n1",
            "a rule of ruled still names n1"),
        references.kept());
  }

  @Test
  void itsDurationsGoAndAClaimStays() throws Exception {
    Element cib =
        Xml.parse(
            """
            <cib><status><durations id="durations-n1"/><durations id="durations-n10"/>
              <ledger><claims><holder id="n1"/><holder id="n10"><claim id="db"/></holder></claims></ledger>
            </status></cib>
            """);
    assertEquals(
        "[durations durations-n1, holder n1]",
        CibReferencesToNode.of(cib, "n1").deleted().toString());
    assertEquals(
        "[durations durations-n10]", CibReferencesToNode.of(cib, "n10").deleted().toString());
  }

  @Test
  void aNodeThatIsExpectedUpStays() throws Exception {
    List<Element> states = Xml.parse(CIB).child("status").orElseThrow().children();
    assertThrows(AdminException.class, () -> NodeRemoval.checkDown(states, "n1"));
  }

  @Test
  void onlyIdsOfOtherNodesAreAvoided() throws Exception {
    assertEquals(10, NodeAddition.highestOtherId(Xml.parse(CIB), "n2"));
    assertEquals(1, NodeAddition.highestOtherId(Xml.parse(CIB), "n10"));
  }
}
