package io.systole.simulation;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.executor.RemoteConnection;
import io.systole.daemons.executor.RemoteDialer;
import io.systole.daemons.executor.RemoteExecutor;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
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

  /** The messages of both directions that are on their way. They keep their order. */
  private final Deque<Runnable> underWay = new ArrayDeque<>();

  /** Completes when the last message was sent. The next one follows it. */
  private CompletableFuture<RemoteNode> sent = link;

  SimulatedConnection(Cluster cluster, InProcessEngine process) {
    this.cluster = cluster;
    this.process = process;
  }

  @Override
  public void connect(RemoteDialer dialer, Consumer<Element> news, Runnable lost) {
    NodeName name = new NodeName(dialer.order().resource());
    RemoteNode node = Objects.requireNonNull(cluster.remotes().get(name));
    var _ = ended.thenRun(lost);
    process.after(LATENCY, () -> dial(node, dialer.join(), news));
    endUnless(link, Duration.ofMillis(dialer.order().timeoutMillis()));
  }

  @Override
  public void close() {
    onceLinked(node -> send(node, () -> node.ask(RemoteExecutor::disconnected)));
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
  public void send(Element message) {
    sent =
        sent.thenApply(node -> {
          if (!isLost()) {
            send(node, () -> node.ask(executor -> executor.received(message)));
          }
          return node;
        });
  }

  @Override
  public CompletableFuture<Optional<AgentResult>> run(AgentCall call, Duration queued) {
    CompletableFuture<Optional<AgentResult>> result =
        failing(OperationStatus.NOT_CONNECTED).thenApply(Optional::of);
    onceLinked(node -> {
      Consumer<AgentResult> done = end -> answer(node, () -> result.complete(Optional.of(end)));
      send(node, () -> node.ask(executor -> executor.run(call, () -> {}, done)));
      process.after(call.limits().timeout().plus(PATIENCE).plus(queued), () -> overdue(result));
    });
    return result;
  }

  @Override
  public ResourceWatcher watcher() {
    return new ResourceWatcher() {
      @Override
      public void watch(String resource, AgentName agent, Listener listener) {
        ask(there -> there.watch(resource, agent, listener));
      }

      @Override
      public void unwatch(String resource) {
        ask(there -> there.unwatch(resource));
      }

      private void ask(Consumer<ResourceWatcher> request) {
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

  NodeName host() {
    return process.self();
  }

  boolean isOpen() {
    return !isLost() && process.isAlive();
  }

  /** The remote node has closed the connection. */
  void reset() {
    process.after(LATENCY, () -> ended.complete("connection reset"));
  }

  private void dial(RemoteNode node, Optional<Element> join, Consumer<Element> news) {
    if (isLost()) {
      return;
    }
    if (!node.listens() || node.blocks(host())) {
      process.after(RETRY, () -> dial(node, join, news));
    } else if (node.accepts(this, join, message -> answer(node, () -> news.accept(message)))) {
      cluster.story().told(process.self() + " connects to " + node.name());
      node.ask(_ -> answer(node, () -> link.complete(node)));
    } else {
      ended.complete("it does not resume the connection");
    }
  }

  private void overdue(CompletableFuture<Optional<AgentResult>> result) {
    if (!result.isDone()) {
      var _ = poke(PATIENCE).thenRun(() -> result.complete(lost()));
    }
  }

  private Optional<AgentResult> lost() {
    return Optional.ofNullable(ended.getNow(null))
        .map(
            reason -> AgentResult.notRun(OperationStatus.NOT_CONNECTED, OcfExitCode.ERROR, reason));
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
    underWay.add(() -> {
      if (node.isHeldBy(this)) {
        arrival.run();
      } else {
        reset();
      }
    });
    transmit(node, LATENCY);
  }

  private void answer(RemoteNode node, Runnable arrival) {
    send(node, () -> process.after(Duration.ZERO, arrival));
  }

  private void transmit(RemoteNode node, Duration delay) {
    Runnable attempt =
        () -> {
          if (node.isReachable()) {
            underWay.remove().run();
          } else if (isOpen() || node.isHeldBy(this)) {
            transmit(node, RETRY);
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
