package io.systole.daemons.supervisor;

import io.systole.agents.AgentLogFile;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.AgentEnvironment;
import io.systole.node.disk.LogFileRotator;
import io.systole.posix.Threads;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;

/** Rotates a node's log files with {@link LogFileRotator} while the supervisor runs. */
public final class LogRotation {

  private LogRotation() {}

  /** Rotates the logs once a minute if needed, on a separate thread since the disk may block. */
  public static void begin(RoleContext context) {
    Semaphore idle = new Semaphore(1);
    Executor thread = Threads.kept("logs");
    Runnable work =
        () -> {
          try {
            AgentLogFile.trim(AgentEnvironment.logs(context.configuration()));
            LogFileRotator.rotate(context.configuration().log());
          } catch (IOException e) {
            context.log().warning("the logs can't be rotated: " + e);
          } finally {
            idle.release();
          }
        };
    var _ =
        context
            .loop()
            .every(
                Duration.ofMinutes(1),
                "logs",
                () -> {
                  if (idle.tryAcquire()) {
                    thread.execute(work);
                  }
                });
  }
}
