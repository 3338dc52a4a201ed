package io.systole.tools.cluster;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.setup.nodes.LocalSupervisorControl;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import io.systole.tools.preflight.CheckCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster ...}: the commands that manage a cluster on Corosync. */
public final class ClusterCommands {

  private ClusterCommands() {}

  public static ImmutableList<Command> all() {
    return ImmutableList.of(
        new SetupCommand(),
        new NodeAddCommand(),
        new NodeRemoveCommand(),
        new BackupCommand(),
        new RestoreCommand(),
        new CheckCommand(),
        new UpdateCommand(),
        new UnblockCommand(),
        new Units(
            "start", "Start Corosync and Systole, now and at each boot", "corosync", "systole"),
        new Units("stop", "Stop Systole and Corosync on this node", "systole", "corosync"));
  }

  private record Units(String verb, String summary, String first, String second)
      implements Command {
    private String systemctl() {
      return "systemctl " + (verb.equals("start") ? "enable --now" : verb);
    }

    @Override
    public Usage usage() {
      return new Usage("cluster " + verb, "", summary)
          .description("Runs " + systemctl() + " for the units " + first + " and " + second + ".")
          .example("", verb + "s both units")
          .option(SetupStepPrinter.dryRun());
    }

    private static Optional<LocalSupervisorControl> running(Context context) {
      try {
        return Optional.of(new LocalSupervisorControl(context.configuration()))
            .filter(LocalSupervisorControl::isRunning);
      } catch (AdminException e) {
        // Without a usable configuration, skip the clean shutdown, and just stop the units.
        return Optional.empty();
      }
    }

    @Override
    public ExitCode run(Context context, CommandLine line) throws AdminException {
      context.noArguments(line);
      Optional<LocalSupervisorControl> leaving =
          verb.equals("stop") ? running(context) : Optional.empty();
      List<String> command = new ArrayList<>(List.of(systemctl().split(" ", -1)));
      command.addAll(List.of(first + ".service", second + ".service"));
      if (SetupStepPrinter.isDryRun(line)) {
        context.terminal().line(String.join(" ", command));
        if (leaving.isPresent()) {
          SetupStepPrinter.printDrain(context, leaving.get().name());
        }
        SetupStepPrinter.conclude(context.terminal(), line, "");
        return ExitCode.OK;
      }
      if (leaving.isPresent()) {
        // Shut down before calling systemctl, which would hang silently if the shutdown is blocked.
        leaving.get().stop(context.caller().notices());
      }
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
}
