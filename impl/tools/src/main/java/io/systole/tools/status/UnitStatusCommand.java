package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.status.UnitStates;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.ReadingCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole cluster status}: the systemd units of this node. */
public final class UnitStatusCommand implements ReadingCommand<UnitStates> {

  @Override
  public Usage usage() {
    return new Usage(
        "cluster status",
        "",
        "Show the units of this node",
        "Runs systemctl status for the units corosync and systole."
            + " The exit status is 1 unless both are active.",
        ImmutableList.of(new Example("systole cluster status", "shows both units")),
        new Options());
  }

  @Override
  public Class<UnitStates> result() {
    return UnitStates.class;
  }

  @Override
  public UnitStates ask(Context context, CommandLine line) throws AdminException {
    context.noArguments(line);
    return UnitStates.ask();
  }

  @Override
  public void print(Context context, CommandLine line, UnitStates result) throws AdminException {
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
  public ExitCode exitCode(UnitStates result) {
    return result.allActive() ? ExitCode.OK : ExitCode.ERROR;
  }
}
