package io.systole.daemons.executor;

import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Logger;

/**
 * Caches the meta-data of OCF agents, which list the parameters that a reload can change. Only the
 * event loop may use this.
 */
final class AgentMetadataCache {

  /** How long meta-data are cached. An agent may be replaced at any time. */
  private static final Duration FRESH = Duration.ofMinutes(10);

  /** As in Pacemaker, a resource's start rereads cached meta-data that are older than this. */
  private static final Duration FRESH_FOR_A_START = Duration.ofSeconds(2);

  private final AgentPrograms agents;
  private final Platform platform;
  private final Logger log;
  private final Map<AgentName, Asked> known = new HashMap<>();

  private record Asked(long atMillis, CompletableFuture<Optional<AgentMetadata>> answer) {}

  AgentMetadataCache(AgentPrograms agents, RoleContext context) {
    this.agents = agents;
    this.platform = context.platform();
    this.log = context.log();
  }

  /** The agent's meta-data, if the order's result needs them. Never completes exceptionally. */
  CompletableFuture<Optional<AgentMetadata>> of(OperationOrder order) {
    OperationKey operation = order.operation();
    if (operation.task() == Task.STOP) {
      // Drop the cache entry: the resource may be restarting because its agent was updated.
      known.remove(order.agent());
    }
    boolean matters =
        order.activates()
            || operation.isProbe()
            || operation.isReload()
            || operation.name().startsWith("migrate_");
    if (!matters || !order.agent().standard().equals("ocf")) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    long now = platform.elapsed().toMillis();
    known.values().removeIf(asked -> now - asked.atMillis() > FRESH.toMillis());
    Asked last = known.get(order.agent());
    if (order.activates()
        && last != null
        && last.answer().isDone()
        && now - last.atMillis() > FRESH_FOR_A_START.toMillis()) {
      known.remove(order.agent());
    }
    return known
        .computeIfAbsent(
            order.agent(),
            agent ->
                new Asked(
                    now,
                    CompletableFuture.supplyAsync(
                        () -> read(agent), work -> platform.aside("metadata", work))))
        .answer();
  }

  private Optional<AgentMetadata> read(AgentName agent) {
    try {
      return Optional.of(agents.metadata(agent));
    } catch (AgentException e) {
      log.info(e.getMessage() + "; each change of a parameter restarts its resources");
      return Optional.empty();
    }
  }
}
