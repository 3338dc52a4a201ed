package io.systole.simulation;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.Watcher;
import io.systole.cluster.inprocess.InProcessEngine;
import io.systole.daemons.executor.RemoteConnection;
import io.systole.daemons.executor.RemoteDialer;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A TCP connection from an executor to a remote node. A remote node that is off or cut off is only
 * silent. Partitions of the cluster do not affect it, so both sides can reach the remote node.
 */
final class SimulatedConnection implements RemoteConnection {

  private static final Duration LATENCY = Duration.ofMillis(2);
  private static final Duration RETRY = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final AgentResult OK =
      AgentResult.notRun(OperationStatus.DONE, OcfExitCode.OK, "");

  private final Cluster cluster;
  private final InProcessEngine process;
  private final CompletableFuture<RemoteNode> link = new CompletableFuture<>();
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  SimulatedConnection(Cluster cluster, InProcessEngine process) {
    this.cluster = cluster;
    this.process = process;
  }

  @Override
  public void connect(RemoteDialer dialer, Runnable lost) {
    NodeName name = new NodeName(dialer.order().resource());
    RemoteNode node = Objects.requireNonNull(cluster.remotes().get(name));
    var _ = ended.thenRun(lost);
    process.after(LATENCY, () -> dial(node));
    endUnless(link, Duration.ofMillis(dialer.order().timeoutMillis()));
  }

  @Override
  public void close() {
    ended.complete("this node has no connection to the remote node");
  }

  @Override
  public boolean isLost() {
    return ended.isDone();
  }

  @Override
  public CompletableFuture<AgentResult> connected() {
    CompletableFuture<AgentResult> result = failing(OperationStatus.ERROR);
    var _ = link.thenRun(() -> result.complete(OK));
    return result;
  }

  @Override
  public CompletableFuture<AgentResult> poke(Duration timeout) {
    CompletableFuture<AgentResult> result = failing(OperationStatus.ERROR);
    onceLinked(node -> {
      send(node, () -> answer(node, () -> result.complete(OK)));
      endUnless(result, timeout);
    });
    return result;
  }

  @Override
  public AgentRun start(AgentCall call) {
    CompletableFuture<AgentResult> result = failing(OperationStatus.NOT_CONNECTED);
    onceLinked(node -> {
      send(
          node,
          () ->
              node.execute(
                  process.self(), call, done -> answer(node, () -> result.complete(done))));
      process.after(call.limits().timeout().plus(PATIENCE), () -> overdue(result));
    });
    return new AgentRun(result, () -> {});
  }

  @Override
  public Watcher watcher() {
    return new Watcher() {
      @Override
      public void watch(String resource, AgentName agent, Listener listener) {
        ask(there -> there.watch(resource, agent, listener));
      }

      @Override
      public void unwatch(String resource) {
        ask(there -> there.unwatch(resource));
      }

      private void ask(Consumer<Watcher> request) {
        onceLinked(node ->
            send(
                node,
                () ->
                    request.accept(
                        new SimulatedWatcher(
                            cluster, node.name(), report -> answer(node, report)))));
      }
    };
  }

  boolean isOpen() {
    return !isLost() && process.isAlive();
  }

  /** The remote node has closed the connection. */
  void reset() {
    process.after(LATENCY, () -> ended.complete("connection reset"));
  }

  private void dial(RemoteNode node) {
    if (isLost()) {
      return;
    }
    if (node.accepts(this)) {
      cluster.story().told(process.self() + " connects to " + node.name());
      link.complete(node);
    } else {
      process.after(RETRY, () -> dial(node));
    }
  }

  private void overdue(CompletableFuture<AgentResult> result) {
    if (!result.isDone()) {
      AgentResult timeout =
          AgentResult.notRun(OperationStatus.TIMEOUT, OcfExitCode.ERROR, "no result");
      var _ = poke(PATIENCE).thenRun(() -> result.complete(isLost() ? lost() : timeout));
    }
  }

  private AgentResult lost() {
    return AgentResult.notRun(OperationStatus.NOT_CONNECTED, OcfExitCode.ERROR, ended.join());
  }

  private void onceLinked(Consumer<RemoteNode> work) {
    var _ =
        link.thenAccept(node -> {
          if (!isLost()) {
            work.accept(node);
          }
        });
  }

  /** A request still arrives after this side has closed, unless another node has connected. */
  private void send(RemoteNode node, Runnable arrival) {
    transmit(
        node,
        LATENCY,
        () -> {
          if (node.isHeldBy(this)) {
            arrival.run();
          } else {
            reset();
          }
        });
  }

  private void answer(RemoteNode node, Runnable arrival) {
    send(node, () -> process.after(Duration.ZERO, arrival));
  }

  private void transmit(RemoteNode node, Duration delay, Runnable arrival) {
    Runnable attempt =
        () -> {
          if (node.isReachable()) {
            arrival.run();
          } else if (isOpen() || node.isHeldBy(this)) {
            transmit(node, RETRY, arrival);
          }
        };
    cluster.network().time().after(delay, attempt);
  }

  private void endUnless(CompletableFuture<?> answered, Duration timeout) {
    process.after(
        timeout,
        () -> {
          if (!answered.isDone()) {
            ended.complete("no answer");
          }
        });
  }

  /** A result that fails with this status when the connection ends. */
  private CompletableFuture<AgentResult> failing(OperationStatus status) {
    return ended.thenApply(reason -> AgentResult.notRun(status, OcfExitCode.ERROR, reason));
  }
}
