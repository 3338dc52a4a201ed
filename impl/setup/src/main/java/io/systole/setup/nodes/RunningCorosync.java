package io.systole.setup.nodes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.Session;
import io.systole.admin.failover.CorosyncVotes;
import io.systole.admin.shell.ScriptRunner;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The Corosync of this node's cluster, whose list of nodes is about to change. */
record RunningCorosync(NodeConfiguration self, NodeFilesAndUnits local, NodeFiles files) {

  /** A script that polls for the new node list, since Corosync does not signal a reload's end. */
  private static final String AWAIT_RELOAD =
      """
      for try in $(seq 50); do
        names=$(corosync-cmapctl nodelist.node. | sed -n 's/.*[.]name (str) = //p' | sort | xargs)
        [ "$names" != "$(printf '%s\\n' $wanted | sort | xargs)" ] || exit 0
        sleep 0.2
      done
      echo "Corosync has refused the new corosync.conf, and keeps the nodes $names. See its log."
      exit 1
      """;

  /** An edit of the list of nodes. Applying it a second time changes nothing. */
  @FunctionalInterface
  interface Edit {
    CorosyncNodes apply(CorosyncNodes before) throws AdminException;
  }

  /**
   * Fails unless the caller is root and the node uses Corosync.
   *
   * @param steps the advice for the error message if the node uses the embedded engine instead
   */
  static RunningCorosync of(Session session, NodeFilesAndUnits.Finder machines, String steps)
      throws AdminException {
    session.requireOwnCluster();
    NodeConfiguration self = session.configuration();
    switch (self.engine().type()) {
      case JGROUPS ->
          throw new AdminException(
              Kind.CONFIGURATION, "the embedded engine reads its members only at its start", steps);
      case REMOTE ->
          throw AdminException.usage("this is a remote node", "Run the command on a cluster node.");
      case COROSYNC -> {}
    }
    NodeFilesAndUnits local = machines.of(self.node().value());
    if (!local.holds("test \"$(id -u)\" = 0")) {
      throw new AdminException(
          Kind.NOT_ALLOWED, "only root can read the keys of the cluster", "Run this as root.");
    }
    return new RunningCorosync(self, local, NodeFiles.read(local, self.file(), self.cluster()));
  }

  CorosyncNodes membership() throws AdminException {
    return files.membership().orElseThrow();
  }

  CorosyncVotes votes() throws AdminException {
    return CorosyncVotes.of(local.shell());
  }

  /** Fails while a node has to be fenced, or the cluster has no quorum. */
  void checkCalm(ClusterState cluster) throws AdminException {
    CorosyncVotes votes = votes();
    if (votes.present() < votes.quorum()) {
      throw new AdminException(
          Kind.NO_QUORUM,
          String.format(
              Locale.ROOT,
              "the cluster has %d votes, and needs %d",
              votes.present(),
              votes.quorum()),
          "Start more nodes first.");
    }
    Optional<Node> unclean = cluster.nodes().stream().filter(Node::unclean).findFirst();
    if (unclean.isPresent()) {
      String name = unclean.get().name();
      throw new AdminException(
          Kind.UNSAFE,
          name + " is unclean: it may still run resources",
          "Fence it. If you are sure that it is off: systole fence-confirm " + name);
    }
  }

  /** Fails if fencing by watchdog works now, but would not work with the new list of nodes. */
  void checkWatchdog(CorosyncNodes wanted) throws AdminException {
    Duration timeout = self.supervision().watchdogTimeout();
    if (!timeout.isZero()
        && membership().voting().refusal(timeout).isEmpty()
        && wanted.voting().refusal(timeout).isPresent()) {
      throw new AdminException(
          Kind.UNSAFE,
          "with " + wanted.names().size() + " nodes the watchdog could no longer fence",
          "Add a quorum device first, or use fence devices and take the watchdog out of"
              + " systole.xml.");
    }
  }

  /**
   * Returns the step that writes the edited {@code corosync.conf} to all nodes and reloads it.
   * Fails if a node's file has settings of its own, because the write would destroy them.
   *
   * @param nodes the machines to write to. The local machine must be first: after an interruption,
   *     {@code node add} looks in the local file for the node id that it chose
   */
  SetupProcedure.Step change(List<NodeFilesAndUnits> nodes, Edit edit) throws AdminException {
    CorosyncNodes wanted = edit.apply(membership());
    NodeFileContent file = files.corosyncConf().with(wanted.text().bytes());
    for (NodeFilesAndUnits node : nodes) {
      Optional<NodeFileContent> own = node.read(file.path());
      Optional<String> difference =
          own.isEmpty()
              ? Optional.of("all keys")
              : edit.apply(CorosyncNodes.of(own.get().content())).firstDifference(wanted);
      if (difference.isPresent()) {
        throw new AdminException(
            Kind.CONFIGURATION,
            String.format(
                Locale.ROOT,
                "%s of %s and of %s differ in %s",
                file,
                local,
                node,
                difference.get()),
            "Copy the right file to all nodes, and run: corosync-cfgtool -R");
      }
    }
    String names = String.join(", ", nodes.stream().map(NodeFilesAndUnits::name).toList());
    String await =
        "wanted=" + ScriptRunner.quoted(String.join(" ", wanted.names())) + "\n" + AWAIT_RELOAD;
    return new SetupProcedure.Step(
        names + ": write corosync.conf, and reload it",
        ImmutableList.copyOf(membership().difference(wanted)),
        () -> {
          for (NodeFilesAndUnits node : nodes) {
            node.write(List.of(file));
          }
          String _ = local.must("corosync-cfgtool -R");
          for (NodeFilesAndUnits node : nodes) {
            if (node.holds("corosync-cmapctl -g totem.version")) {
              String _ = node.must(await);
            }
          }
        });
  }
}
