package io.systole.daemons.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.cib.Cib;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.remote.TunnelMessage;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests of Pacemaker's tools on the remote node {@code far}. */
@Timeout(Timeouts.HANG_SECONDS)
final class RemoteCommandTunnelTest {

  private static final String OWN = "3.20.5 pacemaker-4.0";
  private static final String SHOWN = "3.10.2 pacemaker-3.9";
  private static final int XPATH = 2;
  private static final int DENIED = -13;

  private TunnelledTools tools;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    tools = new TunnelledTools(folder);
  }

  @AfterEach
  void close() {
    tools.close();
  }

  @Test
  void eachQueryOfTheRootShowsOlderVersions() throws Exception {
    assertEquals(SHOWN, versions(tools.query("", 0)));
    assertEquals(SHOWN, versions(tools.query("/cib", XPATH)));
    assertEquals(SHOWN, versions(tools.query("", 0x20)));
    assertEquals(OWN, versions(tools.own()));
  }

  @Test
  void aNotificationKeepsTheOlderVersions() throws Exception {
    Element before = tools.query("", 0);
    tools.subscribe();
    assertEquals(0, tools.write("cib_create", "resources", 0, primitive("new")));

    Element after = tools.nextPatch().descendants().filter(one -> one.is("cib")).findFirst().get();
    assertEquals(versions(before), versions(after));
  }

  /** The CIB was read through another connection, as before a move of the connection. */
  @ParameterizedTest
  @CsvSource({"cib_replace,'',0", "cib_replace,/cib,2", "cib_modify,'',0"})
  void aWrittenRootLowersNothing(String operation, String section, int options) throws Exception {
    Element cib = new OlderCibVersionEmulator().shown(tools.own()).with("remote-tls-port", "0");

    assertEquals(0, tools.write(operation, section, options, cib));
    assertEquals(OWN, versions(tools.own()));
    assertEquals("0", tools.own().attribute("remote-tls-port", ""));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aPatchsetLowersNothing(boolean withVersions) throws Exception {
    Element before = tools.query("", 0);
    Element after =
        before
            .with("epoch", Long.toString(Cib.of(before).version().epoch() + 1))
            .with("num_updates", "0")
            .with("crm_feature_set", "3.20.0")
            .with("validate-with", "pacemaker-3.10")
            .with("remote-tls-port", "0");
    Element diff = PatchCodec.write(Patchset.between(Cib.of(before), Cib.of(after)));

    assertEquals(
        0,
        tools.write(
            "cib_apply_diff", "", 0, withVersions ? diff : PatchCodec.withoutVersions(diff)));
    assertEquals(OWN, versions(tools.own()));
    assertEquals("0", tools.own().attribute("remote-tls-port", ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cib_apply_diff", "cib_patch"})
  void aPatchOfAMissingElementIsABadPatch(String operation) throws Exception {
    Element diff =
        Xml.parse(
"""
<diff format='2'>
<change operation='modify' path="/cib/configuration/resources/primitive[@id='absent']">
<change-list><change-attr name='type' operation='set' value='x'/></change-list>
<change-result><primitive id='absent' type='x'/></change-result>
</change></diff>
""");

    assertEquals(PacemakerResultCode.BAD_PATCH.code(), tools.write(operation, "", 0, diff));
  }

  @Test
  void aWholeCibReplacesOnlyTheNamedSection() throws Exception {
    Element cib =
        Xml.parse(
            "<cib><configuration><nodes/><constraints><rsc_location id='l' rsc='web' node='n1'"
                + " score='1'/></constraints></configuration></cib>");

    assertEquals(0, tools.write("cib_replace", "constraints", 0, cib));
    assertTrue(tools.has("//rsc_location") && tools.has("//node"));
  }

  @Test
  void aDryRunAndAFailedTransactionChangeNothing() throws Exception {
    Element create = TunnelledTools.command("cib_create", "resources", 0, primitive("new"));
    Element modify = TunnelledTools.command("cib_modify", "resources", 0, primitive("absent"));
    Element transaction = Element.of("cib_transaction").plus(create);

    assertEquals(0, tools.write("cib_create", "resources", 0x200, primitive("new")));
    assertEquals(-6, tools.write("cib_commit_transact", "", 0, transaction.plus(modify)));
    assertFalse(tools.has("//primitive[@id='new']"));
    assertEquals(0, tools.write("cib_commit_transact", "", 0, transaction));
    assertTrue(tools.has("//primitive[@id='new']"));
  }

  @ParameterizedTest
  @CsvSource({"2,true", "6,false"})
  void aPathDeletesOneMatchOrAll(int options, boolean remains) throws Exception {
    assertEquals(0, tools.write("cib_delete", "//lrm_resource", options, Element.of("none")));
    assertEquals(remains, tools.has("//lrm_resource"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task='update' attr_regex='^c' attr_value='x' | far colour=x",
        "task='update' attr_regex='^c' attr_host='N1' | n1 colour",
        "task='update' attr_name='cpu' attr_value='2' attr_set_type='utilization'"
            + " | far #utilization-cpu=2",
        "task='update' attr_name='absent' | far absent",
        "task='update-delay' attr_name='colour' attr_dampening='5' | far colour=red",
        "task='clear-failure' attr_host='n1' attr_resource='web' attr_clear_operation='monitor'"
            + " attr_clear_interval='10s' | n1 fail-count-web#monitor_10000",
        "task='clear-failure' attr_resource='db' | far last-failure-db#start_0",
        "task='clear-failure' attr_host='n1'"
            + " | n1 fail-count-web#monitor_10000, n1 fail-count-web#start_0"
      })
  void attributesChangeAsAsked(String request, String updates) throws Exception {
    assertEquals("ack", tools.ask("attrd", Xml.parse("<op " + request + "/>")).name());
    assertEquals(updates, String.join(", ", tools.updates()));
  }

  @ParameterizedTest
  @CsvSource({
    "lrm_delete, n1, web, 'n1 db, n1 gone, n2 web'",
    "lrm_delete, n1, gone, 'n1 web, n1 db, n1 gone, n2 web'",
    "probe_again, n1, , 'n1 gone, n2 web'",
    "probe_again, , , 'n1 gone, n2 web'"
  })
  void aCleanUpKeepsWhatMayStillRun(String task, String node, String resource, String left)
      throws Exception {
    Element data = Element.of("rsc_op");
    data = node == null ? data : data.with("on_node", node);
    data = resource == null ? data : data.plus(Element.of("primitive", "id", resource));

    assertTrue(tools.askController(Element.of("request", "crm_task", task), data).isPresent());
    assertEquals(left, String.join(", ", tools.histories()));
  }

  @Test
  void aLostNodeIsNotCleanedUp() throws Exception {
    Element data = Element.of("rsc_op", "on_node", "n2").plus(Element.of("primitive", "id", "web"));

    assertFalse(
        tools.askController(Element.of("request", "crm_task", "lrm_delete"), data).isPresent());
    assertTrue(tools.histories().contains("n2 web"));
  }

  @Test
  void aFailureIsRecordedAndCounted() throws Exception {
    Element data = Element.of("rsc_op", "on_node", "n1").plus(Element.of("primitive", "id", "web"));

    assertTrue(
        tools.askController(Element.of("request", "crm_task", "lrm_fail"), data).isPresent());
    assertTrue(tools.has("//lrm_rsc_op[@id='web_last_failure_0']"));
    assertTrue(tools.updates().contains("n1 fail-count-web#asyncmon_0=value++"));
  }

  @Test
  void onlyAMemberAnswersAPing() throws Exception {
    Element ping = Element.of("request", "crm_task", "ping");
    Element pong = tools.askController(ping, Element.of("none")).orElseThrow();

    assertEquals("n1", pong.attribute("src", ""));
    assertEquals("S_IDLE", pong.at("crm_xml", "ping_response").get().attribute("crmd_state", ""));
    assertFalse(
        tools.askController(ping.with("crm_host_to", "n2"), Element.of("none")).isPresent());
  }

  @ParameterizedTest
  @CsvSource({"0, N2, n2, ''", "8, N2, n2, true", "512, 2, n2, ''", "0, other, other, ''"})
  void aFencingNamesItsTargetAsTheClusterDoes(
      int options, String typed, String target, String confirmed) throws Exception {
    Element reply = tools.ask("stonith-ng", fencing(options, typed, 0));

    Element asked = tools.fencerRequests().getFirst();
    assertEquals(target, asked.attribute("target", ""));
    assertEquals(confirmed, asked.attribute("confirmed", ""));
    assertEquals("20000", asked.attribute("timeout-millis", ""));
    assertEquals(target.equals("n2"), reply.attribute("st_rc", "").equals("0"));
  }

  @ParameterizedTest
  @CsvSource({"8, other, 0", "0, n2, 5"})
  void aRefusedFencingHasAReason(int options, String target, int tolerance) throws Exception {
    Element reply = tools.ask("stonith-ng", fencing(options, target, tolerance));

    assertEquals("1", reply.attribute("rc-code", ""));
    assertTrue(reply.has("exit-reason"));
    assertEquals(List.of(), tools.fencerRequests());
  }

  @Test
  void rootOfTheNodeHasTheRightsOfTheNodesName() throws Exception {
    tools.restrict("read=/cib", "write=//constraints", "deny=//primitive[@id='db']");
    Element ban = Element.of("rsc_location", "id", "l", "rsc", "web", "node", "n1", "score", "1");

    assertEquals(DENIED, tools.write("cib_create", "resources", 0, primitive("new")));
    assertEquals(0, tools.write("cib_create", "constraints", 0, ban));
    assertEquals(
        List.of("web", "far"),
        tools.query("resources", 0).children().stream().map(Element::id).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "cib        | <query/>",
        "cib        | <query user='root'/>",
        "cib        | <change user='hacluster'><delete xpath='//primitive'/></change>",
        "cib        | <history/>",
        "cib        | <aside/>",
        "attributes | <update node='far' name='a' value='1'/>",
        "attributes | <subscribe/>",
        "fencer     | <fence target='n2' confirmed='true'/>",
        "fencer     | <test-device device='d'/>",
        "controller | <alert-test alert='a'/>",
        "controller | <ask-nodes/>"
      })
  void aNodeWithoutAListHasNoRights(String role, String request) throws Exception {
    tools.restrict();

    Element answer = tools.ask(TunnelMessage.NATIVE + role, Xml.parse(request));
    assertEquals("refused", answer.name());
    assertTrue(answer.attribute("remedy", "").contains("acl user far"), answer::toString);
  }

  @Test
  void aNodeWritesTheAttributesThatItsListNames() throws Exception {
    tools.restrict("write=//node_state[@uname='far']/transient_attributes");

    assertEquals("updated", tools.askOwn("attributes", "<update node='far' name='a' value='1'/>"));
    assertEquals("refused", tools.askOwn("attributes", "<update node='n1' name='a' value='1'/>"));
    assertEquals(List.of("far a=1"), tools.updates());
  }

  @Test
  void theDigestCoversOnlyWhatTheNodeMayRead() throws Exception {
    tools.restrict("read=//nodes");

    Element state = tools.ask(TunnelMessage.NATIVE + "cib", Element.of("state"));
    assertEquals("cib-state", state.name());
    assertNotEquals(Cib.of(tools.own()).digest().toString(), state.attribute("digest", ""));
  }

  @Test
  void aNodeWithoutAListLearnsItsNameAndLeavesInOrder() throws Exception {
    tools.restrict();

    assertEquals("shutdown_ack", tools.leave());
    assertTrue(tools.updates().getFirst().startsWith("far shutdown="));
    Element request = Element.of("request", "crm_task", "node-info");
    Element info =
        tools.askController(request, Element.of("none")).orElseThrow().at("crm_xml", "node").get();
    assertEquals("far true", info.attribute("uname", "") + " " + info.attribute("have-quorum", ""));
  }

  private static Element fencing(int options, String target, int tolerance) throws Exception {
    return Xml.parse(
        """
        <stonith_command st_op='st_fence' st_callid='2' st_callopt='%d' st_timeout='20'>
          <st_calldata><fence st_target='%s' st_device_action='off' st_tolerance='%d'/></st_calldata>
        </stonith_command>
        """
            .formatted(options, target, tolerance));
  }

  private static Element primitive(String id) {
    return Element.of("primitive", "id", id, "class", "systemd", "type", id);
  }

  private static String versions(Element cib) {
    return cib.attribute("crm_feature_set", "") + " " + cib.attribute("validate-with", "");
  }
}
