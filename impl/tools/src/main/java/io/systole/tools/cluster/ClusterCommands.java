package io.systole.tools.cluster;

import static io.systole.tools.LongOptions.value;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.nodes.NodeProcess;
import io.systole.admin.nodes.Setup;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.NodeName;
import io.systole.node.config.DefaultConfiguration;
import io.systole.posix.PrivateFiles;
import io.systole.tools.Command;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.preflight.CheckCommand;
import io.systole.xml.Xml;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;
import org.apache.commons.cli.Options;

/** {@code systole cluster ...}: this node's part in a cluster on Corosync. */
public final class ClusterCommands {

  private static final int KEY_BYTES = 256;
  private static final int DEFAULT_TOKEN_MILLIS = 1000;
  private static final int LEAST_TOKEN_MILLIS = 100;

  private ClusterCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SetUp(),
        new CheckCommand(),
        new UpdateCommand(),
        new Units(
            "start", "Start Corosync and Systole, now and at each boot", "corosync", "systole"),
        new Units("stop", "Stop Systole and Corosync on this node", "systole", "corosync"));
  }

  private static final class SetUp implements Command {
    @Override
    public Usage usage() {
      return new Usage(
          "cluster setup",
          "",
          "Write this node's files for a cluster on Corosync",
          "Writes corosync.conf with nodes, links, encryption and quorum, a key, and Systole's own"
              + " configuration. All nodes need the key of the first: copy it to them before you"
              + " set them up, or name it with --key. A key that is there is kept unless --key and"
              + " --force are given. Other files that are there are replaced with --force only,"
              + " except for the example that Corosync's package brings.",
          ImmutableList.of(
              new Example(
                  "systole cluster setup --name shop --nodes a=10.0.0.1,b=10.0.0.2 --self a",
                  "writes the files of node a"),
              new Example(
                  "systole cluster setup --name shop --nodes a=10.0.0.1,b=10.0.0.2 --self b --key"
                      + " authkey",
                  "writes those of node b, with a's key")),
          new Options()
              .addOption(value("name", "NAME", "The cluster's name."))
              .addOption(value("nodes", "LIST", "NAME=ADDRESS[+ADDRESS],... an address a link."))
              .addOption(value("self", "NODE", "This node (default: this machine's name)."))
              .addOption(value("token", "MILLIS", "After how long a node is lost (default 1000)."))
              .addOption(value("key", "FILE", "The key of a node that has been set up."))
              .addOption(value("root", "FOLDER", "Write below this folder."))
              .addOption(
                  Option.builder().longOpt("force").desc("Replace files that are there.").get()));
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      Setup setup = setup(line);
      Path root = Path.of(line.getOptionValue("root", "/"));
      boolean force = line.hasOption("force");
      Path key = root.resolve("etc/corosync/authkey");
      Path conf = root.resolve("etc/corosync/corosync.conf");
      boolean example = isExample(conf);
      write(conf, setup.corosyncConf().getBytes(StandardCharsets.UTF_8), force);
      if (line.hasOption("key") || !Files.exists(key)) {
        write(key, key(line), force);
      }
      write(
          root.resolve("etc/systole/systole.xml"),
          Xml.writeIndented(DefaultConfiguration.of(setup.cluster(), setup.self().value()))
              .getBytes(StandardCharsets.UTF_8),
          force);
      if (example && root.equals(Path.of("/"))) {
        stopExample(context);
      }
      context
          .terminal()
          .line("node " + setup.self() + " of cluster " + setup.cluster() + " is set up");
      if (setup.nodes().size() > 1) {
        context.terminal().line("the other nodes need the same key; to copy it:");
      }
      for (Setup.Place place : setup.nodes()) {
        if (!place.node().equals(setup.self())) {
          context.terminal().line("    scp -p " + key + " " + place.node() + ":/etc/corosync/");
        }
      }
      context.terminal().line("then: systole cluster check, systole cluster start");
      return ExitCode.OK;
    }

    private static Setup setup(CommandLine line) throws AdminException {
      ImmutableList<Setup.Place> nodes = Setup.places(needed(line, "nodes"));
      String self = line.getOptionValue("self", hostName());
      if (nodes.stream().noneMatch(place -> place.node().value().equals(self))) {
        throw AdminException.usage(
            "this node, '" + self + "', is not among the nodes", "Name it with --self.");
      }
      Integer token = Ints.tryParse(line.getOptionValue("token", "" + DEFAULT_TOKEN_MILLIS));
      if (token == null || token < LEAST_TOKEN_MILLIS) {
        throw AdminException.usage("--token is no time", "Give milliseconds, 100 or more.");
      }
      return new Setup(needed(line, "name"), new NodeName(self), nodes, token);
    }

    private static byte[] key(CommandLine line) throws AdminException {
      String file = line.getOptionValue("key");
      if (file != null) {
        try {
          return Files.readAllBytes(Path.of(file));
        } catch (IOException e) {
          throw new AdminException(
              Kind.NO_INPUT, "cannot read " + file + ": " + e, "Copy a node's authkey here.");
        }
      }
      byte[] key = new byte[KEY_BYTES];
      new SecureRandom().nextBytes(key);
      return key;
    }

    private static String hostName() {
      try {
        return Files.readString(Path.of("/proc/sys/kernel/hostname")).strip();
      } catch (IOException e) {
        return "";
      }
    }

    private static boolean isExample(Path file) throws AdminException {
      try {
        return Files.exists(file)
            && CorosyncConf.parse(Files.readString(file, StandardCharsets.ISO_8859_1)).isExample();
      } catch (CorosyncConf.MalformedException somebodyWroteIt) {
        return false;
      } catch (IOException e) {
        throw new AdminException(
            Kind.NO_INPUT, "cannot read " + file + ": " + e, "Run this as root.");
      }
    }

    /** A package that is installed starts Corosync with its example, which is nobody's cluster. */
    private static void stopExample(Context context) {
      try {
        int status = new ProcessBuilder("systemctl", "stop", "corosync.service").start().waitFor();
        if (status != 0) {
          context.terminal().line("if Corosync runs, restart it: it has an example's nodes");
        }
      } catch (IOException e) {
        context.terminal().line("if Corosync runs, restart it: it has an example's nodes");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }

    private static void write(Path file, byte[] bytes, boolean force) throws AdminException {
      try {
        Files.createDirectories(file.getParent());
        if (Files.exists(file) && Arrays.equals(Files.readAllBytes(file), bytes)) {
          return;
        }
        if (Files.exists(file) && !force && !isExample(file)) {
          throw new AdminException(
              Kind.ERROR, file + " is there already", "Add --force to replace it.");
        }
        Files.deleteIfExists(file);
        if (file.endsWith("authkey")) {
          PrivateFiles.write(file, bytes);
        } else {
          Files.write(file, bytes);
          Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        }
      } catch (IOException e) {
        throw new AdminException(
            Kind.ERROR, "cannot write " + file + ": " + e, "Run this as root.");
      }
    }
  }

  /** Asks systemd. */
  private record Units(String verb, String summary, String first, String second)
      implements Command {
    private String systemctl() {
      return "systemctl " + (verb.equals("start") ? "enable --now" : verb);
    }

    @Override
    public Usage usage() {
      return new Usage(
          "cluster " + verb,
          "",
          summary,
          "Runs " + systemctl() + " for the units " + first + " and " + second + ".",
          ImmutableList.of(new Example("systole cluster " + verb, verb + "s both units")),
          new Options());
    }

    /** systemctl would wait in silence for a node that can't leave. */
    private static void leave(Context context) throws AdminException {
      NodeProcess node;
      try {
        node = new NodeProcess(context.configuration());
      } catch (AdminException e) {
        // The units are stopped also where the node's configuration is missing or wrong.
        return;
      }
      if (node.isRunning()) {
        node.stop(context.caller().notices());
      }
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      if (verb.equals("stop")) {
        leave(context);
      }
      List<String> command = new ArrayList<>(List.of(systemctl().split(" ", -1)));
      command.addAll(List.of(first + ".service", second + ".service"));
      try {
        int status = new ProcessBuilder(command).inheritIO().start().waitFor();
        return status == 0 ? ExitCode.OK : ExitCode.ERROR;
      } catch (IOException e) {
        throw new AdminException(
            Kind.UNAVAILABLE,
            "systemd can't be asked: " + e.getMessage(),
            "Without it: corosync, then 'systole node start'.");
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return ExitCode.ERROR;
      }
    }
  }

  private static String needed(CommandLine line, String name) throws AdminException {
    String value = line.getOptionValue(name);
    if (value == null) {
      throw AdminException.usage("--" + name + " is missing", "See 'systole help cluster setup'.");
    }
    return value;
  }
}
