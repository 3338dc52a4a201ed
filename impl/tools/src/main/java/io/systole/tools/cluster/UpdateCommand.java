package io.systole.tools.cluster;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.nodes.Drain;
import io.systole.admin.nodes.NodePackage;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.Steps;
import io.systole.kernel.NodeName;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.LongOptions;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/**
 * {@code systole cluster update}: a rolling update. Its progress is an attribute of each node, so
 * the same command continues it from any node.
 */
final class UpdateCommand implements Command {
  /** The digest of the package that a node has received, or {@link #DRAINED}. */
  private static final String PROGRESS = "systole-update";

  private static final String DRAINED = "drained";

  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "cluster update",
        "",
        "Install a package on all nodes, one after the other",
        "Each node is drained, stopped, updated, started and put back into"
            + " service. The command stops at the first problem; run it again to"
            + " continue. It needs ssh to the other nodes as root.",
        ImmutableList.of(
            new Command.Example(
                "systole cluster update --with systole_0.2.0_amd64.deb", "updates the cluster")),
        new Options()
            .addOption(LongOptions.value("with", "PACKAGE", "The .deb or .rpm file."))
            .addOption(
                LongOptions.value(
                    "timeout", "SECONDS", "How long each wait may take (default: 600)."))
            .addOption(LongOptions.flag("force", "Go on although a service has to pause.")));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    NodePackage software = NodePackage.read(line.getOptionValue("with", ""));
    String self = context.configuration().node().value();
    // An earlier run may have been killed while this node was being updated.
    Steps steps = new Steps(context.terminal()::line);
    steps.run(NodeShell.local(NodeShell.LONG), "true");
    List<Node> open =
        Services.present(context.cluster().query("")).nodes().stream()
            .filter(node -> node.isMember() && !is(node, software.digest()))
            .sorted(
                Comparator.comparing((Node node) -> !is(node, DRAINED))
                    .thenComparing(node -> NodeName.same(node.name(), self)))
            .toList();
    for (Node node : open) {
      context.terminal().line(node.name() + ": copying");
      software.send(steps, NodeShell.of(node.name(), self, NodeShell.LONG));
    }
    for (Node node : open) {
      update(
          context,
          new Drain(context, node.name(), context.seconds(line, "timeout", Drain.DEFAULT_LIMIT)),
          node,
          software,
          line.hasOption("force"));
    }
    context.terminal().line("all nodes have " + software.file().getFileName());
    return ExitCode.OK;
  }

  private static void update(
      Context context, Drain drain, Node node, NodePackage software, boolean force)
      throws AdminException {
    // A standby of the administrator's own stays.
    boolean returns = is(node, DRAINED) || !node.standby();
    context.terminal().line(node.name() + ": draining");
    ClusterState _ = drain.await(state -> state.online() || is(state, DRAINED));
    List<String> obstacles = drain.outlook().obstacles();
    if (!obstacles.isEmpty() && !force) {
      throw new AdminException(
          Kind.UNSAFE, node.name() + " must not go down now", String.join("; ", obstacles));
    }
    if (returns) {
      note(drain, DRAINED);
      drain.set(true, force);
    }
    context.terminal().line(node.name() + ": installing");
    software.install(
        new Steps(context.terminal()::line),
        NodeShell.of(node.name(), context.configuration().node().value(), NodeShell.LONG));
    context.terminal().line(node.name() + ": returning");
    ClusterState _ = drain.await(state -> state.online() && !state.pending() && !state.shutdown());
    if (returns) {
      drain.set(false, force);
    }
    note(drain, software.digest());
  }

  private static boolean is(Node node, String progress) {
    return node.attribute(PROGRESS).equals(Optional.of(progress));
  }

  private static void note(Drain drain, String progress) throws AdminException {
    CibAccess access = drain.session().cib();
    access.modify("nodes", drain.attribute(access.query(""), PROGRESS, progress));
  }
}
