package io.systole.tools.node;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.nodes.FenceDeviceTester;
import io.systole.admin.nodes.NodeFencing;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingPreview;
import io.systole.setup.nodes.NodeRejoinWatcher;
import io.systole.tools.command.Command;
import io.systole.tools.command.Confirmation;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole fence-test}: tests whether a node can be fenced, and shows the steps. */
final class FenceTestCommand implements Command {

  private static final Duration AGENT_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration RETURN_TIMEOUT = Duration.ofMinutes(10);

  /** The timeout that the cluster would use for a device without a timeout of its own. */
  private static final Duration FENCING_TIMEOUT = Duration.ofSeconds(60);

  @Override
  public Usage usage() {
    return new Usage(
            "fence-test", "NODE | --all", "Test whether a node can be fenced, without fencing it")
        .description(
            "Each other node asks its fence devices whether they answer and whether NODE has power."
                + " The command then says what a real fencing would do, in which order, and how"
                + " long that may take. The exit code is 0 if devices that have answered can fence"
                + " the node. Only --reboot proves that the power really goes. 'systole status'"
                + " shows when each device has last answered.")
        .example("node2", "tests all devices that can fence node2")
        .example("--all", "tests all devices for all nodes")
        .example("node2 --device power-node2", "tests one device")
        .example("node2 --reboot", "reboots node2 and waits until it is back")
        .flag('a', "all", "Test this for each node.")
        .flag("from-coordinator", "Do nothing on another node; for timers that run on all nodes.")
        .value('d', "device", "ID", "Test this device alone.")
        .value('t', "timeout", "SECONDS", "How long an agent may take to answer (20).")
        .flag("reboot", "Then reboot the node, if its devices answer.")
        .flag('y', "yes", "Do not ask before the reboot.")
        .value('w', "wait", "SECONDS", "How long the node may take to return (600).");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    boolean all = line.hasOption("all");
    boolean reboots = line.hasOption("reboot");
    if (all && reboots) {
      throw AdminException.usage("--all does not reboot", "Reboot one node after the other.");
    }
    ClusterClient cluster = context.cluster();
    Element cib = cluster.query("");
    if (line.hasOption("from-coordinator") && !isCoordinator(context, cib)) {
      return ExitCode.OK;
    }
    if (all) {
      context.noArguments(line);
      testAll(context, line, cluster, cib);
      return ExitCode.OK;
    }
    String target = CibFragments.knownNode(cib, context.oneArgument(line, "NODE"));
    if (!test(context, line, cluster, cib, target)) {
      throw new AdminException(
          Kind.ERROR,
          target + " cannot be fenced by a device that answers",
          "See 'systole status' for the devices, and the log of the fencer.");
    }
    if (reboots) {
      Confirmation.require(
          line,
          "reboot " + target,
          "Reboot " + target + " now? What runs there is interrupted.",
          target + " was not rebooted");
      reboot(context, target, context.seconds(line, "wait", RETURN_TIMEOUT));
    }
    return ExitCode.OK;
  }

  private static boolean isCoordinator(Context context, Element cib) throws AdminException {
    return CibFragments.node(cib, context.configuration().node().value())
        .filter(node -> node.id().equals(cib.attribute("dc-uuid", "")))
        .isPresent();
  }

  private static void testAll(Context context, CommandLine line, ClusterClient cluster, Element cib)
      throws AdminException {
    List<String> unsafe = new ArrayList<>();
    for (String node : CibFragments.nodeNames(cib)) {
      if (!test(context, line, cluster, cib, node)) {
        unsafe.add(node);
      }
      context.terminal().line("");
    }
    if (!unsafe.isEmpty()) {
      throw new AdminException(
          Kind.ERROR,
          "no device that answers can fence " + String.join(", ", unsafe),
          "Test one of them alone: 'systole fence-test " + unsafe.getFirst() + "'.");
    }
  }

  private static boolean test(
      Context context, CommandLine line, ClusterClient cluster, Element cib, String target)
      throws AdminException {
    FencingAction action = line.hasOption("reboot") ? FencingAction.REBOOT : configured(cib);
    Duration timeout = context.seconds(line, "timeout", AGENT_TIMEOUT);
    FenceDeviceTester tests =
        new FenceDeviceTester(cluster, target, timeout, text -> context.terminal().line(text));
    Optional<String> device = Optional.ofNullable(line.getOptionValue("device"));
    for (String node : others(cluster, target)) {
      tests.run(node, device);
    }
    boolean possible = explain(context, tests, new Aim(new NodeName(target), action));
    if (possible) {
      context.terminal().line(target + " can be fenced.");
    }
    return possible;
  }

  private static FencingAction configured(Element cib) {
    long now = System.currentTimeMillis() / 1000;
    return FencingAction.ofWord(ClusterOptions.of(cib, now).choice(ClusterOption.FENCING_ACTION))
        .orElse(FencingAction.REBOOT);
  }

  /** The nodes that could fence the target. A node does not fence itself while others exist. */
  private static List<String> others(ClusterClient cluster, String target) throws AdminException {
    List<String> others =
        cluster.controllerState().children("node").stream()
            .map(node -> node.attribute("name", ""))
            .filter(name -> !name.isEmpty() && !name.equals(target))
            .toList();
    if (others.isEmpty()) {
      throw new AdminException(
          Kind.ERROR,
          "no other node is there that could fence " + target,
          "Start another node ('systole node start').");
    }
    return others;
  }

  /** Prints how the target would be fenced. Returns whether the working devices suffice. */
  private static boolean explain(Context context, FenceDeviceTester tests, Aim aim) {
    context.terminal().line("");
    context.terminal().line("If " + aim.target() + " had to be fenced now:");
    new FencePlanText(aim.target().value(), tests.broken())
        .lines(FencingPreview.levels(aim, tests.levels(), tests.offers()))
        .forEach(context.terminal()::line);
    return FencingPreview.levels(aim, tests.levels(), tests.working()).stream()
        .anyMatch(FencingPreview.Level::isPossible);
  }

  private static void reboot(Context context, String target, Duration patience)
      throws AdminException {
    NodeRejoinWatcher watch = new NodeRejoinWatcher(target);
    ClusterClient watching = context.cluster();
    watching.watchCib(watch::seen, () -> {});
    long begun = System.nanoTime();
    Element fenced =
        NodeFencing.fence(context, NodeFencing.request(target, "reboot", FENCING_TIMEOUT));
    context
        .terminal()
        .line(
            target
                + " was rebooted by "
                + fenced.attribute("executor", "?")
                + " after "
                + since(begun)
                + " s.");
    if (!watch.await(patience)) {
      throw new AdminException(
          Kind.TIMEOUT,
          target + " is not back after " + since(begun) + " s",
          "See whether it has power and starts the cluster software at boot.");
    }
    context.terminal().line(target + " is a member again after " + since(begun) + " s.");
  }

  private static long since(long begun) {
    return Duration.ofNanos(System.nanoTime() - begun).toSeconds();
  }
}
