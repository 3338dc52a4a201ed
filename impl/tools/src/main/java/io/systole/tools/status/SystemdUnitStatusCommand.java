package io.systole.tools.status;

import io.systole.admin.AdminException;
import io.systole.admin.status.LocalNode;
import io.systole.admin.status.UnitStates;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ReadingCommand;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;

/** {@code systole cluster status}: the systemd units of this node. */
public final class SystemdUnitStatusCommand implements ReadingCommand<LocalNode> {

  @Override
  public Usage usage() {
    return new Usage("cluster status", "", "Show the units of this node")
        .description(
            "Runs systemctl status for the units corosync and systole."
                + " The exit status is 1 unless both are active."
                + " JSON also has the cluster and the nodes for which this machine is set up.")
        .example("", "shows both units");
  }

  @Override
  public Class<LocalNode> result() {
    return LocalNode.class;
  }

  @Override
  public LocalNode ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return LocalNode.of(UnitStates.ask(), context);
  }

  @Override
  public void print(Context context, CommandLine line, LocalNode result) throws AdminException {
    List<String> command = new ArrayList<>(List.of("systemctl", "status", "--no-pager"));
    command.addAll(UnitStates.NAMES);
    try {
      new ProcessBuilder(command).inheritIO().start().waitFor();
    } catch (IOException e) {
      throw UnitStates.unavailable(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public ExitCode exitCode(LocalNode result) {
    return new UnitStates(result.units()).allActive() ? ExitCode.OK : ExitCode.ERROR;
  }
}
