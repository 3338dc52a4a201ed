package io.systole.tools.coordination;

import com.google.common.base.Stopwatch;
import io.systole.admin.AdminException;
import io.systole.client.Coordinator;
import io.systole.client.Readiness;
import io.systole.daemons.runtime.BootId;
import io.systole.ipc.IpcException;
import io.systole.node.AgentEnvironment;
import io.systole.node.config.NodeConfiguration;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.apache.commons.cli.CommandLine;

/** {@code systole ready}: reports that an application has started, or waits for that report. */
final class ServiceReadyCommand implements StoreClientCommand {
  /** How long a start command that has timed out gets between SIGTERM and SIGKILL. */
  private static final Duration GRACE = Duration.ofSeconds(2);

  @Override
  public Usage usage() {
    return new Usage("ready", "[-- COMMAND...]", "Report that a service is ready, or wait for that")
        .description(
            "With a command, an earlier report is withdrawn, the command starts the"
                + " service, and the new report is awaited. An agent's start needs no"
                + " more. A report from before the node's reboot does not count.")
        .example("--name db -- systemctl start db", "returns when db is ready")
        .example("--name db", "is what db calls then")
        .value("name", "NAME", "The service (the resource of the calling agent).")
        .flag("wait", "Only wait for the report.")
        .value("timeout", "SECONDS", "How long to wait, for the command too (for ever).");
  }

  @Override
  public ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException, TimeoutException, IOException {
    String name = line.getOptionValue("name", context.environment("OCF_RESOURCE_INSTANCE"));
    if (name.isEmpty()) {
      throw AdminException.usage("the service has no name", "Give --name.");
    }
    NodeConfiguration node = context.configuration();
    Readiness readiness =
        new Readiness(
            store, node.node().value(), name, BootId.visible(AgentEnvironment.memory(node)));
    Duration timeout = StoreClientCommand.timeout(context, line);
    Stopwatch watch = Stopwatch.createStarted();
    boolean starts = !line.getArgList().isEmpty();
    if (starts) {
      readiness.reset(timeout);
      if (!start(line.getArgList(), timeout.minus(watch.elapsed()))) {
        return ExitCode.ERROR;
      }
    }
    if (starts || line.hasOption("wait")) {
      readiness.await(timeout.minus(watch.elapsed()));
    } else {
      readiness.report(timeout);
    }
    return ExitCode.OK;
  }

  /** Returns whether the command succeeds. A timeout kills the command and its children. */
  private static boolean start(List<String> command, Duration limit)
      throws IOException, AdminException {
    Process starter = new ProcessBuilder(command).inheritIO().start();
    if (endsWithin(starter, limit)) {
      return starter.exitValue() == 0;
    }
    List<ProcessHandle> all =
        Stream.concat(Stream.of(starter.toHandle()), starter.descendants()).toList();
    all.forEach(ProcessHandle::destroy);
    if (!endsWithin(starter, GRACE)) {
      all.forEach(ProcessHandle::destroyForcibly);
    }
    throw new AdminException(
        AdminException.Kind.ERROR,
        "the start command has not returned in time, so it was stopped",
        "Let it return when it has started the service, or give a longer --timeout.");
  }

  private static boolean endsWithin(Process process, Duration limit) {
    return process
        .onExit()
        .thenApply(_ -> true)
        .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
        .join();
  }
}
