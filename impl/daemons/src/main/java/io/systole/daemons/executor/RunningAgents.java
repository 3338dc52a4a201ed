package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.Command;
import io.systole.agents.Command.Care;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.Task;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.SecretSource;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.OperationOrder;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** Starts and tracks the agents of operations. Only the executor's event loop may use this. */
final class RunningAgents {

  private final Site site;
  private final Platform platform;

  private final SecretSource secrets;
  private final Logger log;

  private final Listener listener;
  private final AgentTraces traces;
  private final Map<Long, AgentRun> running = new LinkedHashMap<>();

  /** Receives the results, on any thread. */
  @FunctionalInterface
  interface Listener {
    void ended(
        long callId,
        AgentResult result,
        long startedMillis,
        Optional<ImmutableSortedSet<String>> restartParameters);

    default void ended(long callId, AgentResult result, long startedMillis) {
      ended(callId, result, startedMillis, Optional.empty());
    }
  }

  /**
   * The place where agents run: this machine or a remote node.
   *
   * @param start starts an agent; may be called on any thread
   * @param machine present if the agents' processes are on this machine
   */
  record Site(
      BiFunction<OperationOrder, AgentCall, AgentRun> start,
      AgentMetadataCache descriptions,
      Optional<Machine> machine,
      Supplier<ResourceWatcher> watcher,
      SecretSource secrets) {

    Optional<RunningAgentMarkers> open() {
      return machine.map(Machine::calls);
    }
  }

  record Machine(AgentPrograms agents, RunningAgentMarkers calls) {}

  RunningAgents(Site site, RoleContext context, AgentTraces traces, Listener listener) {
    this.traces = traces;
    this.site = site;
    this.platform = context.platform();
    this.secrets = site.secrets();
    this.log = context.log();
    this.listener = listener;
  }

  /** The prefix, unique to this node, of the marks that identify its agents' processes. */
  static String markPrefix(NodeConfiguration configuration) {
    return configuration.state().resolve(ExecutorRole.NAME) + "#";
  }

  void run(Call call, boolean startedFenceDevice, boolean journaled) {
    long started = platform.nowMillis();
    if (call.order().agent().isFenceDevice() && call.operation().isProbe() && !startedFenceDevice) {
      // A fence device has no process to probe. It counts as running only where it was started.
      listener.ended(
          call.id(),
          AgentResult.notRun(OperationStatus.DONE, OcfExitCode.NOT_RUNNING, ""),
          started);
      return;
    }
    AgentCall agentCall;
    try {
      agentCall = agentCall(call);
    } catch (Secrets.SecretException e) {
      listener.ended(call.id(), withoutSecrets(e), started);
      return;
    }
    if (!journaled && call.order().activates()) {
      listener.ended(call.id(), untracked("its journal can't be written"), started);
      return;
    }
    try {
      if (site.open().isPresent()) {
        site.open().get().open(call.id());
      }
    } catch (IOException e) {
      // Recording the call on disk has failed, so a restarted executor could not kill this agent.
      // Refuse only a start or promote: monitors and stops are harmless, and a failed stop means
      // fencing.
      if (call.order().activates()) {
        listener.ended(call.id(), untracked(e.toString()), started);
        return;
      }
    }
    CompletableFuture<Optional<AgentMetadata>> described = site.descriptions().of(call.order());
    CompletableFuture<AgentResult> result;
    if (call.operation().task() == Task.RELOAD_AGENT) {
      result =
          described.thenCompose(
              known -> site.start().apply(call.order(), reload(agentCall, known)).result());
    } else {
      AgentRun run = site.start().apply(call.order(), agentCall);
      running.put(call.id(), run);
      result = run.result();
    }
    var _ =
        result
            .thenApply(ended -> traces.taken(ended, call.order(), agentCall))
            .thenApply(ended -> hidingSecrets(ended, call, agentCall))
            .thenApply(ended -> unswept(ended, agentCall))
            .thenAcceptBoth(
                described,
                (ended, known) ->
                    listener.ended(
                        call.id(),
                        ended,
                        started,
                        known.flatMap(AgentMetadata::restartParameters)));
  }

  void cancelled(Call call) {
    listener.ended(
        call.id(),
        AgentResult.notRun(OperationStatus.CANCELLED, OcfExitCode.ERROR, ""),
        platform.nowMillis());
  }

  /** Looks up the name of the reload action in the agent's metadata, since older agents differ. */
  private static AgentCall reload(AgentCall call, Optional<AgentMetadata> known) {
    String action = known.flatMap(AgentMetadata::reloadAction).orElse(call.action());
    return new AgentCall(
        call.agent(), call.resource(), action, call.parameters(), call.limits(), call.mark());
  }

  /** Hides secrets in a result. Most runs print nothing, and then the search is skipped. */
  private static AgentResult hidingSecrets(AgentResult result, Call call, AgentCall given) {
    return result.reason().isEmpty() && result.errors().text().isEmpty()
        ? result
        : AgentOutputRedactor.of(call.order().parameters(), given.parameters()).hiddenIn(result);
  }

  /**
   * Turns the timeout of a stop on a remote node into a hard error, so that the stop is not
   * retried. The host cannot kill the hanging agent there, and a retry is safe only after such a
   * kill.
   */
  private AgentResult unswept(AgentResult result, AgentCall call) {
    return site.machine().isEmpty()
            && call.limits().care().contains(Care.SWEEP)
            && result.status() == OperationStatus.TIMEOUT
        ? result.withStatus(OperationStatus.ERROR_HARD)
        : result;
  }

  private Command.Limits limits(Call call) {
    OperationOrder order = call.order();
    Command.Limits limits =
        Command.Limits.of(Duration.ofMillis(order.timeoutMillis())).with(Care.EXPLAIN);
    if (order.operation().isStop() && call.failures() < order.policy().tolerated()) {
      limits = limits.with(Care.SWEEP);
    }
    return traces.wants(order) ? limits.with(Care.TRACE) : limits;
  }

  private static AgentResult untracked(String why) {
    return AgentResult.notRun(
        OperationStatus.ERROR,
        OcfExitCode.ERROR,
        "the executor could not keep track of it: "
            + why
            + "; make room in the run folder, then clean up");
  }

  /** Reports a missing secret as an error on this node only: another node may have it. */
  private static AgentResult withoutSecrets(Secrets.SecretException why) {
    return AgentResult.notRun(
        OperationStatus.NO_SECRETS,
        OcfExitCode.INVALID_PARAMETER,
        why.getMessage() + "; set it here, or copy it by cibsecret sync");
  }

  void kill(long callId) {
    AgentRun run = running.get(callId);
    if (run != null) {
      run.cancel();
    }
  }

  void forget(long callId) throws IOException {
    running.remove(callId);
    if (site.open().isPresent()) {
      site.open().get().close(callId);
    }
  }

  void killAll() {
    running.values().forEach(AgentRun::cancel);
  }

  /** Builds the call. Secrets are inserted only here, so that no history or digest has them. */
  private AgentCall agentCall(Call call) throws Secrets.SecretException {
    OperationOrder order = call.order();
    return new AgentCall(
        order.agent(),
        order.resource(),
        order.operation().name(),
        SortedCollections.without(
            order.operation().isStop()
                ? forStop(secrets, order, log)
                : secrets.reveal(order.resource(), order.parameters()),
            OperationOrder.ADMITTED),
        limits(call),
        site.open().map(open -> open.mark(call.id())).orElse(""));
  }

  /**
   * Returns the parameters of a stop. As in Pacemaker, the stop runs even if a secret is missing:
   * most agents need no secret to stop, and a refused stop gets the node fenced.
   */
  static ImmutableSortedMap<String, String> forStop(
      SecretSource secrets, OperationOrder order, Logger log) {
    TreeMap<String, String> parameters = new TreeMap<>(order.parameters());
    for (Map.Entry<String, String> parameter : parameters.entrySet()) {
      try {
        if (parameter.getValue().equals(Secrets.ELSEWHERE)) {
          parameter.setValue(secrets.checked(order.resource(), parameter.getKey()));
        }
      } catch (Secrets.SecretException e) {
        log.warning(e.getMessage() + "; the stop runs without it");
      }
    }
    return ImmutableSortedMap.copyOfSorted(parameters);
  }
}
