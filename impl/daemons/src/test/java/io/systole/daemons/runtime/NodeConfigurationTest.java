package io.systole.daemons.runtime;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.NodeName;
import io.systole.node.AgentEnvironment;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class NodeConfigurationTest {

  private static final String WHOLE =
      """
      <systole cluster="demo" node="node1" state="/var/lib/systole" run="run" log="log"
          group="haclient" trace="trace">
        <engine type="jgroups" expected-votes="3" two-node="false" key-file="cluster.key">
          <member node="node1" id="1" address="127.0.0.1" port="7801"/>
          <member node="node2" id="2" address="127.0.0.1" port="7802"/>
        </engine>
        <agents ocf="/usr/lib/ocf" fence="/usr/sbin"/>
        <agents ocf="/opt/ocf"/>
        <supervision ping-interval="250ms" shutdown-escalation="5min" restarts-per-minute="7"/>
      </systole>
      """;

  private static final String ENGINE =
      "<engine type='jgroups'>"
          + "<member node='node1' id='1' address='127.0.0.1' port='7801'/></engine>";

  @TempDir private Path folder;

  @Test
  void allIsRead() throws Exception {
    NodeConfiguration read = read(WHOLE);
    assertEquals("demo", read.cluster());
    assertEquals(new NodeName("node1"), read.node());
    assertEquals(Path.of("/var/lib/systole"), read.state());
    assertEquals(folder.resolve("run"), read.run());
    assertEquals(folder.resolve("run/cib.sock"), read.socket("cib"));
    assertEquals(Optional.of("haclient"), read.group());
    assertEquals(Optional.of(folder.resolve("trace")), read.trace());
    assertEquals(3, read.engine().expectedVotes());
    assertEquals(Optional.of(folder.resolve("cluster.key")), read.engine().keyFile());
    assertEquals(2, read.engine().members().size());
    assertEquals(7801, read.member().orElseThrow().port());
    assertEquals(
        ImmutableList.of(Path.of("/usr/lib/ocf"), Path.of("/opt/ocf")), read.agents().ocf());
    assertEquals(ImmutableList.of(Path.of("/usr/sbin")), read.agents().fence());
    assertEquals(Duration.ofMillis(250), read.supervision().pingInterval());
    assertEquals(Duration.ofSeconds(30), read.supervision().pingTimeout());
    assertEquals(Duration.ofMinutes(5), read.supervision().shutdownEscalation());
    assertEquals(7, read.supervision().restartsPerMinute());
  }

  @Test
  void agentsAreGivenTheVariablesOfTheFile() throws Exception {
    String text = "<systole cluster='c' node='node1'>" + ENGINE + "<agents>%s</agents></systole>";
    NodeConfiguration configuration =
        read(
            text.formatted(
                "<variable name='http_proxy' value='http://192.0.2.7'/>"
                    + "<variable name='HA_SBIN_DIR' value='/opt/bin'/>"));
    Map<String, String> environment =
        AgentEnvironment.settings(configuration, Optional.empty()).environment();
    assertEquals("http://192.0.2.7", environment.get("http_proxy"));
    assertEquals("/opt/bin", environment.get("HA_SBIN_DIR"));
    assertRefused(
        "digits and '_'", () -> read(text.formatted("<variable name='http-proxy' value=''/>")));
    assertRefused("needs the attribute value", () -> read(text.formatted("<variable name='a'/>")));
  }

  @Test
  void whoMayComeFromElsewhereIsRead() throws Exception {
    String whole = "<systole cluster='c' node='node1'>" + ENGINE + "%s</systole>";
    assertEquals(Optional.empty(), read(whole.formatted("")).remote());
    NodeConfiguration.Remote remote =
        read(whole.formatted("<remote accounts='a' certificate='c' key='k' ca='d/ca'/>"))
            .remote()
            .orElseThrow();
    assertEquals("127.0.0.1", remote.address());
    assertEquals(folder.resolve("a"), remote.accounts());
    assertFalse(remote.anonymous());
    assertEquals(folder.resolve("d/ca"), remote.certificates().orElseThrow().authority());
    for (String bad :
        new String[] {
          "<remote/>",
          "<remote accounts='a' certificate='c'/>",
          "<remote accounts='a' anonymous='true' certificate='c' key='k' ca='ca'/>"
        }) {
      assertThrows(ConfigurationException.class, () -> read(whole.formatted(bad)), bad);
    }
  }

  @Test
  void aStuckRoleIsRestartedBeforeTheWatchdogResetsTheNode() throws Exception {
    String whole = "<systole cluster='c' node='node1'>" + ENGINE + "<supervision %s/></systole>";
    NodeConfiguration.Supervision read =
        read(whole.formatted("watchdog='dev/watchdog' restart-trigger='/proc/sysrq-trigger'"))
            .supervision();
    assertEquals(
        Optional.of(
            new NodeConfiguration.Watchdog(folder.resolve("dev/watchdog"), Duration.ofSeconds(15))),
        read.watchdog());
    assertEquals(Duration.ofMillis(7500), read.pingTimeout());
    assertEquals(Duration.ofSeconds(1), read.pingInterval());
    assertEquals(Optional.of(Path.of("/proc/sysrq-trigger")), read.restartTrigger());
    NodeConfiguration.Supervision patient =
        read(whole.formatted("watchdog='w' watchdog-timeout='2min'")).supervision();
    assertEquals(Duration.ofSeconds(30), patient.pingTimeout());
  }

  @Test
  void littleIsNeeded() throws Exception {
    NodeConfiguration read = read("<systole cluster='c' node='node1'>" + ENGINE + "</systole>");
    assertEquals(Path.of("/run/systole"), read.run());
    assertEquals(1, read.engine().expectedVotes());
    assertEquals(NodeConfiguration.Supervision.DEFAULT, read.supervision());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      value = {
        "cluster=\"demo\"|color=\"red\"|1|no attribute color; allowed are cluster, node",
        "cluster=\"demo\"|cluster=\"\"|1|needs the attribute cluster",
        "node=\"node1\" state|node=\"node9\" state|1|'node9', is none of the engine's members",
        "node=\"node1\" state|node=\"a b\" state|1|no white space",
        "type=\"jgroups\"|type=\"smoke\"|2|no engine 'smoke'; there are jgroups and corosync",
        "expected-votes=\"3\"|expected-votes=\"three\"|2|a number from 0 upwards",
        "expected-votes=\"3\"|expected-votes=\"0\"|2|at least 1",
        "two-node=\"false\"|two-node=\"maybe\"|2|allowed are true and false",
        "port=\"7802\"|port=\"99999\"|4|allowed are 1 to 65535",
        "port=\"7802\"|port=\"7801\"|4|127.0.0.1:7801 already",
        "id=\"2\"|id=\"1\"|4|id 1 already",
        "node=\"node2\"|node=\"node1\"|4|node node1 already",
        "<agents ocf=\"/opt/ocf\"/>|<agent/>|7|allowed are engine, agents, supervision",
        "ping-interval=\"250ms\"|ping-interval=\"soon\"|8|with a unit (ms, s, min, h), as in 30s",
        "ping-interval=\"250ms\"|ping-interval=\"0s\"|8|a number above 0",
        "restarts-per-minute=\"7\"|watchdog-timeout=\"9s\"|8|watchdog-timeout needs a watchdog",
        "restarts-per-minute=\"7\"|watchdog=\"w\" watchdog-timeout=\"1s\"|8|at least 5 times ping",
        "restarts-per-minute=\"7\"|watchdog=\"w\" watchdog-timeout=\"1500ms\"|8|whole seconds",
        "restarts-per-minute=\"7\"|watchdog=\"w\" ping-timeout=\"8s\"|8|7500 ms, at most"
      })
  void whatIsWrongIsNamedWithItsPlace(String good, String bad, int line, String words) {
    String text = WHOLE.replaceFirst(" *\n *group", " group");
    assertTrue(text.contains(good), good);
    ConfigurationException refused =
        assertThrows(ConfigurationException.class, () -> read(text.replace(good, bad)));
    String message = String.valueOf(refused.getMessage());
    assertTrue(message.contains(words), message);
    assertTrue(message.contains("systole.xml:" + line + ":"), message);
  }

  @Test
  void aFileThatIsNotThereOrNotWellFormedIsNamed() {
    Path nowhere = folder.resolve("nowhere.xml");
    assertRefused(
        "no such file; 'systole cluster setup' writes one", () -> NodeConfiguration.read(nowhere));
    assertRefused("not well-formed", () -> read("<systole"));
    assertRefused("expected is <systole>", () -> read("<pacemaker/>"));
    assertRefused("one <engine> is needed", () -> read("<systole cluster='c' node='n'/>"));
  }

  @Test
  void allFaultsAreToldWithTheirLines() {
    String text =
        WHOLE
            .replace("port=\"7801\"", "port=\"0\"")
            .replace("7802", "seven")
            .replace("250ms", "soon")
            .replace("7\"/>", "7\" color=\"red\"/>");
    String message =
        String.valueOf(assertThrows(ConfigurationException.class, () -> read(text)).getMessage());
    assertTrue(message.contains("systole.xml:4: <member> has port=\"0\"; allowed are 1"), message);
    assertTrue(message.contains("\n  also line 5: <member"), message);
    assertTrue(message.contains("\n  also line 9: <supervision"), message);
    assertFalse(message.contains("regular expression"), message);
  }

  @Test
  void whatIsGivenOnceOrNotAtAllIsNotIgnored() {
    String whole = "<systole cluster='c' node='node1'>" + ENGINE + "%s</systole>";
    assertRefused(
        "<remote> is given once",
        () -> read(whole.formatted("<remote accounts='a'/><remote accounts='b'/>")));
    assertRefused(
        "the text 'remote' can't stand in <systole>", () -> read(whole.formatted(" remote ")));
  }

  static Stream<Arguments> encodings() {
    String declared = "<?xml version=\"1.0\" encoding=\"%s\"?>\r\n";
    return Stream.of(
        Arguments.of("", UTF_8),
        Arguments.of("\uFEFF", UTF_8),
        Arguments.of("\uFEFF" + declared.formatted("UTF-8"), UTF_8),
        Arguments.of("\uFEFF", UTF_16LE),
        Arguments.of("\uFEFF" + declared.formatted("UTF-16"), UTF_16LE),
        Arguments.of("\uFEFF" + declared.formatted("UTF-16"), UTF_16BE),
        Arguments.of(declared.formatted("UTF-16"), UTF_16LE),
        Arguments.of(declared.formatted("ISO-8859-1"), ISO_8859_1),
        Arguments.of(declared.formatted("windows-1252"), ISO_8859_1));
  }

  @ParameterizedTest
  @MethodSource("encodings")
  void whatEditorsDoToAFileIsRead(String head, Charset charset) throws Exception {
    String text = head + WHOLE.replace("demo", "K\u00f6ln").replace("\n", "\r\n");
    assertEquals("K\u00f6ln", read(text.getBytes(charset)).cluster());
  }

  @Test
  void aTextThatCannotBeReadIsRefusedWithTheCause() {
    String text = WHOLE.replace("demo", "K\u00f6ln");
    assertRefused("systole.xml:1: the file is not UTF-8", () -> read(text.getBytes(ISO_8859_1)));
    assertRefused("begin it with a byte order mark", () -> read(text.getBytes(UTF_16LE)));
    assertRefused("the file is empty", () -> read("\r\n"));
    assertRefused(
        "Declared encoding 'UTF-16'",
        () -> read("<?xml version=\"1.0\" encoding=\"UTF-16\"?>" + text));
  }

  private static void assertRefused(String words, Executable read) {
    String message = String.valueOf(assertThrows(ConfigurationException.class, read).getMessage());
    assertTrue(message.contains(words), message);
  }

  private NodeConfiguration read(String text) throws Exception {
    return read(text.getBytes(UTF_8));
  }

  private NodeConfiguration read(byte[] text) throws Exception {
    Path file = folder.resolve("systole.xml");
    Files.write(file, text);
    return NodeConfiguration.read(file);
  }
}
