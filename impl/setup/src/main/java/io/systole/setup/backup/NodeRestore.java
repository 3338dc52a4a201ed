package io.systole.setup.backup;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.status.WaitForIdle;
import io.systole.cib.NodeState;
import io.systole.setup.nodes.LocalSupervisorControl;
import io.systole.setup.nodes.NodeFilesAndUnits;
import io.systole.setup.nodes.NodeInstallation;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Sets up the nodes of a backup on machines where no cluster runs. The new cluster has no resources
 * or fence devices at first, so it cannot fence a node that starts slowly. Afterwards, {@link
 * ConfigurationRestore} restores the configuration.
 */
public record NodeRestore(Session session, Backup backup, NodeFilesAndUnits.Finder machines) {

  /**
   * The options of a restore.
   *
   * @param force whether to go on although a machine has a stored CIB or another cluster's files
   * @param skipOffline whether nodes that cannot be reached are left out
   * @param limit the longest wait for the nodes
   */
  public record Request(boolean force, boolean skipOffline, Duration limit) {}

  /** Whether Systole runs on this machine already. */
  public static boolean isNeedless(Session session) {
    try {
      return new LocalSupervisorControl(session.configuration()).isRunning();
    } catch (AdminException noNode) {
      // Assume that Systole is down. If it does run, plan() refuses the restore later.
      return false;
    }
  }

  /** Checks all machines and returns the steps of the restore. Changes nothing. */
  public SetupProcedure plan(Request request) throws AdminException {
    List<NodeInstallation> nodes = new ArrayList<>();
    ImmutableList.Builder<String> warnings = ImmutableList.builder();
    ImmutableList.Builder<SetupProcedure.Step> steps = ImmutableList.builder();
    for (String name : backup.members()) {
      NodeFilesAndUnits machine = machines.of(name);
      try {
        machine.reach();
      } catch (AdminException unreachable) {
        if (!request.skipOffline()) {
          throw new AdminException(
              unreachable.kind(),
              unreachable.getMessage(),
              unreachable.remedy() + " To go on without it, add --skip-offline.");
        }
        warnings.add(name + " is left out; set it up later with: systole node add");
        continue;
      }
      NodeInstallation node = new NodeInstallation(machine, backup.filesOf(name));
      check(node, request.force());
      steps.add(node.install(backup.secrets(), false));
      nodes.add(node);
    }
    if (nodes.size() * 2 <= backup.members().size()) {
      throw new AdminException(
          Kind.NO_QUORUM,
          String.format(
              Locale.ROOT,
              "only %d of %d nodes can be reached",
              nodes.size(),
              backup.members().size()),
          "A new cluster needs more than half of them.");
    }
    String names = String.join(", ", nodes.stream().map(node -> node.machine().name()).toList());
    steps.add(
        new SetupProcedure.Step(
            names + ": start the cluster, now and at each boot", () -> start(nodes)));
    steps.add(
        new SetupProcedure.Step(
            "cluster: wait for the nodes", () -> await(nodes.size(), request.limit())));
    return new SetupProcedure(steps.build(), warnings.build());
  }

  private static void check(NodeInstallation node, boolean force) throws AdminException {
    String name = node.machine().name();
    if (node.runs()) {
      throw new AdminException(
          Kind.UNSAFE,
          "Systole runs on " + name + ", but does not answer on this node",
          String.format(
              Locale.ROOT,
              "To set up this machine, run 'systole node add' on %1$s. To restore the"
                  + " configuration, run this command on %1$s.",
              name));
    }
    node.check();
    if (!force && node.belongsElsewhere()) {
      throw new AdminException(
          Kind.EXISTS,
          name + " has the corosync.conf or the key of another cluster",
          "Add --force to replace them.");
    }
    if (!force && node.hasState()) {
      throw new AdminException(
          Kind.EXISTS,
          name + " has a stored CIB",
          "Start the cluster and repeat the command, or add --force to set that CIB aside.");
    }
  }

  private static void start(List<NodeInstallation> nodes) throws AdminException {
    for (NodeInstallation node : nodes) {
      node.startEngine();
    }
    NodeInstallation.start(nodes);
  }

  private void await(int count, Duration limit) throws AdminException {
    try (ClusterClient cluster = session.cluster()) {
      Element _ =
          WaitForIdle.until(
              cluster,
              limit,
              cib -> NodeState.all(cib).stream().filter(NodeState::hasJoined).count() >= count);
    }
  }
}
