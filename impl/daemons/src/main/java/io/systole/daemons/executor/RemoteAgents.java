package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.Watcher;
import io.systole.protocol.executor.AgentParameters;
import io.systole.remote.Handshake;
import io.systole.remote.RemoteLink;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** A connection to a remote node by TLS, in the protocol of {@code pacemaker-remoted}. */
final class RemoteAgents implements RemoteConnection {
  private static final String CLOSED = "this node has no connection to the remote node";

  private final CompletableFuture<RemoteLink> link = new CompletableFuture<>();

  private final Watcher watcher = new RemoteWatcher(link);

  @FunctionalInterface
  private interface Work {
    AgentResult on(RemoteLink link) throws IOException;
  }

  @Override
  public void connect(RemoteDialer dialer, Runnable lost) {
    var _ = link.thenCompose(RemoteLink::ended).whenComplete((_, _) -> lost.run());
    Thread.ofVirtual().name("remote-dialer").start(() -> dialer.dial(link));
  }

  @Override
  public void close() {
    link.completeExceptionally(new IOException(CLOSED));
    var _ = link.thenAccept(open -> open.close(CLOSED));
  }

  @Override
  public boolean isLost() {
    return link.isDone() && (link.isCompletedExceptionally() || link.join().ended().isDone());
  }

  @Override
  public CompletableFuture<AgentResult> connected() {
    return aside(_ -> ok(), OperationStatus.ERROR);
  }

  @Override
  public CompletableFuture<AgentResult> poke(Duration timeout) {
    return aside(
        open -> {
          open.poke(timeout);
          return ok();
        },
        OperationStatus.ERROR);
  }

  @Override
  public AgentRun start(AgentCall call) {
    RemoteLink.Operation operation =
        new RemoteLink.Operation(
            call.resource(),
            call.agent(),
            call.action(),
            AgentParameters.write("attributes", call.parameters()),
            call.limits().timeout());
    Work work =
        open ->
            open.execute(operation)
                .map(RemoteResults::read)
                .orElseGet(() ->
                    AgentResult.notRun(
                        OperationStatus.TIMEOUT,
                        OcfExitCode.ERROR,
                        "the remote node has reported no result"));
    return new AgentRun(aside(work, OperationStatus.NOT_CONNECTED), () -> {});
  }

  @Override
  public Watcher watcher() {
    return watcher;
  }

  static AgentResult broken(Throwable cause) {
    return AgentResult.notRun(OperationStatus.ERROR, OcfExitCode.ERROR, cause.toString());
  }

  private CompletableFuture<AgentResult> aside(Work work, OperationStatus ifLost) {
    return link.handleAsync(
            (open, failure) -> {
              try {
                return open == null
                    ? failed(Objects.requireNonNull(failure), ifLost)
                    : work.on(open);
              } catch (IOException e) {
                return failed(e, ifLost);
              }
            },
            Thread::startVirtualThread)
        .exceptionally(RemoteAgents::broken);
  }

  private static AgentResult failed(Throwable cause, OperationStatus ifLost) {
    String reason = String.valueOf(cause.getMessage());
    return cause instanceof Handshake.RejectedException
        ? AgentResult.notRun(OperationStatus.ERROR, OcfExitCode.INVALID_PARAMETER, reason)
        : AgentResult.notRun(ifLost, OcfExitCode.ERROR, reason);
  }

  private static AgentResult ok() {
    return AgentResult.notRun(OperationStatus.DONE, OcfExitCode.OK, "");
  }
}
