package io.systole.tools.coordination;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.client.Coordinator;
import io.systole.client.Readiness;
import io.systole.ipc.IpcException;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.LongOptions;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Options;

/** {@code systole ready}. */
final class ReadyCommand implements StoreTool {
  @Override
  public Usage usage() {
    return new Usage(
        "ready",
        "[-- COMMAND...]",
        "Report that a service is ready, or wait for that",
        "With a command, an earlier report is withdrawn, the command starts the"
            + " service, and the new report is awaited. An agent's start needs no"
            + " more.",
        ImmutableList.of(
            new Example(
                "systole ready --name db -- systemctl start db", "returns when db is ready"),
            new Example("systole ready --name db", "is what db calls then")),
        new Options()
            .addOption(
                LongOptions.value(
                    "name", "NAME", "The service (the resource of the calling agent)."))
            .addOption(LongOptions.flag("wait", "Only wait for the report."))
            .addOption(LongOptions.value("timeout", "SECONDS", "How long to wait (for ever).")));
  }

  @Override
  public ExitCode run(Context context, CommandLine line, Coordinator store)
      throws AdminException, IpcException, TimeoutException, IOException {
    String name = line.getOptionValue("name", context.environment("OCF_RESOURCE_INSTANCE"));
    if (name.isEmpty()) {
      throw AdminException.usage("the service has no name", "Give --name.");
    }
    Readiness readiness = new Readiness(store, context.configuration().node().value(), name);
    Duration timeout = context.seconds(line, "timeout", FOR_EVER);
    boolean starts = !line.getArgList().isEmpty();
    if (starts) {
      readiness.reset(timeout);
      if (!StoreTool.succeeds(line.getArgList())) {
        return ExitCode.ERROR;
      }
    }
    if (starts || line.hasOption("wait")) {
      readiness.await(timeout);
    } else {
      readiness.report(timeout);
    }
    return ExitCode.OK;
  }
}
