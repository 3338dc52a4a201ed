package io.systole.daemons.runtime;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.kernel.Trace;
import io.systole.kernel.trace.TraceHeader;
import io.systole.kernel.trace.TraceWriter;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FilePermissionRepair;
import io.systole.node.secrets.SecretRedactor;
import io.systole.posix.PrivateFiles;
import io.systole.posix.Threads;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.FutureTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;

/**
 * The file to which a role's machine writes its steps, if tracing is enabled on this node. If the
 * disk fails or hangs, the trace ends and the daemon keeps running.
 */
final class MachineTraceFile {

  /** How long the event loop waits for a write. After one timeout the trace ends. */
  private static final Duration LONGEST_WRITE = Duration.ofSeconds(3);

  private final RoleContext context;
  private final Path file;
  private final Executor thread = Threads.occasional("trace", 1);

  /** The trace file's writer. Only {@link #thread} uses it. */
  private Writer out = Writer.nullWriter();

  private volatile boolean ended;

  private interface Work {
    void run() throws IOException;
  }

  private MachineTraceFile(RoleContext context, Path file) {
    this.context = context;
    this.file = file;
  }

  /** Opens this process's trace file for the machine named {@code spec}, if tracing is on. */
  static Trace open(RoleContext context, String spec) {
    String name =
        spec
            + "-"
            + context.node()
            + "-"
            + context.incarnation()
            + FilePermissionRepair.TRACE_SUFFIX;
    return context
        .configuration()
        .trace()
        .map(folder -> open(context, spec, folder.resolve(name)))
        .orElse(Trace.NONE);
  }

  static Trace open(RoleContext context, String spec, Path file) {
    TraceHeader header =
        TraceHeader.ofProcess(
            spec,
            context.build(),
            context.node(),
            context.configuration().engine().members().stream()
                .map(NodeConfiguration.Member::node)
                .toList());
    MachineTraceFile trace = new MachineTraceFile(context, file);
    trace.await(trace::create);
    TraceWriter writer =
        new TraceWriter(header, line -> trace.await(() -> trace.write(line)), SecretRedactor::in);
    return step -> {
      if (!trace.ended) {
        writer.stepped(step);
      }
    };
  }

  private void create() throws IOException {
    PrivateFiles.folder(Objects.requireNonNull(file.getParent()));
    out = new OutputStreamWriter(PrivateFiles.stream(file), StandardCharsets.UTF_8);
  }

  private void write(String line) throws IOException {
    out.write(line + "\n");
    out.flush();
  }

  /** Waits for each write to the file, so that a crash in the next step loses no traced step. */
  private void await(Work work) {
    if (ended) {
      return;
    }
    FutureTask<Boolean> task =
        new FutureTask<>(() -> {
          work.run();
          return true;
        });
    try {
      thread.execute(task);
      var _ = Uninterruptibles.getUninterruptibly(task, LONGEST_WRITE);
    } catch (ExecutionException e) {
      end(String.valueOf(e.getCause()));
    } catch (RejectedExecutionException e) {
      end(String.valueOf(e.getMessage()));
    } catch (TimeoutException e) {
      end("a write takes more than " + LONGEST_WRITE.toSeconds() + " s");
    }
  }

  private void end(String cause) {
    ended = true;
    context
        .log()
        .warning(
            "the trace "
                + file
                + " has ended: "
                + cause
                + "; check its disk and trace in systole.xml."
                + " A new trace begins when this daemon restarts");
  }
}
