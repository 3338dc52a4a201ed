package io.systole.daemons.supervisor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.Command;
import io.systole.agents.CommandResult;
import io.systole.agents.CommandRunner;
import io.systole.agents.ProcessKiller;
import io.systole.node.BuildIds;
import io.systole.node.config.NodeConfiguration;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.logging.Logger;

/**
 * Makes the node's systemd unit require Corosync's unit, if the node runs on Corosync. The node
 * then leaves the cluster cleanly before Corosync stops or restarts. The packaged unit file cannot
 * contain this dependency, because nodes with the embedded engine use the same file. Those nodes
 * could not remove the dependency, not even with a systemd drop-in file.
 */
public final class CorosyncRequirement {

  /** The timeout of {@code require-corosync}. It exceeds systemd's 90 s for starting Corosync. */
  private static final Duration LIMIT = Duration.ofSeconds(100);

  private CorosyncRequirement() {}

  /** Adds or removes the dependency on Corosync, if run by systemd. A failure is only logged. */
  public static void apply(NodeConfiguration configuration, Logger log) {
    Optional<Path> image = BuildIds.image();
    if (image.isEmpty() || !SystemdNotifier.isNamedIn(System.getenv())) {
      return;
    }
    boolean needed = configuration.engine().type() == NodeConfiguration.EngineType.COROSYNC;
    Path script = image.get().resolve("libexec/require-corosync");
    CommandResult result =
        new CommandRunner(new ProcessKiller())
            .run(
                new Command(
                    ImmutableList.of(script.toString(), needed ? "yes" : "no"),
                    ImmutableSortedMap.of(),
                    "",
                    Command.Limits.of(LIMIT)));
    if (result.ending() != CommandResult.Ending.EXITED || result.exitCode() != 0) {
      log.warning(
          script
              + " has failed, so stop this node before you stop or restart Corosync: "
              + result.errors().text().strip());
    }
  }
}
