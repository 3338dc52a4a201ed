package io.systole.tools.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.client.Coordinator;
import io.systole.ipc.IpcException;
import io.systole.tools.command.Command;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.ToolException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import org.apache.commons.cli.CommandLine;

/** A command that uses the node's store. */
public interface StoreClientCommand extends Command {
  Duration FOR_EVER = Duration.ofDays(36_500);

  static ImmutableList<Command> all() {
    return ImmutableList.of(
        new LockCommand(false),
        new LockCommand(true),
        new CommitCommand(),
        new WatchCommand(),
        new ServiceReadyCommand());
  }

  ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException, TimeoutException, IOException;

  @Override
  default ExitCode run(Context context, CommandLine line) throws AdminException {
    if (context.configuration().coordination().isEmpty()) {
      throw new ToolException(
          ExitCode.NOT_CONFIGURED,
          "this node has no store for applications",
          "Add <coordination/> to systole.xml on all nodes, and restart them.");
    }
    try (Coordinator store = new Coordinator(context.configuration().socket("coordination"))) {
      return run(context, line, store);
    } catch (IpcException e) {
      throw new AdminException(Kind.UNAVAILABLE, e.error().reason(), e.error().remedy());
    } catch (TimeoutException e) {
      throw new AdminException(
          Kind.TIMEOUT, "the time to wait is over", "Give a longer --timeout.");
    } catch (IOException e) {
      throw new AdminException(
          Kind.ERROR, "the command can't be run: " + e.getMessage(), "Correct its name.");
    }
  }

  /** The value of {@code --timeout}. The value 0 means: try once, and do not wait. */
  static Duration timeout(Context context, CommandLine line) throws AdminException {
    return line.getOptionValue("timeout", "").equals("0")
        ? Duration.ZERO
        : context.seconds(line, "timeout", FOR_EVER);
  }

  static boolean succeeds(List<String> command) throws IOException {
    return new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue() == 0;
  }
}
