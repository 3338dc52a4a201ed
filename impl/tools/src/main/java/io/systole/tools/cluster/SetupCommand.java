package io.systole.tools.cluster;

import static io.systole.tools.command.CommandOptions.value;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.kernel.NodeName;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.disk.FirstStartCib;
import io.systole.setup.nodes.LocalNodeFileWriter;
import io.systole.setup.nodes.NewClusterSettings;
import io.systole.setup.nodes.SetupProcedure;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster setup}: writes the files of one node of a new cluster. */
final class SetupCommand implements Command {

  private static final int DEFAULT_TOKEN_MILLIS = 1000;
  private static final int LEAST_TOKEN_MILLIS = 100;

  @Override
  public Usage usage() {
    return new Usage("cluster setup", "", "Write this node's files for a cluster on Corosync")
        .description(
            "Writes corosync.conf with nodes, links, encryption and quorum, a key, and "
                + "Systole's own configuration. All nodes need the key of the first: copy it to"
                + " them before you set them up, or name it with --key. A key that is there is "
                + "kept unless --key and --force are given. Other files that are there are "
                + "replaced with --force only, except for the example that Corosync's package "
                + "brings. A new cluster begins with the defaults "
                + FirstStartCib.defaultsInWords()
                + "; a stored configuration is never changed.")
        .example("--name shop --nodes a=10.0.0.1,b=10.0.0.2 --self a", "writes the files of node a")
        .example(
            "--name shop --nodes a=10.0.0.1,b=10.0.0.2 --self b --key" + " authkey",
            "writes those of node b, with a's key")
        .value("name", "NAME", "The cluster's name.")
        .value("nodes", "LIST", "NAME=ADDRESS[+ADDRESS],... one address per link.")
        .value("self", "NODE", "This node (default: this machine's name).")
        .value("token", "MILLIS", "After how long a node is lost (default 1000).")
        .value("key", "FILE", "The key of a node that has been set up.")
        .value("root", "FOLDER", "Write below this folder.")
        .flag("force", "Replace files that are there.")
        .option(SetupStepPrinter.dryRun());
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    NewClusterSettings setup = setup(line);
    LocalNodeFileWriter node =
        new LocalNodeFileWriter(
            setup,
            Path.of(line.getOptionValue("root", "/")),
            Optional.ofNullable(line.getOptionValue("key")).map(Path::of),
            line.hasOption("force"));
    Terminal terminal = context.terminal();
    SetupProcedure procedure = node.plan(terminal::line);
    if (SetupStepPrinter.isDryRun(line)) {
      SetupStepPrinter.follow(procedure, terminal, line);
      SetupStepPrinter.conclude(terminal, line, "");
      return ExitCode.OK;
    }
    boolean makesKey = node.key().isEmpty() && !Files.exists(node.keyFile());
    procedure.run(_ -> {});
    terminal.line("node " + setup.self() + " of cluster " + setup.cluster() + " is set up");
    if (makesKey && setup.nodes().size() > 1) {
      terminal.line("the other nodes need the same key; to copy it:");
      for (NewClusterSettings.Place place : setup.nodes()) {
        if (!place.node().equals(setup.self())) {
          terminal.line("    scp -p " + node.keyFile() + " " + place.node() + ":/etc/corosync/");
        }
      }
    }
    terminal.line("then: systole cluster check, systole cluster start");
    return ExitCode.OK;
  }

  private static NewClusterSettings setup(CommandLine line) throws AdminException {
    ImmutableList<NewClusterSettings.Place> nodes =
        NewClusterSettings.places(needed(line, "nodes"));
    String self = line.getOptionValue("self", DefaultConfiguration::hostName);
    if (nodes.stream().noneMatch(place -> place.node().value().equals(self))) {
      throw AdminException.usage(
          "this node, '" + self + "', is not among the nodes", "Name it with --self.");
    }
    Integer token = Ints.tryParse(line.getOptionValue("token", "" + DEFAULT_TOKEN_MILLIS));
    if (token == null || token < LEAST_TOKEN_MILLIS) {
      throw AdminException.usage("--token is no time", "Give milliseconds, 100 or more.");
    }
    return new NewClusterSettings(
        NewClusterSettings.clusterName(needed(line, "name")), new NodeName(self), nodes, token);
  }

  private static String needed(CommandLine line, String name) throws AdminException {
    String value = line.getOptionValue(name);
    if (value == null) {
      throw AdminException.usage("--" + name + " is missing", "See 'systole help cluster setup'.");
    }
    return value;
  }
}
