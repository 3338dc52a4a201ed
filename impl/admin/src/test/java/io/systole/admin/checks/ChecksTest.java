package io.systole.admin.checks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.checks.CheckResults.Scope;
import io.systole.admin.shell.ScriptRunner;
import io.systole.agents.AgentMetadata;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.testing.cibs.SampleCluster;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sound node has no finding, and each misconfiguration of it has its own. */
final class ChecksTest {
  /** A comma ends a line. */
  private static final String CONF =
      """
      totem {, token: 1000, crypto_cipher: aes256, crypto_hash: sha256, version: 2, }
      nodelist {
      node {, name: a, nodeid: 1, ring0_addr: 10.0.0.1, ring1_addr: 10.1.0.1, }
      node {, name: b, nodeid: 2, ring0_addr: bee, ring1_addr: 10.1.0.2, }
      }
      quorum {, provider: corosync_votequorum, two_node: 1, }
      """;

  /** A part of a script, and what that script prints. Any other script fails. */
  private static final String MACHINE =
      """
      ahosts 'bee' :: 10.0.0.2 STREAM
      files hosts :: 10.0.0.2 bee
      get '10.0.0.2' :: 10.0.0.2 dev eth0 src 10.0.0.1
      get '10.1.0.2' :: 10.1.0.2 dev eth1 src 10.1.0.1
      nft list :: hook input priority 0; policy drop, udp dport 5404-5412 accept
      timedatectl :: yes
      shadow :: nothing
      sha256sum :: 0123456789
      dpkg-query :: 3.1.7
      default/sbd :: SBD_DEVICE="/dev/sda", SBD_PACEMAKER=true, SBD_STARTMODE=always
      is-enabled sbd :: enabled
      dump :: Timeout (watchdog) : 5, Timeout (msgwait)  : 10
      /dev/watchdog :: there
      /etc/fstab :: /dev/sdb /srv ext4 defaults 0 0
      UnitFileState :: UnitFileState=disabled, Restart=no, After=basic.target, TimeoutStopUSec=5s
      """;

  private static final String UNIT = "class='ocf' provider='heartbeat' -> class='systemd'";

  @Test
  void aSoundNodeHasNoFinding() throws Exception {
    assertEquals(Set.of(Check.DETECTION_TIME.id()), ids(examine("")));
    assertEquals(Set.of(Check.DETECTION_TIME.id()), ids(examine(UNIT)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          FENCING_OFF           | option stonith-enabled=false
          NODE_WITHOUT_DEVICE   | class='stonith' -> class='lsb'
          NODE_WITHOUT_DEVICE   | uname='b' -> uname='unlisted'
          FENCING_UNTESTED      | uname='b' -> uname='untested'
          FENCE_RACE            | pcmk_delay_base -> ip
          PRIORITY_DELAY        | option priority-fencing-delay=15s
          PRIORITY_DELAY        | option priority-fencing-delay=3s & meta priority=1
          FENCING_TIMEOUT       | fence_x -> fence_aws
          FENCING_TIMEOUT       | option stonith-timeout=11s
          SERIAL_FENCING        | fence_x -> fence_aws & option concurrent-fencing=false
          QUORUM_IGNORED        | option no-quorum-policy=ignore & list { -> list {, node {, nodeid: 3, }
          TWO_NODE_MISSING      | two_node: 1 -> two_node: 0
          TWO_NODE_WRONG        | list { -> list {, node {, nodeid: 3, }
          WAIT_FOR_ALL          | quorum { -> quorum {, wait_for_all: 0
          EXPECTED_VOTES        | quorum { -> quorum {, expected_votes: 3
          NODES_DIFFER          | nodeid: 2 -> nodeid: 7
          CONF_NOT_LOADED       | shadow :: nothing -> cmapctl :: totem.token (u32) = 9
          EVIDENCE_UNUSED       | option recovery-on-evidence=true & version: 2 -> transport: udpu
          EVIDENCE_UNUSED       | option recovery-on-evidence=true & two_node: 1 -> device {, model: net, }
          EVIDENCE_UNUSED       | option recovery-on-evidence=true & option stonith-enabled=false
          EVIDENCE_UNUSED       | option recovery-on-evidence=true & option stonith-watchdog-timeout=30s
          SINGLE_LINK           | ring1_addr -> comment
          LINKS_SHARED          | eth1 -> eth0
          TOKEN                 | token: 1000 -> token: 200
          TOKEN                 | token: 1000 -> token: 20000
          CONSENSUS             | version: 2 -> consensus: 1000
          OLD_TRANSPORT         | version: 2 -> transport: udpu
          WEAK_CRYPTO           | aes256 -> none
          WEAK_CRYPTO           | hash: sha256 -> hash: md5
          NAME_RESOLUTION       | files hosts -> never
          FIREWALL              | 5404-5412 -> 53
          CLOCK                 | :: yes -> :: no
          SBD_INACTIVE          | is-enabled sbd -> never
          SBD_PACEMAKER         | PACEMAKER=true -> PACEMAKER=no
          SBD_START_MODE        | always -> clean
          SBD_MSGWAIT           | (watchdog) : 5 -> (watchdog) : 6
          SBD_DISKS             | /dev/sda -> /dev/sda;/dev/sdc
          WATCHDOG_TIMEOUT      | option stonith-watchdog-timeout=6s
          QDEVICE_TIMEOUT       | two_node: 1 -> device {, model: net, }
          WATCHDOG_DEVICE       | /dev/watchdog -> never
          WATCHDOG_DEVICE       | timedatectl :: yes -> nowayout :: 1
          WATCHDOG_FENCING      | option stonith-watchdog-timeout=30s
          WATCHDOG_FENCING      | option stonith-watchdog-timeout=-1
          UNIT_ENABLED          | Dummy -> nginx & disabled -> enabled
          FSTAB                 | Dummy -> Filesystem & parameter directory=/srv/
          LEFTOVER_CONSTRAINT   | location cli-ban-web-on-b=-INFINITY
          MONITOR               | interval='10s' -> interval='0'
          SHORT_TIMEOUT         | interval='10s' -> interval='10s' timeout='5s'
          FAILBACK              | location home=50 & resource-stickiness -> other
          PERMANENT_BAN         | meta migration-threshold=1
          FORGOTTEN_MAINTENANCE | option maintenance-mode=true
          FORGOTTEN_MAINTENANCE | meta is-managed=false
          FOREIGN_COMMANDS      | timedatectl :: yes -> shared-paths check :: /usr/sbin/crm_mon
          AGENT_MISSING         | Dummy -> Missing
          DEFAULT_PASSWORD      | nothing -> known
          NODELIST              | name: b, nodeid: 2, ring0_addr: bee, ring1_addr: 10.1.0.2 -> nodeid: 2
          NODES_DIFFER          | name: b -> comment: b
          NODELIST              | addr: bee -> addr: nowhere
          QUORUM_PROVIDER       | provider: -> comment:
          VAIN_OPTION           | option fence-remote-without-quorum=true
          """)
  void aMisconfigurationIsFound(Check check, String changes) throws Exception {
    assertFound(check, examine(changes));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          UNIT_RESTART | Restart=no -> Restart=always
          UNIT_LOOP    | basic.target -> basic.target pacemaker.service
          UNIT_TIMEOUT | USec=5s -> USec=1min 30s
          """)
  void aUnitThatDoesNotFitIsFound(Check check, String changes) throws Exception {
    assertFound(check, examine(UNIT + "&" + changes));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          CONF_DIFFERS    | token: 1000 -> token: 2000
          KEY_DIFFERS     | 0123456789 -> 9876543210
          VERSIONS_DIFFER | 3.1.7 -> 3.1.8
          NAME_RESOLUTION | 10.0.0.2 STREAM -> 127.0.1.1 STREAM
          """)
  void nodesThatDifferAreFound(Check check, String changes) throws Exception {
    Findings whole = new Findings();
    whole.compare(List.of(examine(""), examine(changes, "b")));
    assertEquals(Set.of(check.id()), ids(whole.ofCluster()));
  }

  @Test
  void anotherNodeReadsTheResultsFromXml() throws Exception {
    Scope scope = examine("option maintenance-mode=true");
    assertEquals(
        scope, Scope.read(new CheckResults(ImmutableList.of(scope)).xml().children().getFirst()));
  }

  @Test
  void aConsensusThatWasLeftInCorosyncIsFound() throws Exception {
    assertTrue(
        examine("shadow :: nothing -> cmapctl :: totem.consensus (u32) = 300").findings().stream()
            .anyMatch(finding -> finding.remedy().equals("corosync-cmapctl -d totem.consensus")));
  }

  @Test
  void aRemedyNamesTheOperation() throws Exception {
    assertEquals(
        List.of("systole resource update web --op 'monitor interval=10s timeout=20s'"),
        examine("interval='10s' -> interval='10s' timeout='5s'").findings().stream()
            .filter(finding -> finding.id().equals(Check.SHORT_TIMEOUT.id()))
            .map(CheckResults.Finding::remedy)
            .toList());
  }

  @Test
  void theManualNamesEachCheck() throws IOException {
    String page = Files.readString(Path.of("../../docs/reference/checks.md"));
    assertEquals(
        List.of(),
        Arrays.stream(Check.values())
            .filter(check -> !page.contains("`" + check.id() + "`"))
            .toList());
  }

  private static void assertFound(Check check, Scope node) {
    assertTrue(ids(node).contains(check.id()), () -> check + " is not in " + ids(node));
  }

  private static Set<String> ids(Scope scope) {
    return scope.findings().stream().map(CheckResults.Finding::id).collect(Collectors.toSet());
  }

  private static Scope examine(String changes) throws Exception {
    return examine(changes, "a");
  }

  private static Scope examine(String changes, String name) throws Exception {
    String[] parts =
        SampleCluster.changed(String.join("~", SampleCluster.CIB, CONF, MACHINE), changes)
            .split("~", -1);
    ClusterState cluster = Services.present(Xml.parse(parts[0]));
    CorosyncConf conf = CorosyncConf.parse(parts[1].replace(',', '\n'));
    ScriptRunner shell =
        (script, _) ->
            parts[2]
                .lines()
                .map(line -> line.split(" :: ", 2))
                .filter(known -> script.contains(known[0]))
                .map(known -> new ScriptRunner.Result(0, known[1].replace(',', '\n'), ""))
                .findFirst()
                .orElse(new ScriptRunner.Result(1, "", ""));
    Findings out = new Findings();
    new CorosyncChecks(conf, out).check("none");
    new FencingChecks(cluster, out).check(conf.nodes().size());
    new FencingChecks(cluster, out).ask(new FencerByName());
    new RecoveryOnEvidenceChecks(cluster.options().values(), conf, out).check();
    new ResourceChecks(cluster, out).check(conf.nodes());
    new NodeEnvironmentChecks(shell, conf, out).check("a");
    new WatchdogChecks(shell, conf, Optional.of(cluster), out).check(Optional.empty());
    new SystemdConflictChecks(shell, cluster, out).check();
    AgentMetadata metadata =
        AgentMetadata.parse(
            "<resource-agent name='x'><actions><action name='monitor'"
                + " timeout='20s'/><action name='monitor' depth='10' timeout='45s'/>"
                + "</actions></resource-agent>");
    new AgentChecks(
            agent -> {
              if (agent.toString().endsWith("Missing")) {
                throw AdminException.usage("not installed", "");
              }
              return metadata;
            },
            cluster,
            out)
        .check("a");
    return out.ofNode(name, 0);
  }

  private static final class FencerByName implements FencingChecks.Fencer {
    @Override
    public boolean canFence(String node) {
      return !node.equals("unlisted");
    }

    @Override
    public boolean hasFenced(String node) {
      return !node.equals("untested");
    }
  }
}
