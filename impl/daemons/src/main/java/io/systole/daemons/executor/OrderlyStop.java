package io.systole.daemons.executor;

import io.systole.daemons.runtime.LocalDisk;
import io.systole.daemons.runtime.NodeAgents;
import io.systole.daemons.runtime.NodeConfiguration;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RunMark;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Ends the executor's knowledge when the node stops in order (ADR 37). */
public final class OrderlyStop {

  private OrderlyStop() {}

  /** Empties the journal, after the executor has ended. The cluster then probes all resources. */
  public static void forgetResources(NodeConfiguration configuration, Logger log) {
    Path folder = configuration.state().resolve(ExecutorRole.NAME);
    if (Files.notExists(folder)) {
      return;
    }
    try (ExecutorStore store =
        ExecutorStore.open(
            new LocalDisk(), folder, RunMark.of(NodeAgents.memory(configuration), log), log)) {
      store.forget();
    } catch (RoleException e) {
      log.log(Level.WARNING, "the history of the resources stays until the next start", e);
    }
  }
}
