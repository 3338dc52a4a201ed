package io.systole.tools.takeover;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.shell.ScriptRunner;
import io.systole.cib.options.ClusterOption;
import io.systole.node.BuildIds;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.setup.takeover.NodePreflight;
import io.systole.setup.takeover.PacemakerOrSystole;
import io.systole.setup.takeover.PreflightFinding;
import io.systole.setup.takeover.Takeover;
import io.systole.setup.takeover.TakeoverChecks;
import io.systole.setup.takeover.TakeoverJournal;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole takeover}: hands a running cluster from Pacemaker to Systole, or back. */
public final class TakeoverCommand implements Command {
  @Override
  public Usage usage() {
    return new Usage("takeover", "", "Replace Pacemaker on a running cluster, or go back")
        .description(
            "Corosync and all resources keep running. Nothing is recovered for"
                + " about a minute. Run it as root on one node, with ssh to the others."
                + " If it is interrupted, run it there again, in either direction.")
        .example("--check", "lists what speaks against it")
        .example("--go", "hands the cluster to Systole")
        .flag("check", "Look and change nothing.")
        .flag("go", "Hand the cluster to Systole.")
        .flag("back", "Hand the cluster to Pacemaker.")
        .flag("force", "Go on although the scheduler would change something, or an agent fails.")
        .value("try-agents", "NODE", "Try this node for a CIB on standard input, as --check does.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (line.hasOption("try-agents")) {
      tryAgents(context, line.getOptionValue("try-agents"));
      return ExitCode.OK;
    }
    if (Stream.of("check", "go", "back").filter(line::hasOption).count() != 1) {
      throw AdminException.usage(
          "one of --check, --go and --back is needed", "Begin with --check.");
    }
    PacemakerOrSystole to =
        line.hasOption("back") ? PacemakerOrSystole.PACEMAKER : PacemakerOrSystole.SYSTOLE;
    ScriptRunner here = NodeShell.local(NodeShell.LONG);
    Optional<TakeoverJournal> begun = TakeoverJournal.read();
    if (begun.isPresent() && line.hasOption("check")) {
      throw new AdminException(
          Kind.UNSAFE, "a takeover is not finished", "Finish it with --go or --back.");
    }
    if (begun.isPresent()
        || here.ask("systemctl is-active systole").isPresent()
            != (to == PacemakerOrSystole.SYSTOLE)) {
      Element cib = begun.isPresent() ? begun.get().cib() : here.document(Takeover.QUERY);
      Takeover takeover =
          new Takeover(context.terminal()::line, here, nodes(here, cib), line.hasOption("force"));
      TakeoverJournal journal = begun.isPresent() ? begun.get() : checked(takeover, cib, to);
      if (line.hasOption("check")) {
        TakeoverChecks.noteOnChanges(cib)
            .ifPresent(note -> context.terminal().line("note: " + note));
        context.terminal().line("Systole can take this cluster over: systole takeover --go");
        return ExitCode.OK;
      }
      finish(takeover, journal.to() == to ? journal : journal.reversed());
    }
    String _ = here.must("systemctl is-active " + to.unit());
    context.terminal().line("the cluster is managed by " + to.unit());
    return ExitCode.OK;
  }

  private static void tryAgents(Context context, String name) throws AdminException {
    ClusterState cluster = Services.present(SavedCib.read("-"));
    Node node = cluster.node(name);
    if (node == null) {
      throw AdminException.noSuch("node", name, cluster.nodes().stream().map(Node::name).toList());
    }
    List<Element> found = new NodePreflight(context, cluster, node).run();
    context.terminal().document(Xml.writeBare(Element.of("trial").withChildren(found)));
  }

  /** Returns the problems that prevent the takeover on this node, and prints the warnings. */
  private static List<String> problems(Takeover takeover, NodeShell node, Element trial) {
    List<String> problems = new ArrayList<>();
    for (Element found : trial.children()) {
      String text = node + ": " + found.attribute("text", "");
      if (PreflightFinding.OBSTACLE.is(found)
          || (PreflightFinding.PROBLEM.is(found) && !takeover.force())) {
        problems.add(text);
      } else if (!PreflightFinding.ADVICE.is(found)) {
        takeover.progress().accept("warning: " + text);
      }
    }
    return problems;
  }

  /** Finds remote nodes that run {@code systoled remote}. Pacemaker cannot connect to them. */
  private static List<String> ownRemoteNodes(Takeover takeover, Element cib) throws AdminException {
    List<String> found = new ArrayList<>();
    for (Node node : Services.present(cib).nodes()) {
      if (!node.isMember() && !node.isReplica() && node.online()) {
        Optional<String> state =
            NodeShell.over("ssh", node.name(), NodeShell.BRIEF)
                .ask("systemctl is-active systole-remote || true");
        if (state.isEmpty()) {
          takeover
              .progress()
              .accept("warning: " + node.name() + " has no ssh; it must run pacemaker-remoted");
        } else if (state.get().equals("active")) {
          found.add(node.name() + " runs systole-remote, and Pacemaker needs pacemaker-remoted");
        }
      }
    }
    return found;
  }

  private static void finish(Takeover takeover, TakeoverJournal journal) throws AdminException {
    try {
      takeover.run(journal);
    } catch (AdminException e) {
      takeover
          .progress()
          .accept(
              "Resources run, but nothing is recovered until you repeat the command"
                  + " with --go or --back.");
      throw e;
    }
  }

  private static ImmutableList<NodeShell> nodes(ScriptRunner here, Element cib)
      throws AdminException {
    String self = here.must("uname -n").strip();
    ImmutableList.Builder<NodeShell> nodes = ImmutableList.builder();
    for (Node node : Services.present(cib).nodes()) {
      if (node.isMember()) {
        nodes.add(NodeShell.of(node.name(), self, NodeShell.LONG));
      }
    }
    return nodes.build();
  }

  private static TakeoverJournal checked(Takeover takeover, Element cib, PacemakerOrSystole to)
      throws AdminException {
    List<String> obstacles = TakeoverChecks.obstacles(cib, to);
    obstacles.addAll(takeover.force() ? List.of() : TakeoverChecks.plan(to.reading(cib)));
    Set<Element> advice = new LinkedHashSet<>();
    for (NodeShell node : takeover.nodes()) {
      Optional<String> obstacle = obstacle(node, to);
      obstacle.ifPresent(why -> obstacles.add(node + ": " + why));
      if (obstacle.isEmpty() && to == PacemakerOrSystole.SYSTOLE) {
        Element trial =
            node.document(
                "systole takeover --try-agents " + ScriptRunner.quoted(node.node()),
                ScriptRunner.bytes(Xml.write(cib)));
        obstacles.addAll(problems(takeover, node, trial));
        trial.children().stream().filter(PreflightFinding.ADVICE::is).forEach(advice::add);
      }
    }
    if (to == PacemakerOrSystole.PACEMAKER) {
      obstacles.addAll(ownRemoteNodes(takeover, cib));
      // Check that the installed Pacemaker has a file for the CIB's schema. While Systole runs,
      // Pacemaker's schema files have the extra suffix ".pacemaker".
      String schema = cib.attribute("validate-with", "");
      if (takeover
          .here()
          .ask(
              "test -e " + ScriptRunner.quoted("/usr/share/pacemaker/" + schema + ".rng.pacemaker"))
          .isEmpty()) {
        obstacles.add(
            "the installed Pacemaker does not know the schema "
                + schema
                + "; set validate-with to an older one");
      }
    }
    obstacles.forEach(obstacle -> takeover.progress().accept("problem: " + obstacle));
    advice.forEach(step -> takeover.progress().accept(step.attribute("text", "")));
    if (!obstacles.isEmpty()) {
      throw new AdminException(
          Kind.UNSAFE, "the cluster cannot be handed over now", "Nothing was changed.");
    }
    return new TakeoverJournal(
        to,
        TakeoverJournal.Step.FREEZE,
        Instant.now().toString(),
        Services.present(cib).options().is(ClusterOption.MAINTENANCE_MODE),
        cib);
  }

  private static Optional<String> obstacle(NodeShell node, PacemakerOrSystole to)
      throws AdminException {
    ImmutableMap<String, String> conditions =
        ImmutableMap.of(
            "true",
            "root cannot log in by ssh without a password",
            "grep -qxF " + ScriptRunner.quoted(BuildIds.running()) + " /usr/lib/systole/build-id",
            "this version of Systole is not installed",
            "test -e /usr/sbin/pacemakerd"
                + (to == PacemakerOrSystole.PACEMAKER ? ".pacemaker" : ""),
            "Pacemaker is not installed",
            "systemctl is-active " + to.other().unit(),
            "systemd does not run " + to.other().unit(),
            "corosync-cmapctl nodelist | grep -F " + ScriptRunner.quoted(".name (str) = " + node),
            "corosync.conf has no name for it",
            "! grep -qs 'state *=' /etc/systole/systole.xml",
            "systole.xml names another state folder",
            "test ! -e " + TakeoverJournal.FOLDER + "/journal.xml",
            "a takeover has begun there");
    for (Map.Entry<String, String> condition : conditions.entrySet()) {
      if (node.ask(condition.getKey()).isEmpty()) {
        return Optional.of(condition.getValue());
      }
    }
    return Optional.empty();
  }
}
