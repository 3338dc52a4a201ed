package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSet;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRunner;
import io.systole.agents.Command;
import io.systole.agents.CommandRunner;
import io.systole.agents.ProcessKiller;
import io.systole.daemons.log.AgentLog;
import io.systole.daemons.runtime.BootId;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.Epoch;
import io.systole.node.AgentEnvironment;
import io.systole.node.BuildIds;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.LocalDisk;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationOrder;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Ends all resources of a node whose daemons have ended, because another node may have started the
 * resources already. First it kills all processes that agents have started. Then the agents stop
 * the rest, such as addresses and mounted file systems. All stops run in parallel, since speed
 * matters more here than the sequence of the stops.
 */
public final class EmergencyResourceStop {

  private final NodeConfiguration configuration;
  private final Secrets secrets;
  private final ProcessKiller groups = new ProcessKiller();
  private final Logger log;

  private EmergencyResourceStop(NodeConfiguration configuration, Logger log) {
    this.configuration = configuration;
    this.secrets = Secrets.remembered(configuration);
    this.log = log;
  }

  /** Returns when the resources have ended, or when their agents have timed out. */
  public static void run(NodeConfiguration configuration, Logger log) {
    EmergencyResourceStop halt = new EmergencyResourceStop(configuration, log);
    halt.killProcesses();
    halt.stopResources();
  }

  private void killProcesses() {
    String prefix = RunningAgents.markPrefix(configuration);
    try {
      ImmutableSet<String> marks =
          groups.marks(AgentCall.MARK).stream()
              .filter(mark -> mark.startsWith(prefix))
              .collect(ImmutableSet.toImmutableSet());
      int killed = groups.killMarked(AgentCall.MARK, marks);
      log.log(Level.INFO, "{0} processes of resources were killed", killed);
    } catch (IOException e) {
      log.log(Level.SEVERE, "resources may still run here; switch this machine off", e);
    }
  }

  private void stopResources() {
    try (ExecutorJournalFile store =
        ExecutorJournalFile.ofNode(
            new LocalDisk(),
            configuration,
            BootId.of(AgentEnvironment.memory(configuration), log),
            log)) {
      ExecutorState known =
          store.recall(ExecutorState.initial(new Epoch(0, configuration.node()), 1));
      AgentRunner agents =
          new AgentRunner(
              AgentEnvironment.settings(configuration, BuildIds.image()),
              new CommandRunner(groups));
      Map<String, CompletableFuture<AgentResult>> stops = new LinkedHashMap<>();
      for (ManagedResource resource : known.resources().values()) {
        resource
            .holdingOrder()
            .filter(_ -> resource.isHeld() && !resource.agent().isConnection())
            .ifPresent(order -> stops.put(resource.id(), stop(agents, order)));
      }
      stops.forEach((resource, stop) -> report(resource, stop.join()));
      // Empty the journal, so that all resources are probed again. Keep only the claims of
      // resources that did not stop, since this node may still hold them.
      store.forgetAllButClaims(
          known, id -> Optional.ofNullable(stops.get(id)).filter(s -> s.join().isOk()).isEmpty());
    } catch (RoleException e) {
      log.log(Level.SEVERE, "which resources run here is not known; switch this machine off", e);
    }
  }

  private CompletableFuture<AgentResult> stop(AgentRunner agents, OperationOrder order) {
    AgentCall call =
        new AgentCall(
            order.agent(),
            order.resource(),
            "stop",
            RunningAgents.forStop(secrets, order, log),
            Command.Limits.of(Duration.ofMillis(order.timeoutMillis())),
            RunningAgents.markPrefix(configuration) + "halt");
    return agents
        .start(call)
        .result()
        .thenApply(AgentOutputRedactor.of(order.parameters(), call.parameters())::hiddenIn);
  }

  private void report(String resource, AgentResult result) {
    new AgentLog(log).write(resource + "_stop_0", result.errors());
    if (result.isOk()) {
      log.log(Level.INFO, "{0} was stopped", resource);
    } else {
      log.log(
          Level.SEVERE,
          "{0} did not stop and may still run here; switch this machine off: {1}",
          new Object[] {resource, result.reason()});
    }
  }
}
