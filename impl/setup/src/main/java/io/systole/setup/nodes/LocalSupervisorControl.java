package io.systole.setup.nodes;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.InstallationPaths;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.shell.NodeShell;
import io.systole.node.config.DefaultConfiguration;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Starts and stops the supervisor of a node on this machine, for the command line. */
public final class LocalSupervisorControl {

  private static final Duration START = Duration.ofSeconds(30);
  private static final Duration LOOK_AGAIN = Duration.ofMillis(100);

  private final NodeConfiguration configuration;

  public LocalSupervisorControl(NodeConfiguration configuration) {
    this.configuration = configuration;
  }

  public String name() {
    return configuration.node().value();
  }

  public boolean isRunning() {
    try (ClusterClient client = client()) {
      long _ = client.supervisorPid();
      return true;
    } catch (AdminException e) {
      return false;
    }
  }

  /** Starts the supervisor, detached from the terminal, and waits until it answers. */
  public void start() throws AdminException {
    if (hasUnit("cat")) {
      String _ =
          NodeShell.local(NodeShell.LONG)
              .must(
                  "systemctl start systole ||"
                      + " { journalctl -u systole -u pacemaker -n 10 --no-pager; exit 1; }");
      return;
    }
    Path console = configuration.log().resolve("console.log");
    try {
      PrivateFiles.log(console);
      Process process =
          new ProcessBuilder(
                  "setsid",
                  InstallationPaths.systoled().toString(),
                  "node",
                  "--config",
                  configuration.file().toString())
              .redirectInput(new File("/dev/null"))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(console.toFile()))
              .start();
      awaitAnswer(process, console);
    } catch (IOException e) {
      throw new AdminException(
          Kind.ERROR,
          "cannot start " + InstallationPaths.systoled() + ": " + e.getMessage(),
          "Look at the image and at the folder " + configuration.log() + ".");
    }
  }

  /** Shuts the node down cleanly, and waits until its supervisor has ended. */
  public void stop(Consumer<String> progress) throws AdminException {
    boolean unit = hasUnit("is-active");
    long supervisor;
    try (ClusterClient client = client()) {
      supervisor = client.supervisorPid();
      if (unit) {
        String _ = NodeShell.local(NodeShell.BRIEF).must("systemctl stop --no-block systole");
      } else {
        client.stopNode();
      }
    }
    new WaitForNodeToLeave(configuration, progress).await(supervisor);
    if (unit) {
      // The supervisor has ended. Wait until systemd also counts the unit as stopped.
      String _ = NodeShell.local(NodeShell.LONG).must("systemctl stop systole");
    }
  }

  /** Whether systemd manages this node, and {@code systemctl QUESTION systole} succeeds. */
  private boolean hasUnit(String question) throws AdminException {
    return configuration.file().equals(DefaultConfiguration.FILE)
        && Files.isDirectory(Path.of("/run/systemd/system"))
        && NodeShell.local(NodeShell.BRIEF).ask("systemctl " + question + " systole").isPresent();
  }

  private void awaitAnswer(Process process, Path console) throws AdminException {
    long deadline = System.nanoTime() + START.toNanos();
    try {
      while (!isRunning()) {
        // Pause before the next try. If the supervisor ends meanwhile, its start has failed.
        if (process.waitFor(LOOK_AGAIN.toMillis(), TimeUnit.MILLISECONDS)) {
          throw new AdminException(
              Kind.ERROR,
              name() + " ended at once with status " + process.exitValue(),
              "See " + console + ".");
        }
        if (System.nanoTime() > deadline) {
          throw new AdminException(
              Kind.TIMEOUT,
              name() + " does not answer after " + START.toSeconds() + " s",
              "See " + console + ".");
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "waiting for " + name() + " was interrupted", "");
    }
  }

  private ClusterClient client() {
    return new ClusterClient(configuration.run());
  }
}
