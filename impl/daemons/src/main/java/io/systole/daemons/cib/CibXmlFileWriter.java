package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.disk.CibCheckpointFiles;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Copies the stored CIB to {@code cib.xml}, on a separate thread. If somebody edits that file while
 * the node runs, this class overwrites the edit. The next start would otherwise adopt it.
 */
final class CibXmlFileWriter implements AutoCloseable {

  private static final Duration LOOK_AGAIN = Duration.ofMinutes(1);
  private static final Duration LAST_WRITE = Duration.ofSeconds(2);

  private final RoleContext context;
  private final CibCheckpointFiles checkpoints;
  private final Platform.Worker thread;
  private final EventLoop.Timer timer;
  private final AtomicBoolean planned = new AtomicBoolean();
  private volatile Cib newest;
  private boolean closed;

  /** Whether the last write failed, to log a lasting failure once. Only the worker uses it. */
  private boolean failing;

  CibXmlFileWriter(RoleContext context, CibCheckpointFiles checkpoints, Cib stored) {
    this.context = context;
    this.checkpoints = checkpoints;
    this.newest = stored;
    this.thread = context.platform().worker("cib-copy");
    this.timer = context.loop().every(LOOK_AGAIN, "look at cib.xml", this::plan);
    plan();
  }

  /** Schedules a copy of the CIB. If several CIBs arrive during a write, the last is copied. */
  void stored(Cib cib) {
    newest = cib;
    plan();
  }

  /** Writes cib.xml a last time, because a tool such as pcs can edit it right after the stop. */
  @Override
  public void close() {
    timer.cancel();
    closed = true;
    CompletableFuture<Void> last = CompletableFuture.runAsync(this::write, thread);
    thread.close();
    try {
      last.get(LAST_WRITE.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException | TimeoutException e) {
      context.log().warning(checkpoints.file() + " may be an old copy: " + e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void plan() {
    if (!closed && !planned.getAndSet(true)) {
      thread.execute(() -> {
        planned.set(false);
        write();
      });
    }
  }

  private void write() {
    try {
      CibCheckpointFiles.Finding found = checkpoints.write(newest);
      if (found == CibCheckpointFiles.Finding.REPLACED
          || found == CibCheckpointFiles.Finding.DELETED) {
        context
            .log()
            .warning(
                checkpoints.file()
                    + " was changed while the node runs, and is written again;"
                    + " use cibadmin, or stop the node first");
      }
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        context.log().warning("no copy of the CIB for front ends was written: " + e);
      }
      failing = true;
    }
  }
}
