package io.systole.setup.nodes;

import static io.systole.admin.SimulatedCluster.running;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.node.config.CoordinationSettings;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.config.StoreSizeLimits;
import io.systole.testing.cibs.ShortXml;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.function.Executable;

/** The nodes n1 and n2 on Corosync, and the new machine n3. Their machines are folders. */
final class FolderCluster extends SimulatedCluster {

  static final String CONF = "/etc/corosync/corosync.conf";
  static final String THREE = "n1=10.0.0.1,n2=10.0.0.2,n3=10.0.0.3";

  private final Path folder;
  private final Set<String> unreachable = new HashSet<>();
  private Optional<CibEdit> awaited = Optional.empty();
  private Optional<NodeConfiguration.Watchdog> watchdog = Optional.empty();
  private Optional<CoordinationSettings> store = Optional.empty();

  FolderCluster(Path folder, String resources, String... sections)
      throws IOException, AdminException {
    super(running(resources, sections).root());
    this.folder = folder;
    for (int id = 1; id <= 3; id++) {
      FolderMachine machine = FolderMachine.installed(folder, "n" + id, "10.0.0." + id);
      program(machine.name(), "id", "echo 0");
      program(machine.name(), "chown", "true");
      program(machine.name(), "sync", "true");
      program(machine.name(), "corosync-cmapctl", "false");
      program(machine.name(), "corosync-quorumtool", "echo 'Quorate: Yes'");
      program(machine.name(), "corosync-cfgtool", "echo reload >>${0%/bin/*}/calls");
      if (id < 3) {
        setUp(machine.name(), "shop", "n1=10.0.0.1,n2=10.0.0.2");
      }
    }
    votes(2, 1);
  }

  void setUp(String node, String cluster, String places) throws IOException, AdminException {
    machine(node)
        .put(
            CONF,
            new NewClusterSettings(
                    cluster, new NodeName(node), NewClusterSettings.places(places), 1000)
                .corosyncConf(),
            "rw-r--r--");
    machine(node).put("/etc/corosync/authkey", "the key", "r--------");
  }

  void votes(int present, int quorum) throws IOException {
    program(
        "n1",
        "corosync-quorumtool",
        "echo 'Expected votes: "
            + (2 * quorum - 1)
            + "\nTotal votes: "
            + present
            + "\nQuorum: "
            + quorum
            + "'");
  }

  void program(String node, String name, String script) throws IOException {
    machine(node).put("/bin/" + name, "#!/bin/sh\n" + script + "\n", "rwx------");
  }

  void cutOff(String node) {
    unreachable.add(node);
  }

  void useWatchdog() {
    watchdog =
        Optional.of(
            new NodeConfiguration.Watchdog(folder.resolve("watchdog"), Duration.ofSeconds(15)));
  }

  /** Configures a store for applications. None of its replicas answers. */
  void useStore() {
    store =
        Optional.of(
            new CoordinationSettings(
                "127.0.0.1",
                0,
                0,
                new StoreSizeLimits(1 << 20, LIMIT, ImmutableSortedMap.of()),
                Optional.empty(),
                Optional.empty(),
                ImmutableSortedMap.of()));
  }

  /** Plans the addition of n3. It does not wait for a store. */
  SetupProcedure addition(boolean standby, boolean force) throws AdminException {
    return new NodeAddition(
            this,
            this::reach,
            new NodeAddition.Request(
                NewClusterSettings.places(THREE).getLast(), standby, force, Duration.ZERO))
        .plan();
  }

  /** Plans a removal. It does not wait for a store. */
  SetupProcedure removal(String node, boolean skipOffline) throws AdminException {
    return new NodeRemoval(
            this, this::reach, new NodeRemoval.Request(node, skipOffline, Duration.ZERO))
        .plan();
  }

  static void refused(String reason, Executable request) {
    AdminException refusal = assertThrows(AdminException.class, request);
    assertTrue((refusal.getMessage() + refusal.remedy()).contains(reason), refusal::getMessage);
  }

  /** The next wait ends only by this edit. */
  void happensLater(CibEdit edit) {
    awaited = Optional.of(edit);
  }

  /** The edit by which a node joins, or leaves in order. */
  static CibEdit presence(int id, boolean online) {
    String state =
        online
            ? "in_ccm='true' crmd='online' join='member' expected='member'"
            : "in_ccm='false' crmd='offline' join='down' expected='down'";
    String node = "id='" + id + "' uname='n" + id + "' ";
    return new CibEdit.Modify(
        "",
        ShortXml.xml(
            "<cib><configuration><nodes><node "
                + node
                + "/></nodes></configuration><status><node_state "
                + node
                + state
                + "/></status></cib>"),
        true);
  }

  FolderMachine machine(String node) {
    return new FolderMachine(node, folder.resolve(node));
  }

  NodeFilesAndUnits reach(String node) {
    return unreachable.contains(node)
        ? new NodeFilesAndUnits(
            node, (_, _) -> new ScriptRunner.Result(255, "", "no route"), folder.toString())
        : machine(node).machine();
  }

  @Override
  public Element idle(Predicate<Element> condition, Duration limit) throws AdminException {
    if (awaited.isPresent()) {
      assertFalse(condition.test(root()), "the wait would end too early");
      interfere(awaited.get());
      settle();
      awaited = Optional.empty();
    }
    return super.idle(condition, limit);
  }

  @Override
  public NodeConfiguration configuration() {
    NodeConfiguration plain =
        new NodeConfiguration(
            DefaultConfiguration.FILE,
            "shop",
            new NodeName("n1"),
            folder.resolve("state"),
            folder.resolve("run"),
            folder.resolve("log"),
            Optional.empty(),
            Optional.empty(),
            new NodeConfiguration.Engine(
                NodeConfiguration.EngineType.COROSYNC,
                2,
                true,
                Optional.empty(),
                ImmutableList.of()),
            new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
            new NodeConfiguration.Supervision(
                LIMIT, LIMIT, LIMIT, LIMIT, 1, LIMIT, watchdog, Optional.empty()));
    return new NodeConfiguration(
        plain.file(),
        plain.cluster(),
        plain.node(),
        plain.state(),
        plain.run(),
        plain.log(),
        plain.group(),
        plain.trace(),
        plain.engine(),
        plain.agents(),
        plain.supervision(),
        plain.remote(),
        plain.remoteNodes(),
        store);
  }
}
