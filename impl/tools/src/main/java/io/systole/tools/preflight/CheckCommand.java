package io.systole.tools.preflight;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.status.Services;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.state.ClusterState;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.LongOptions;
import io.systole.tools.OutputFormat;
import io.systole.tools.shell.NodeShell;
import io.systole.tools.shell.Shell;
import io.systole.tools.status.WatchdogRefusals;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole cluster check}. Each node examines itself; this one compares the results. */
public final class CheckCommand implements Command {
  private static final long MAX_SKEW_MILLIS = 2000;

  @Override
  public Command.Usage usage() {
    return new Command.Usage(
        "cluster check",
        "",
        "Say what will hurt this cluster",
        "Examines corosync.conf, the CIB and each node: fencing, quorum,"
            + " network, watchdog, resources and their units. Other nodes are asked"
            + " by ssh. The exit status is 1 if there is an error that is not"
            + " silenced.",
        ImmutableList.of(
            new Command.Example("systole cluster check", "prints what there is to say"),
            new Command.Example(
                "systole cluster check --silence token --until 2027-01-31 --reason lab",
                "silences a check for all administrators")),
        new Options()
            .addOption(LongOptions.value("conf", "FILE", "Another corosync.conf; implies --local."))
            .addOption(LongOptions.flag("local", "Ask no other node."))
            .addOption(LongOptions.value("output-as", "FORMAT", "text (default), xml or junit."))
            .addOption(LongOptions.value("silence", "ID", "Silence this check."))
            .addOption(LongOptions.value("until", "DATE", "When the silence ends."))
            .addOption(LongOptions.value("reason", "TEXT", "Why it is silenced.")));
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    if (line.hasOption("silence")) {
      Silences.set(context, line);
      return ExitCode.OK;
    }
    String format = line.getOptionValue("output-as", "text");
    if (!format.matches("text|xml|junit")) {
      throw AdminException.usage("there is no format '" + format + "'", "Give text, xml or junit.");
    }
    try {
      CorosyncConf conf =
          CorosyncConf.read(Path.of(line.getOptionValue("conf", CorosyncConf.DEFAULT.toString())));
      Element checks = check(context, conf, line.hasOption("local") || line.hasOption("conf"));
      ExitCode code =
          checks
                  .descendants()
                  .anyMatch(
                      one -> one.attribute("severity", "").equals("error") && !one.has("silenced"))
              ? ExitCode.ERROR
              : ExitCode.OK;
      switch (format) {
        case "xml" -> OutputFormat.print(context.terminal(), "systole cluster check", checks, code);
        case "junit" -> context.terminal().document(Xml.writeIndented(CheckOutput.junit(checks)));
        default -> CheckOutput.text(checks, context.terminal());
      }
      return code;
    } catch (CorosyncConf.MalformedException e) {
      throw new AdminException(
          Kind.CONFIGURATION, String.valueOf(e.getMessage()), "Correct the file.");
    }
  }

  private static Element check(Context context, CorosyncConf conf, boolean local)
      throws AdminException, CorosyncConf.MalformedException {
    Findings whole = new Findings();
    Optional<ClusterState> cluster = ofCluster(context, conf, whole);
    List<Element> nodes = new ArrayList<>(List.of(ofThisNode(context, conf, cluster)));
    String self = nodes.getFirst().attribute("name", "");
    for (CorosyncConf.Node other : conf.nodes()) {
      other
          .name()
          .filter(name -> !local && !NodeName.same(name, self))
          .flatMap(name -> ofOther(name, self, whole))
          .ifPresent(nodes::add);
    }
    whole.compare(nodes);
    Element checks =
        Element.builder("checks").child(whole.in(Element.of("cluster"))).children(nodes).build();
    return cluster.map(known -> Silences.apply(checks, known)).orElse(checks);
  }

  private static Optional<ClusterState> ofCluster(Context context, CorosyncConf conf, Findings out)
      throws CorosyncConf.MalformedException {
    ClusterState cluster;
    try {
      cluster = Services.present(context.cib().query(""));
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, "the node does not run, so its CIB is not looked at", "", "");
      return Optional.empty();
    }
    FencingChecks fencing = new FencingChecks(cluster, out);
    fencing.check(conf.nodes().size());
    new ResourceChecks(cluster, out).check(conf.nodes());
    try {
      if (context.redirection().isEmpty()) {
        fencing.ask(new RunningFencer(context.cluster(), cluster));
        for (Element refusal : WatchdogRefusals.of(context.cluster(), cluster)) {
          out.add(
              Check.WATCHDOG_FENCING,
              refusal.attribute("targets", "") + ": " + refusal.attribute("reason", ""),
              "a watchdog that can fence",
              refusal.attribute("remedy", ""));
        }
      }
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, "the devices are not looked at: " + e.getMessage(), "", "");
    }
    return Optional.of(cluster);
  }

  private static Element ofThisNode(
      Context context, CorosyncConf conf, Optional<ClusterState> cluster)
      throws AdminException, CorosyncConf.MalformedException {
    Shell shell = NodeShell.local(NodeShell.BRIEF);
    Findings out = new Findings();
    Optional<NodeConfiguration> node = Optional.empty();
    try {
      node = Optional.of(context.configuration());
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, String.valueOf(e.getMessage()), "", "");
    }
    String self = node.isPresent() ? node.get().node().value() : shell.must("uname -n").strip();
    new CorosyncChecks(conf, out).check(shell.ask("systemd-detect-virt --vm").orElse("none"));
    new MachineChecks(shell, conf, out).check(self);
    new WatchdogChecks(shell, conf, cluster, out)
        .check(node.flatMap(known -> known.supervision().watchdog()));
    if (cluster.isPresent()) {
      new UnitChecks(shell, cluster.get(), out).check();
      new AgentChecks(context.agentCatalog()::describe, cluster.get(), out).check(self);
    }
    return out.in(
        Element.of("node", "name", self, "time-millis", Long.toString(System.currentTimeMillis())));
  }

  private static Optional<Element> ofOther(String name, String self, Findings out) {
    try {
      Optional<Element> node =
          NodeShell.of(name, self, NodeShell.BRIEF)
              .document("systole cluster check --local --output-as=xml || [ $? = 1 ]")
              .at("checks", "node");
      node.map(known ->
              Math.abs(
                  Values.leadingNumber(known.attribute("time-millis", "")).orElse(0)
                      - System.currentTimeMillis()))
          .filter(skew -> skew > MAX_SKEW_MILLIS)
          .ifPresent(skew ->
              out.add(
                  Check.CLOCK,
                  "the clocks of " + self + " and " + name + " are " + skew + " ms apart",
                  "at most " + MAX_SKEW_MILLIS + " ms",
                  "timedatectl set-ntp true"));
      return node;
    } catch (AdminException e) {
      out.add(
          Check.NOT_CHECKED,
          name + " is not looked at: " + e.remedy(),
          "an answer by ssh",
          "ssh " + name + " systole cluster check --local");
      return Optional.empty();
    }
  }
}
