package io.systole.admin.nodes;

import static io.systole.admin.SimulatedCluster.running;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.Cibs;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.shell.Shell;
import io.systole.cib.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** The nodes n1 and n2 on Corosync, and the new machine n3. Their machines are folders. */
final class FolderCluster extends SimulatedCluster {

  private final Path folder;
  private final Set<String> unreachable = new HashSet<>();
  private Optional<CibEdit> awaited = Optional.empty();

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
            "/etc/corosync/corosync.conf",
            new Setup(cluster, new NodeName(node), Setup.places(places), 1000).corosyncConf(),
            "rw-r--r--");
    machine(node).put("/etc/corosync/authkey", "the key", "r--------");
  }

  void votes(int present, int quorum) throws IOException {
    program(
        "n1", "corosync-quorumtool", "echo 'Total votes: " + present + "\nQuorum: " + quorum + "'");
  }

  void program(String node, String name, String script) throws IOException {
    machine(node).put("/bin/" + name, "#!/bin/sh\n" + script + "\n", "rwx------");
  }

  void cutOff(String node) {
    unreachable.add(node);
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
        Cibs.xml(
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

  Machine reach(String node) {
    return unreachable.contains(node)
        ? new Machine(node, (_, _) -> new Shell.Result(255, "", "no route"), folder.toString())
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
    return new NodeConfiguration(
        DefaultConfiguration.FILE,
        "shop",
        new NodeName("n1"),
        folder.resolve("state"),
        folder.resolve("run"),
        folder.resolve("log"),
        Optional.empty(),
        Optional.empty(),
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC, 2, true, Optional.empty(), ImmutableList.of()),
        new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
        NodeConfiguration.Supervision.DEFAULT);
  }
}
