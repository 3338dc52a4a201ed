package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.NodeName;
import io.systole.kernel.Runner;
import io.systole.kernel.Trace;
import io.systole.protocol.executor.ExecutorInvariants;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.status.NodePlaces;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The remote nodes that this node holds: the operations of {@code ocf:pacemaker:remote}, and an
 * executor with a journal per connection. For the event loop alone, except {@link #perform}.
 */
final class RemoteNodes {

  private final RoleContext context;
  private final AgentDescriptions descriptions;
  private final ExecutorShell.Listener listener;
  private final Supplier<ExecutorShell> local;
  private final Supplier<RemoteConnection> connections;
  private final Map<String, Held> held = new TreeMap<>();

  /** They serve the remote node's tools until the next cluster node has connected. */
  private final Map<String, RemoteConnection> handedOver = new TreeMap<>();

  private record Held(RemoteConnection agents, ExecutorShell executor) {}

  /** The parts of the node's own executor that those of remote nodes share. */
  record Local(
      AgentDescriptions descriptions,
      ExecutorShell.Listener listener,
      Supplier<ExecutorShell> executor) {}

  RemoteNodes(RoleContext context, Local shared, Supplier<RemoteConnection> connections) {
    this.context = context;
    this.descriptions = shared.descriptions();
    this.listener = shared.listener();
    this.local = shared.executor();
    this.connections = connections;
  }

  /**
   * Connects again where the executor before this one was connected. The cluster notices nothing.
   */
  void resume() throws RoleException {
    for (ManagedResource resource : local.get().state().resources().values()) {
      Optional<OperationOrder> order = resource.connection();
      if (order.isPresent()) {
        NodeName node = new NodeName(resource.id());
        dial(hold(node, local.get().store().ofRemote(node), order.get()), order.get(), false);
      }
    }
  }

  void close() {
    ImmutableList.copyOf(Sets.union(held.keySet(), handedOver.keySet())).forEach(this::release);
  }

  Stream<ExecutorShell> executors() {
    return held.values().stream().map(Held::executor);
  }

  Optional<ExecutorShell> executor(String node) {
    return Optional.ofNullable(held.get(node)).map(Held::executor);
  }

  /** The executor that takes an order. Without a connection it records the order as failed. */
  ExecutorShell executorFor(NodeName node, OperationOrder order) throws RoleException {
    Held known = held.get(node.value());
    if (known == null) {
      known = holdAnew(node, order);
      known.agents().close();
    }
    return known.executor();
  }

  /** A {@code <remote-node>} with the history of each. */
  ImmutableList<Element> histories() {
    ImmutableList.Builder<Element> all = ImmutableList.builder();
    held.forEach((name, node) ->
        all.add(
            Element.of(
                    "remote-node",
                    "id",
                    name,
                    "connected",
                    Boolean.toString(!node.agents().isLost()))
                .withChildren(node.executor().history().children())));
    return all.build();
  }

  /** Runs an operation of a connection. For any thread. */
  AgentRun perform(OperationOrder order) {
    CompletableFuture<AgentResult> result =
        CompletableFuture.completedFuture(order).thenComposeAsync(this::begin, context.loop());
    return new AgentRun(
        result.exceptionally(RemoteAgents::broken),
        () ->
            result.complete(AgentResult.notRun(OperationStatus.CANCELLED, OcfExitCode.ERROR, "")));
  }

  private CompletableFuture<AgentResult> begin(OperationOrder order) {
    String name = order.resource();
    return switch (order.operation().name()) {
      case "start", "migrate_from" -> connect(order);
      case "monitor" -> monitor(order);
      case "migrate_to" -> handOver(name);
      case "stop" -> disconnect(name);
      case "reload", "reload-agent" -> done(OcfExitCode.OK, "");
      default -> done(OcfExitCode.UNIMPLEMENTED, "a connection has no such operation");
    };
  }

  private CompletableFuture<AgentResult> connect(OperationOrder order) {
    release(order.resource());
    try {
      Held node = holdAnew(new NodeName(order.resource()), order);
      dial(node, order, order.operation().name().equals("start"));
      return node.agents().connected();
    } catch (RoleException e) {
      return done(OcfExitCode.ERROR, String.valueOf(e.getMessage()));
    }
  }

  private void dial(Held node, OperationOrder order, boolean starts) {
    Runnable lost =
        () -> {
          if (node.equals(held.get(order.resource()))) {
            local.get().monitorNow(order.resource());
          }
        };
    node.agents()
        .connect(
            new RemoteDialer(context, order, starts),
            () -> context.loop().post("lost connection", lost));
  }

  private CompletableFuture<AgentResult> monitor(OperationOrder order) {
    Held node = held.get(order.resource());
    boolean probe = order.operation().isProbe();
    if (handedOver.containsKey(order.resource())) {
      return done(probe ? OcfExitCode.NOT_RUNNING : OcfExitCode.OK, "");
    }
    return node == null || (probe && node.agents().isLost())
        ? done(OcfExitCode.NOT_RUNNING, "")
        : timed(node.agents().poke(Duration.ofMillis(order.timeoutMillis())));
  }

  /** The wait for a silent node is part of the time in which its failure was not noticed. */
  private CompletableFuture<AgentResult> timed(CompletableFuture<AgentResult> answer) {
    Duration before = context.platform().elapsed();
    return answer.thenApply(one ->
        new AgentResult(
            one.status(),
            one.exitCode(),
            one.reason(),
            one.output(),
            one.errors(),
            context.platform().elapsed().minus(before)));
  }

  private CompletableFuture<AgentResult> handOver(String name) {
    Held node = held.get(name);
    if (node == null) {
      return done(OcfExitCode.ERROR, "there is no connection to hand over");
    }
    // Only this node can report the operations that it has begun.
    return node.executor()
        .idle()
        .thenCompose(_ -> {
          held.remove(name);
          node.executor().close();
          handedOver.put(name, node.agents());
          return done(OcfExitCode.OK, "");
        });
  }

  /** Operations that are under way fail, and are reported first. */
  private CompletableFuture<AgentResult> disconnect(String name) {
    Optional.ofNullable(held.get(name)).ifPresent(node -> node.agents().close());
    return executor(name)
        .map(ExecutorShell::idle)
        .orElse(CompletableFuture.completedFuture(true))
        .thenCompose(_ -> {
          release(name);
          return done(OcfExitCode.OK, "");
        });
  }

  private void release(String name) {
    Optional.ofNullable(handedOver.remove(name)).ifPresent(RemoteConnection::close);
    Held node = held.remove(name);
    if (node != null) {
      node.executor().close();
      node.agents().close();
    }
  }

  private Held holdAnew(NodeName node, OperationOrder order) throws RoleException {
    ExecutorStore store = local.get().store().ofRemote(node);
    store.forget();
    return hold(node, store, order);
  }

  private Held hold(NodeName node, ExecutorStore store, OperationOrder order) {
    ExecutorState state =
        store.recall(
            ExecutorState.initial(local.get().state().epoch(), NodePlaces.OF_REMOTE_NODE)
                .withLastCall(order.lastRemoteCall()));
    var runner =
        new Runner<>(
            "Executor",
            node,
            context.incarnation(),
            new ExecutorMachine(),
            state,
            ExecutorInvariants.ALL,
            Trace.NONE);
    RemoteConnection agents = connections.get();
    Operations.Site site =
        new Operations.Site(
            (_, call) -> agents.start(call), descriptions, Optional.empty(), agents::watcher);
    Held made =
        new Held(
            agents,
            new ExecutorShell(
                context, new ExecutorShell.Parts(node, store, runner, site), listener));
    held.put(node.value(), made);
    made.executor().resume();
    made.executor().watchesWanted(local.get().state().watches().wanted());
    return made;
  }

  private static CompletableFuture<AgentResult> done(OcfExitCode code, String reason) {
    return CompletableFuture.completedFuture(
        AgentResult.notRun(OperationStatus.DONE, code, reason));
  }
}
