package io.systole.tools.pacemaker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.tools.OutputGrammar;
import io.systole.tools.PacemakerCommands;
import io.systole.tools.command.Terminal;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code crm_resource} and its relatives on a CIB in a file. */
final class ResourceToolTest {

  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1">
      <configuration><crm_config><cluster_property_set id="o">
        <nvpair id="acl" name="enable-acl" value="true"/></cluster_property_set></crm_config>
      <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
      <resources><primitive id="a" class="ocf" provider="systole" type="Dummy">
        <instance_attributes id="ruled"><rule id="r" score="1">
          <expression id="e" attribute="#uname" operation="eq" value="n2"/></rule>
        </instance_attributes></primitive>
        <clone id="c"><primitive id="b" class="ocf" provider="systole" type="Dummy"/></clone>
      </resources>
      <constraints><rsc_colocation id="w" rsc="a" with-rsc="c" score="5"/></constraints>
      <acls><acl_role id="ro"><acl_permission id="p" kind="read" xpath="/cib"/></acl_role>
        <acl_target id="reader"><role id="ro"/></acl_target></acls></configuration>
      <status><node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member"
          expected="member"><transient_attributes id="1"><instance_attributes id="status-1">
        <nvpair id="f" name="fail-count-a#monitor_10000" value="2"/>
        <nvpair id="g" name="fail-count-a#start_0" value="1"/>
        </instance_attributes></transient_attributes><lrm id="1"><lrm_resources>
        <lrm_resource id="a" class="ocf" provider="systole" type="Dummy">
          <lrm_rsc_op id="a_last_0" operation="start" operation_key="a_start_0" call-id="3"
            interval="0" rc-code="0" op-status="0" transition-key="1:1:0:x"/></lrm_resource>
        <lrm_resource id="gone" class="ocf" provider="systole" type="Dummy">
          <lrm_rsc_op id="gone_last_0" operation="start" operation_key="gone_start_0" call-id="4"
            interval="0" rc-code="0" op-status="0" transition-key="2:1:0:x"/></lrm_resource>
      </lrm_resources></lrm></node_state></status></cib>
      """;

  private final Map<String, String> environment = new HashMap<>();
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @TempDir private Path folder;

  @BeforeEach
  void write() throws IOException {
    environment.put("CIB_file", Files.writeString(folder.resolve("cib.xml"), CIB).toString());
  }

  /** All commands of a row but the last succeed. One that begins with a dash is crm_resource's. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          -W -r a                                            | 0   | resource a is running on: n1
          -W -r aa                                           | 105 | Resource 'aa' not found
          -A -r b                                            | 0   | * a (score=5, id=w)
          -O -r a                                            | 0   | a_start_0 (node=n1, call=3
          -r a -p ip -v "7"; -r a -g ip                      | 0   | "7"
          -r a -p ip -v 7; -r a -d ip; -r a -g ip            | 0   | 'ip' not found for 'a'
          -r a -z -p cpu -v 2; -r a -z -g cpu                | 0   | 2
          -r b -m -p priority -v 1                           | 0   | Set 'c' option
          -r c -m -p target-role -v Stopped --recursive; -Y  | 0   | 'a' should remain stopped
          -r a -M -N n1                                      | 108 | already exists
          -r a -M; -a -r a                                   | 0   | Node n1 (score=-INFINITY
          -r a -B -N n2; -r a -M -N n2; cibadmin -Q -A //*[@score='-INFINITY'] | 105 | No such
          -r a -M -N n2 -u PT1H; -U -e; -U -r a -N n2        | 0   | constraint: cli-prefer-a
          -r a -B -u soon                                    | 2   | is no duration
          -r b:0 -M -N n2                                    | 2   | clone resource instance
          -r a --force-start                                 | 107 | the cluster has it on n1
          crm_failcount -r a -N n1                           | 0   | fail-count-a value=3
          -C -n monitor -I 10s; crm_failcount -r a -N n1     | 0   | value=1
          -C; -W -r a                                        | 0   | NOT running
          -C -r b; -W -r a                                   | 0   | running on: n1
          -R; -W -r gone                                     | 0   | running on: n1
          crm_standby -N n1 -v on; crm_standby -N n1         | 0   | name=standby value=on
          crm_standby -N n1                                  | 0   | value=off
          crm_attribute -D                                   | 64  | must specify attribute name
          crm_attribute -N n1 -l reboot -P ^fail -v 5; crm_failcount -r a -N n1 | 0 | value=10
          pacemakerd --metadata pacemaker-schedulerd         | 0   | name="stonith-enabled"
          """)
  void theLastCommandShowsWhatTheOthersDid(String commands, int status, String words) {
    List<String> all = Splitter.on("; ").splitToList(commands);
    all.subList(0, all.size() - 1).forEach(command -> assertEquals(0, run(command), this::said));
    assertEquals(status, run(all.getLast()), this::said);
    assertTrue(said().contains(words), this::said);
  }

  @Test
  void theListsOfAFileHoldForTheUserThatIsNamed() throws IOException {
    environment.put("CIB_user", "reader");
    assertEquals(0, run("-W -r a"));
    assertEquals(4, run("-r a -B"));
    assertEquals(4, run("-C"));
    environment.put("CIB_user", "stranger");
    assertEquals(4, run("-W -r a"));
    assertEquals(CIB, Files.readString(folder.resolve("cib.xml")));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPackedFileIsRead(boolean gzip) throws IOException {
    try (OutputStream file = Files.newOutputStream(folder.resolve("cib.xml"));
        OutputStream packed =
            gzip ? new GZIPOutputStream(file) : new BZip2CompressorOutputStream(file)) {
      packed.write(CIB.getBytes(StandardCharsets.UTF_8));
    }
    assertEquals(0, run("-W -Q -r a"));
    assertEquals("n1\n", said());
  }

  @Test
  void aPatchsetWithoutVersionsFitsALaterCib() throws IOException {
    Path old = Files.writeString(folder.resolve("old.xml"), CIB);
    Path wanted =
        Files.writeString(
            folder.resolve("new.xml"),
            CIB.replace("score=\"5\"", "score=\"6\"").replace(" epoch=\"1\"", " epoch=\"2\""));
    assertEquals(1, run("crm_diff -u -o " + old + " -n " + wanted));
    Path patch = Files.writeString(folder.resolve("patch.xml"), said());
    assertEquals(0, run("-r a -B"));
    assertEquals(0, run("-r a -B -N n2"));
    assertEquals(0, run("cibadmin -P -x " + patch), this::said);
    assertEquals(0, run("-a -r a"));
    assertTrue(said().contains("score=6") && said().contains("on-n2"), this::said);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "-L",
        "-l",
        "-q -r c",
        "-W -r a",
        "-A -r a",
        "-Y",
        "-O",
        "--digests -r a -N n1",
        "-r a -p x -v 1",
        "-r a -g x",
        "--list-standards",
        "--list-options fencing"
      })
  void whatProgramsReceiveHasItsGrammar(String command) throws XmlException {
    assertEquals(0, run(command + " --output-as=xml"), this::said);
    assertEquals(List.of(), OutputGrammar.of("crm_resource").judge(Xml.parse(said())));
  }

  @Test
  void whoHoldsTheFileOpenSeesTheChange() throws IOException {
    try (InputStream held = Files.newInputStream(folder.resolve("cib.xml"))) {
      assertEquals(0, run("-r a -B"));
      assertTrue(new String(held.readAllBytes(), StandardCharsets.UTF_8).contains("cli-ban-a"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          nodes      | crm_standby -N n1 -v on
          nodes      | crm_attribute -N n1 -n state -v on
          crm_config | crm_attribute -n maintenance-mode -v on
          resources  | -r a -m -p target-role -v on
          """)
  void noValueGoesIntoASetOfTheCluster(String section, String command) throws IOException {
    addSetsOfTheCluster();
    assertEquals(0, run(command), this::said);
    assertEquals(0, run("cibadmin -Q -e -A //" + section + "//nvpair[@value='on']/.."), this::said);
    assertFalse(said().contains("cli-restart") || said().contains("authors"), this::said);
  }

  @Test
  void theStandbyOfAnUpdateHidesTheLastingValue() throws IOException {
    addSetsOfTheCluster();
    assertEquals(0, run("crm_standby -N n1 -v off"), this::said);
    assertEquals(0, run("crm_attribute -N n1 -n standby -q"), this::said);
    assertEquals("true", said().strip());
  }

  private void addSetsOfTheCluster() throws IOException {
    Path sets =
        Files.writeString(
            folder.resolve("sets.xml"),
            """
            <configuration><crm_config><cluster_property_set id="systole-authors"/></crm_config>
              <nodes><node id="1"><instance_attributes id="cli-restart--standby" score="INFINITY">
                <nvpair id="held" name="standby" value="true"/></instance_attributes></node></nodes>
              <resources><primitive id="a"><meta_attributes id="cli-restart-a">
                <nvpair id="stop" name="target-role" value="Stopped"/></meta_attributes></primitive>
              </resources></configuration>
            """);
    assertEquals(0, run("cibadmin -R -o crm_config -X <crm_config/>"), this::said);
    assertEquals(0, run("cibadmin -M -c -x " + sets), this::said);
  }

  private String said() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private int run(String command) {
    out.reset();
    PrintStream both = new PrintStream(out, true, StandardCharsets.UTF_8);
    return new PacemakerCommands(
            PacemakerCommands.all(),
            new Terminal(both, both, false),
            name -> environment.getOrDefault(name, ""))
        .run(
            Splitter.on(' ')
                .splitToList(command.startsWith("-") ? "crm_resource " + command : command))
        .status();
  }
}
