package io.systole.tools.rehearse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.kernel.trace.Json;
import io.systole.tools.Invocation;
import io.systole.tools.command.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sound cluster, and the same with a planted single point of failure. */
class RehearseCommandTest {
  private static final String SOUND =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration><crm_config/>
      <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/><node id="3" uname="n3"/></nodes>
      <resources>
        <clone id="db"><meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
          <primitive id="pg" class="ocf" provider="t" type="S"><operations>
            <op id="pg-1" name="monitor" interval="5s" role="Promoted"/></operations></primitive></clone>
        <primitive id="web" class="ocf" provider="t" type="D"><operations>
          <op id="web-1" name="monitor" interval="10s"/></operations></primitive>
        <primitive id="power" class="stonith" type="fence_t"><instance_attributes id="i">
          <nvpair id="h" name="pcmk_host_list" value="n1 n2 n3"/></instance_attributes></primitive>
      </resources>
      <constraints><rsc_location id="likes" rsc="web" node="n1" score="10"/></constraints>
      </configuration><status/></cib>
      """;

  @TempDir Path folder;

  private Invocation.Answer rehearse(String cib, String option) throws IOException {
    return Invocation.answer(
        "rehearse", option, Files.writeString(folder.resolve("cib.xml"), cib).toString());
  }

  @Test
  void aSoundClusterNeedsTwoFailures() throws Exception {
    Invocation.Answer answer = rehearse(SOUND, "--picture=" + folder.resolve("worst.svg"));
    assertEquals(ExitCode.OK, answer.code(), answer.text());
    for (String part :
        List.of(
            "web stays down if n1 is lost, then n2 is lost",
            "there is no quorum",
            "helps: add two nodes",
            "web: 22.0 s if web fails and cannot be stopped")) {
      assertTrue(answer.text().contains(part), answer.text());
    }
    assertTrue(Files.readString(folder.resolve("worst.svg")).contains(">fence n1<"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          n1 n2 n3     | n2 n3 | web stays down if n1 is lost | add a fence device for the node
          id="web-1"   | id="web-1" on-fail="block" | web stays down if web crashes | remove on-fail from the operation web-1
          role="Promoted" | role="Unpromoted" | db stays down if pg crashes | add a monitor for the promoted role to pg
          </constraints> | <rsc_location id="pin" rsc="web"><rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="ne" value="n1"/></rule></rsc_location></constraints> | web stays down if n1 is lost | remove the constraint pin
          """)
  void aPlantedFaultIsFoundWithItsRemedy(
      String sound, String planted, String finding, String remedy) throws IOException {
    Invocation.Answer answer = rehearse(SOUND.replace(sound, planted), "--pairs=0");
    assertEquals(ExitCode.ERROR, answer.code(), answer.text());
    assertTrue(answer.text().contains(finding + "\n"), answer.text());
    assertEquals(
        List.of("helps: " + remedy),
        answer
            .text()
            .lines()
            .map(String::strip)
            .filter(line -> line.startsWith("helps"))
            .distinct()
            .toList(),
        answer.text());
  }

  @Test
  void unfencingIsNoCycle() throws Exception {
    String provides =
        "<meta_attributes id='u'><nvpair id='v' name='provides' value='unfencing'/></meta_attributes>";
    Invocation.Answer answer =
        rehearse(
            SOUND.replace("</instance_attributes>", "</instance_attributes>" + provides),
            "--pairs=0");
    assertEquals(ExitCode.OK, answer.code(), answer.text());
    assertFalse(answer.text().contains("Warning"), answer.text());
  }

  @Test
  void aGroupOfFenceDevicesIsNoService() throws Exception {
    String grouped =
        SOUND
            .replace("<primitive id=\"power\"", "<group id='devices'><primitive id='power'")
            .replace("</resources>", "</group></resources>");
    String text = rehearse(grouped, "--pairs=0").text();
    assertTrue(text.contains("web: ") && !text.contains("devices"), text);
  }

  /** The cluster with further nodes that have left in order. */
  private static String withAbsent(int... numbers) {
    String state =
        "<node_state id='%d' uname='n%<d' in_ccm='%s' crmd='%s' join='%s' expected='%<s'/>";
    StringBuilder nodes = new StringBuilder();
    StringBuilder status = new StringBuilder("<status>");
    for (int number = 1; number <= 3; number++) {
      status.append(state.formatted(number, true, "online", "member"));
    }
    for (int number : numbers) {
      nodes.append("<node id='%d' uname='n%<d'/>".formatted(number));
      status.append(state.formatted(number, false, "offline", "down"));
    }
    return SOUND
        .replace("<cib ", "<cib have-quorum='1' ")
        .replace("</nodes>", nodes + "</nodes>")
        .replace("<status/>", status + "</status>");
  }

  @Test
  void aPendingOperationOrAChangedAgentIsNoCycle() throws Exception {
    String pending =
        """
        expected='member'><lrm id='1'><lrm_resources>
          <lrm_resource id='web' class='ocf' provider='t' type='D'>
            <lrm_rsc_op id='web_start_0' operation='start' interval='0' call-id='-1' rc-code='193'
              op-status='-1' transition-key='1:1:0:x' transition-magic='-1:193;1:1:0:x'/>
          </lrm_resource>
          <lrm_resource id='power' class='stonith' type='fence_former'>
            <lrm_rsc_op id='power_last_0' operation='start' interval='0' call-id='1' rc-code='0'
              op-status='0' transition-key='2:1:0:x' transition-magic='0:0;2:1:0:x'/>
          </lrm_resource></lrm_resources></lrm></node_state>
        """;
    String text =
        rehearse(withAbsent().replaceFirst("expected='member'/>", pending), "--pairs=0").text();
    assertTrue(text.contains("web: ") && !text.contains("Warning"), text);
  }

  @Test
  void anAbsentNodeIsNamedOnceAsTheCause() throws Exception {
    String text = rehearse(withAbsent(4), "--pairs=20").text();
    assertEquals(
        List.of("    cause: n4 is absent already"),
        text.lines().filter(line -> line.contains("n4") || line.contains("cause")).toList(),
        text);
    assertEquals(2, text.lines().filter(line -> line.contains("down if")).count(), text);
  }

  @Test
  void aCrashDoesNotTakeTheQuorumThatTheCibHas() throws Exception {
    String text = rehearse(withAbsent(4, 5, 6), "--pairs=0").text();
    assertTrue(text.contains("db: 11.0 s if pg crashes"), text);
  }

  @Test
  void programsGetJson() throws Exception {
    Json.Members found = (Json.Members) Json.parse(rehearse(SOUND, "--json").text());
    assertEquals(new Json.Decimal("110"), found.members().get("played"));
  }
}
