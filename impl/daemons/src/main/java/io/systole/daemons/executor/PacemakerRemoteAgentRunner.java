package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.Platform;
import io.systole.protocol.executor.Outcome;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Runs agents on a remote node whose daemon has no executor. Any thread may use this.
 *
 * <p>That daemon runs a resource's calls one after another, and may still have calls from an
 * earlier connection. The host can neither list nor cancel those. So the host first sends a
 * monitor, which changes nothing. When the monitor returns, all older calls have ended.
 */
final class PacemakerRemoteAgentRunner {

  /** How long a monitor may wait on the remote node for older calls of its resource to end. */
  private static final Duration LONGEST_QUEUE = Duration.ofHours(1);

  /**
   * The longest wait that still counts as "no queue". The host sends a monitor ahead of a call such
   * as a start. A longer wait of that monitor means that an older call, such as a stop, was still
   * running. The start may then be outdated, so the host cancels it and the DC plans again.
   */
  private static final Duration NO_QUEUE = Duration.ofSeconds(1);

  private static final AgentResult OUTDATED =
      AgentResult.notRun(
          OperationStatus.CANCELLED, OcfExitCode.ERROR, Outcome.OUTDATED.exitReason());

  private static final String MONITOR = "monitor";

  private static final AgentResult NO_RESULT =
      AgentResult.notRun(
          OperationStatus.TIMEOUT, OcfExitCode.ERROR, "the remote node has reported no result");

  private final RemoteConnection connection;
  private final Platform platform;

  /** The resources whose last call on this connection has returned. */
  private final Set<String> idle = ConcurrentHashMap.newKeySet();

  PacemakerRemoteAgentRunner(RemoteConnection connection, Platform platform) {
    this.platform = platform;
    this.connection = connection;
  }

  /** Starts a call, which cannot be killed. The caller runs one call per resource at a time. */
  AgentRun start(AgentCall call) {
    CompletableFuture<Optional<AgentResult>> result;
    if (idle.contains(call.resource())) {
      result = send(call, Duration.ZERO);
    } else if (call.action().equals(MONITOR)) {
      result = send(call, LONGEST_QUEUE);
    } else {
      result = afterProbe(call);
    }
    return new AgentRun(result.thenApply(end -> end.orElse(NO_RESULT)), () -> {});
  }

  private CompletableFuture<Optional<AgentResult>> afterProbe(AgentCall call) {
    AgentCall probe =
        new AgentCall(call.agent(), call.resource(), MONITOR, call.parameters(), call.limits(), "");
    Duration begun = platform.elapsed();
    return send(probe, LONGEST_QUEUE)
        .thenCompose(found -> {
          if (found.isEmpty() || found.get().status() == OperationStatus.NOT_CONNECTED) {
            return CompletableFuture.completedFuture(found);
          }
          Duration queued = platform.elapsed().minus(begun).minus(found.get().took());
          return queued.compareTo(NO_QUEUE) > 0
              ? CompletableFuture.completedFuture(Optional.of(OUTDATED))
              : send(call, Duration.ZERO);
        });
  }

  private CompletableFuture<Optional<AgentResult>> send(AgentCall call, Duration queued) {
    idle.remove(call.resource());
    return connection
        .run(call, queued)
        .thenApply(end -> {
          end.ifPresent(_ -> idle.add(call.resource()));
          return end;
        });
  }
}
