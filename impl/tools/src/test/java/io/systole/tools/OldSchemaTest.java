package io.systole.tools;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.admin.verify.Verdict;
import io.systole.cib.upgrade.CibUpgrade;
import io.systole.xml.Xml;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every command reads a CIB of an old schema as its upgrade. */
final class OldSchemaTest {

  private static final String CIB =
      """
      <cib validate-with='pacemaker-1.2' epoch='1' num_updates='0' admin_epoch='0' have-quorum='1'>
      <configuration><crm_config><cluster_property_set id='o'>
      <nvpair id='o1' name='stonith_enabled' value='false'/>
      <nvpair id='o2' name='is-managed-default' value='false'/></cluster_property_set></crm_config>
      <nodes><node id='1' uname='n1' type='normal'/></nodes><resources>
      <primitive id='web' class='ocf' provider='systole' type='Dummy'/>
      </resources><constraints/></configuration><status>
      <node_state id='1' uname='n1' in_ccm='true' crmd='online' join='member' expected='member'/>
      </status></cib>
      """;

  @ParameterizedTest
  @ValueSource(strings = {"why web --cib cib.xml", "simulate -R -x cib.xml", "rehearse cib.xml"})
  void theAnswerIsThatForTheUpgrade(String line, @TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("cib.xml"), CIB);
    String old = Invocation.of(line, folder);
    Files.writeString(
        file, Xml.writeIndented(CibUpgrade.shared().upgrade(Xml.parse(CIB)).result()));

    assertFalse(old.isEmpty());
    assertEquals(Invocation.of(line, folder), old);
  }

  @Test
  void anOptionThatTheUpgradeKnowsIsNoFinding() throws Exception {
    assertEquals(List.of(), Verdict.of("", Xml.parse(CIB), false).findings());
  }
}
