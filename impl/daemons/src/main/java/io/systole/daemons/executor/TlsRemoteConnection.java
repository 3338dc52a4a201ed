package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.protocol.executor.AgentParameters;
import io.systole.remote.Handshake;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/** A connection to a remote node by TLS, in the protocol of {@code pacemaker-remoted}. */
final class TlsRemoteConnection implements RemoteConnection {
  private static final String CLOSED = "this node has no connection to the remote node";

  private final CompletableFuture<RemoteExecutorConnection> link = new CompletableFuture<>();

  private final ResourceWatcher watcher = new RemoteResourceWatcher(link);

  /** Completes when the last message was sent. Each send chains on it, to keep the order. */
  private CompletableFuture<RemoteExecutorConnection> sent = link;

  @FunctionalInterface
  private interface Work<T> {
    T on(RemoteExecutorConnection link) throws IOException;
  }

  @Override
  public void connect(RemoteDialer dialer, Consumer<Element> news, Runnable lost) {
    var _ = link.thenCompose(RemoteExecutorConnection::ended).whenComplete((_, _) -> lost.run());
    Thread.ofVirtual().name("remote-dialer").start(() -> dialer.dial(link, news));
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
  public synchronized void send(Element message) {
    sent =
        sent.thenApply(open -> {
          open.relay(message);
          return open;
        });
  }

  @Override
  public CompletableFuture<Optional<AgentResult>> run(AgentCall call, Duration queued) {
    RemoteExecutorConnection.Operation operation =
        new RemoteExecutorConnection.Operation(
            call.resource(),
            call.agent(),
            call.action(),
            AgentParameters.write("attributes", call.parameters()),
            call.limits().timeout());
    return aside(
        open -> open.execute(operation, queued).map(RemoteAgentResults::read),
        OperationStatus.NOT_CONNECTED,
        Optional::of);
  }

  @Override
  public ResourceWatcher watcher() {
    return watcher;
  }

  static AgentResult broken(Throwable cause) {
    return AgentResult.notRun(OperationStatus.ERROR, OcfExitCode.ERROR, cause.toString());
  }

  private CompletableFuture<AgentResult> aside(Work<AgentResult> work, OperationStatus ifLost) {
    return aside(work, ifLost, failure -> failure);
  }

  private <T> CompletableFuture<T> aside(
      Work<T> work, OperationStatus ifLost, Function<AgentResult, T> ofFailure) {
    return link.handleAsync(
            (open, failure) -> {
              try {
                return open == null
                    ? ofFailure.apply(failed(Objects.requireNonNull(failure), ifLost))
                    : work.on(open);
              } catch (IOException e) {
                return ofFailure.apply(failed(e, ifLost));
              }
            },
            Thread::startVirtualThread)
        .exceptionally(cause -> ofFailure.apply(broken(cause)));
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
