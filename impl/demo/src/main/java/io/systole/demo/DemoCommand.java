package io.systole.demo;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InstallationPaths;
import io.systole.demo.local.DemoCib;
import io.systole.demo.local.DemoFilesAndPorts;
import io.systole.demo.local.LocalCluster;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Terminal;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.cli.CommandLine;

/** {@code systole demo}: three nodes on this machine, a power loss, and the recovery. */
public final class DemoCommand implements Command {

  private static final int SIZE = 3;

  /** How long the failover's result stays on the screen before the live view replaces it. */
  private static final Duration READING = Duration.ofSeconds(5);

  @Override
  public Usage usage() {
    return new Usage(
            "demo", "", "Start three nodes on this machine, break one, and watch the recovery")
        .description(
            "The nodes are processes of this machine with real agents and a fence device each."
                + " While a client asks the service, the node that runs it loses its power. Without"
                + " --once the cluster stays until Ctrl-C. Nothing is left behind.")
        .example("", "shows a failover and keeps the cluster until Ctrl-C")
        .example("--once", "shows a failover, checks it, and ends with status 0 or 1")
        .example(
            "--dir /tmp/d",
            "works there; try other commands with --config /tmp/d/node1/systole.xml")
        .flag("once", "End after one failover, with status 0 only if all went as it must.")
        .value("dir", "FOLDER", "The work folder; it must not exist, and is removed in the end.")
        .value(
            "keep-logs",
            "FOLDER",
            "Copy the logs of all nodes there before the work folder is removed.");
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    try {
      DemoFilesAndPorts layout = DemoFilesAndPorts.create(folder(line), SIZE);
      return run(context.terminal(), layout, line);
    } catch (IOException e) {
      throw new AdminException(
          Kind.ERROR, "the demonstration can't work: " + e, "Look at the folder and its disk.");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return ExitCode.ERROR;
    }
  }

  private static ExitCode run(Terminal terminal, DemoFilesAndPorts layout, CommandLine line)
      throws IOException, InterruptedException, AdminException {
    LocalCluster cluster = new LocalCluster(layout, keptLogs(line));
    Thread cleanUp = Thread.ofPlatform().unstarted(() -> close(cluster, terminal));
    Runtime.getRuntime().addShutdownHook(cleanUp);
    boolean good = false;
    try (DemoConsole console = new DemoConsole(terminal)) {
      boolean stays = !line.hasOption("once");
      good = new FailoverScenario(cluster, terminal).run(Optional.of(console).filter(_ -> stays));
      if (stays) {
        stay(cluster, terminal, console.hint());
      }
    } finally {
      close(cluster, terminal);
      Runtime.getRuntime().removeShutdownHook(cleanUp);
    }
    return good ? ExitCode.OK : ExitCode.ERROR;
  }

  private static void stay(LocalCluster cluster, Terminal terminal, String consoleHint)
      throws InterruptedException {
    DemoFilesAndPorts layout = cluster.layout();
    if (terminal.interactive()) {
      terminal.line("The live view follows in " + READING.toSeconds() + " s.");
      boolean _ = new CountDownLatch(1).await(READING.toSeconds(), TimeUnit.SECONDS);
    }
    ImmutableList<String> hints =
        ImmutableList.of(
            "The cluster stays until Ctrl-C. Try, in another terminal:",
            "  export SYSTOLE_CONFIG=" + layout.nodes().getFirst().configuration(),
            "  PATH=" + InstallationPaths.home().resolve("bin") + ":$PATH",
            "  systole resource move " + DemoCib.GROUP + " node1",
            "  systole node standby node2; systole node unstandby node2",
            "  systole fence node3",
            "  curl " + layout.serviceUrl(),
            "  " + consoleHint);
    new LiveView(cluster, terminal, hints).show();
  }

  private static void close(LocalCluster cluster, Terminal terminal) {
    try {
      cluster.close();
    } catch (IOException e) {
      terminal.err().println("systole: could not clean up: " + e);
    }
  }

  private static Path folder(CommandLine line) throws IOException, AdminException {
    String named = line.getOptionValue("dir");
    if (named == null) {
      return Files.createTempDirectory("systole-demo-");
    }
    Path folder = Path.of(named).toAbsolutePath();
    if (Files.exists(folder)) {
      throw AdminException.usage(
          "the folder " + folder + " is there already", "Name one that does not exist.");
    }
    return folder;
  }

  private static Optional<Path> keptLogs(CommandLine line) {
    return Optional.ofNullable(line.getOptionValue("keep-logs")).map(Path::of);
  }
}
