package io.systole.tools.trace;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.kernel.trace.TraceReader;
import io.systole.kernel.trace.TraceReport;
import io.systole.posix.PrivateFiles;
import io.systole.tools.command.Command;
import io.systole.tools.command.CommandOptions;
import io.systole.tools.command.Context;
import io.systole.tools.command.ExitCode;
import io.systole.tools.command.Usage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** {@code systole trace record}: merges the traces of a running cluster into one file. */
public final class RecordCommand implements Command {

  private static final Option OUTPUT =
      CommandOptions.value('o', "output", "FILE", "The trace to write.");

  private static final Option FOR =
      CommandOptions.value("for", "SECONDS", "Let the cluster go on for so long first.");

  @Override
  public Usage usage() {
    return new Usage("trace record", "[FOLDER...]", "Record what a running cluster does")
        .description(
            "Every process of a node with trace=\"FOLDER\" on <systole> tells all its steps from"
                + " its start there. This makes one trace of them, up to now, in an order that"
                + " agrees with the messages. Name the folders of several nodes to have the"
                + " messages between them in it; without any, it is this node's alone.")
        .example("-o node.ndjson", "records this node")
        .example(
            "--for 10 -o run.ndjson /var/tmp/n1 /var/tmp/n2",
            "waits ten seconds and records two nodes")
        .option(OUTPUT)
        .option(FOR);
  }

  @Override
  public ExitCode run(Context context, CommandLine line) throws AdminException {
    String output = line.getOptionValue("output");
    if (output == null) {
      throw AdminException.usage("--output is missing", "Name the file to write.");
    }
    List<String> folders =
        line.getArgList().isEmpty() ? ImmutableList.of(ownFolder(context)) : line.getArgList();
    pause(context.seconds(line, "for", Duration.ZERO));
    ImmutableList<String> lines = TraceFiles.of(folders).soFar();
    TraceReport report = TraceReader.read(lines);
    try {
      PrivateFiles.write(Path.of(output), String.join("\n", lines) + "\n");
    } catch (IOException e) {
      throw new AdminException(
          Kind.CANNOT_CREATE, output + " can't be written: " + e, "Name another file.");
    }
    context.terminal().line(output + ": " + report.steps() + " steps");
    if (!report.problems().isEmpty()) {
      throw new AdminException(
          Kind.DATA,
          "the trace is not a good one: " + report.problems().getFirst(),
          "Run systole trace validate " + output + " to see all that is wrong.");
    }
    return ExitCode.OK;
  }

  /** Reads the traces of all processes below a folder as one trace. */
  public static TraceReport soFar(Path folder) throws AdminException {
    return TraceReader.read(TraceFiles.of(ImmutableList.of(folder.toString())).soFar());
  }

  private static String ownFolder(Context context) throws AdminException {
    Optional<Path> folder = context.configuration().trace();
    if (folder.isEmpty()) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "this node does not trace",
          "Set trace=\"FOLDER\" on <systole> in its configuration and start the node again, or name"
              + " folders with traces.");
    }
    return folder.get().toString();
  }

  private static void pause(Duration span) throws AdminException {
    try {
      boolean _ = new CountDownLatch(1).await(span.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AdminException(Kind.ERROR, "interrupted", "");
    }
  }
}
