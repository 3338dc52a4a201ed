package io.systole.setup.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.shell.NodeShell;
import io.systole.kernel.NodeName;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Installs a package on one node after another. The progress is stored in node attributes, so an
 * interrupted update can be continued from any node. Each node is in standby until its update ends,
 * or until {@code session} is closed.
 *
 * @param limit the longest time for each wait
 * @param force whether to go on even if a service would be interrupted
 */
public record RollingUpdate(
    Session session, DebOrRpmPackage software, Duration limit, boolean force) {

  /** A node attribute: {@link #DRAINED} during the update, the package's digest afterwards. */
  private static final String PROGRESS = "systole-update";

  private static final String DRAINED = "drained";

  /** The nodes that lack the package, in the order of their updates. */
  public List<Node> remaining() throws AdminException {
    String self = session.configuration().node().value();
    return Services.present(session.cluster().query("")).nodes().stream()
        .filter(node -> node.isMember() && !is(node, software.digest()))
        .sorted(
            Comparator.comparing((Node node) -> !is(node, DRAINED))
                .thenComparing(node -> NodeName.same(node.name(), self)))
        .toList();
  }

  public void run(Consumer<String> progress) throws AdminException {
    // Wait for any script left by a killed update. Every step, even "true", waits for its lock.
    UninterruptibleStepRunner steps = new UninterruptibleStepRunner(progress);
    steps.run(NodeShell.local(NodeShell.LONG), "true");
    List<Node> open = remaining();
    for (Node node : open) {
      progress.accept(node.name() + ": copying");
      software.send(steps, shell(node));
    }
    for (Node node : open) {
      update(node, steps);
    }
  }

  private void update(Node node, UninterruptibleStepRunner steps) throws AdminException {
    Drain drain = new Drain(session, node.name(), limit);
    // A node that the administrator has put in standby stays in standby.
    boolean returns = is(node, DRAINED) || !node.standby();
    steps.progress().accept(node.name() + ": draining");
    ClusterState _ = drain.await(state -> state.online() || is(state, DRAINED));
    drain.awaitReplicas(force);
    drain.requireSafe(force, _ -> {});
    if (returns) {
      note(drain, DRAINED);
      drain.setForSession(true, force);
    }
    steps.progress().accept(node.name() + ": installing");
    software.install(steps, shell(node));
    steps.progress().accept(node.name() + ": returning");
    ClusterState _ = drain.await(state -> state.online() && !state.pending() && !state.shutdown());
    if (returns) {
      drain.setForSession(false, force);
    }
    note(drain, software.digest());
  }

  private NodeShell shell(Node node) throws AdminException {
    return NodeShell.of(node.name(), session.configuration().node().value(), NodeShell.LONG);
  }

  private void note(Drain drain, String progress) throws AdminException {
    Action<String> note =
        target -> {
          target.merge(NodeActions.withAttribute(target.cib(), drain.node(), PROGRESS, progress));
          return progress;
        };
    var _ = Changes.apply(session, note, Instant.now(), _ -> {});
  }

  private static boolean is(Node node, String progress) {
    return node.attribute(PROGRESS).equals(Optional.of(progress));
  }
}
