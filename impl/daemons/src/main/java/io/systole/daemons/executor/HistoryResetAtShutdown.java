package io.systole.daemons.executor;

import io.systole.daemons.runtime.BootId;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.Epoch;
import io.systole.node.AgentEnvironment;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.Disk;
import io.systole.node.disk.LocalDisk;
import io.systole.protocol.executor.ExecutorState;
import java.io.IOException;
import java.nio.file.Files;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Makes the executor forget its resources when the node stops cleanly (ADR 37). */
public final class HistoryResetAtShutdown {

  private HistoryResetAtShutdown() {}

  /**
   * Erases the results of operations from the executor's journal, so that the DC probes all
   * resources again. The journal still records which resources this node may hold. Call this method
   * after the executor has ended.
   */
  public static void forgetResources(NodeConfiguration configuration, Logger log) {
    if (hasFolder(configuration, log)) {
      String runId = BootId.of(AgentEnvironment.memory(configuration), log);
      forgetResources(new LocalDisk(), configuration, runId, log);
    }
  }

  /** Erases the journal's results of operations, using the given disk and id of this boot. */
  public static void forgetResources(
      Disk disk, NodeConfiguration configuration, String runId, Logger log) {
    try (ExecutorJournalFile store = ExecutorJournalFile.ofNode(disk, configuration, runId, log)) {
      ExecutorState initial = ExecutorState.initial(new Epoch(0, configuration.node()), 1);
      store.forgetAllButClaims(store.recall(initial), _ -> true);
    } catch (RoleException e) {
      log.log(Level.WARNING, "the history of the resources stays until the next start", e);
    }
  }

  /** Looks for the executor's files in the run folder, and where older versions kept them. */
  private static boolean hasFolder(NodeConfiguration configuration, Logger log) {
    try {
      return Files.exists(configuration.run().resolve(ExecutorRole.NAME))
          || new LocalDisk()
              .inTime(() -> Files.exists(configuration.state().resolve(ExecutorRole.NAME)));
    } catch (IOException e) {
      log.warning("can't read " + configuration.state() + ": " + e);
      return true;
    }
  }
}
