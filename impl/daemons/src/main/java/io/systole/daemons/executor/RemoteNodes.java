package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.cib.NodeState;
import io.systole.cib.resources.RemoteConnections;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.NodeName;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Manages this node's connections to remote nodes, with one {@link HostedRemoteNode} for each. It
 * starts, monitors and stops the connection resources ({@code ocf:pacemaker:remote}). Only the
 * event loop may use this, except {@link #perform}.
 */
final class RemoteNodes {

  private final RoleContext context;
  private final Local local;
  private final Supplier<RemoteConnection> connections;
  private final Map<String, HostedRemoteNode> held = new TreeMap<>();

  /**
   * Connections that are migrating to another host. They carry the requests of the remote node's
   * tools until that host connects.
   */
  private final Map<String, RemoteConnection> handedOver = new TreeMap<>();

  /** The parts of this node's executor that the executors of remote nodes share. */
  record Local(
      AgentMetadataCache descriptions,
      NodeExecutor.Listener listener,
      Supplier<ExecutorShell> executor) {}

  RemoteNodes(RoleContext context, Local shared, Supplier<RemoteConnection> connections) {
    this.context = context;
    this.local = shared;
    this.connections = connections;
  }

  /** After an executor restart, reconnects to the remote nodes that this node was hosting. */
  void resume() throws RoleException {
    for (ManagedResource resource : own().state().resources().values()) {
      Optional<OperationOrder> order = resource.connection();
      if (order.isPresent()) {
        NodeName node = new NodeName(resource.id());
        hold(node, own().store().ofRemote(node), order.get())
            .resume(order.get(), () -> own().monitorNow(resource.id()));
      }
    }
  }

  void close() {
    ImmutableList.copyOf(Sets.union(held.keySet(), handedOver.keySet())).forEach(this::release);
  }

  Stream<NodeExecutor> executors() {
    return held.values().stream().map(HostedRemoteNode::executor);
  }

  Optional<NodeExecutor> executor(String node) {
    return Optional.ofNullable(held.get(node)).map(HostedRemoteNode::executor);
  }

  /** The executor for a remote node's order. If the node is not connected, the order will fail. */
  NodeExecutor executorFor(NodeName node, OperationOrder order) throws RoleException {
    HostedRemoteNode known = held.get(node.value());
    if (known == null) {
      known = holdAnew(node, order);
      known.disconnect();
    }
    return known.executor();
  }

  ImmutableList<Element> histories() {
    ImmutableList.Builder<Element> all = ImmutableList.builder();
    held.forEach((name, node) ->
        all.add(
            Element.of(
                    "remote-node",
                    "id",
                    name,
                    "connected",
                    Boolean.toString(!node.connection().isLost()))
                .withChildren(
                    HistoryInCibFormat.resources(node.executor().state(), new NodeName(name))
                        .children())));
    return all.build();
  }

  /** If a connection has just started, adds its remote node's claims to the result event. */
  Element withClaims(Element executed) {
    boolean begun =
        executed.child("lrm_resource").filter(RemoteConnections::isConnection).isPresent()
            && OperationKey.once(executed.attribute("operation", "")).isStart();
    return executor(executed.attribute("rsc", ""))
        .filter(_ -> begun)
        .map(executor -> claims(executed.attribute("rsc", ""), executor))
        .filter(claims -> !claims.children().isEmpty() || claims.has(NodeState.FORGOTTEN))
        .map(executed::plus)
        .orElse(executed);
  }

  private static Element claims(String node, NodeExecutor executor) {
    Element claims =
        Element.of("remote-node", "id", node, "connected", "true")
            .withChildren(HistoryInCibFormat.claims(executor.state()));
    return executor instanceof RemoteRelay relay && relay.hasForgotten()
        ? claims.with(NodeState.FORGOTTEN, "true")
        : claims;
  }

  /** Runs an operation of a connection resource. Any thread may call this. */
  AgentRun perform(OperationOrder order) {
    CompletableFuture<AgentResult> result =
        CompletableFuture.completedFuture(order).thenComposeAsync(this::begin, context.loop());
    return new AgentRun(
        result.exceptionally(TlsRemoteConnection::broken),
        () ->
            result.complete(AgentResult.notRun(OperationStatus.CANCELLED, OcfExitCode.ERROR, "")));
  }

  private CompletableFuture<AgentResult> begin(OperationOrder order) {
    String name = order.resource();
    return switch (order.operation().task()) {
      case START, MIGRATE_FROM -> connect(order);
      case MONITOR -> monitor(order);
      case MIGRATE_TO -> handOver(name);
      case STOP -> disconnect(name);
      case RELOAD, RELOAD_AGENT -> done(OcfExitCode.OK, "");
      default -> done(OcfExitCode.UNIMPLEMENTED, "a connection has no such operation");
    };
  }

  private CompletableFuture<AgentResult> connect(OperationOrder order) {
    release(order.resource());
    try {
      HostedRemoteNode node = holdAnew(new NodeName(order.resource()), order);
      node.connect(order, () -> own().monitorNow(order.resource()));
      return timed(node.connection().connected());
    } catch (RoleException e) {
      return done(OcfExitCode.ERROR, String.valueOf(e.getMessage()));
    }
  }

  private CompletableFuture<AgentResult> monitor(OperationOrder order) {
    HostedRemoteNode node = held.get(order.resource());
    boolean probe = order.operation().isProbe();
    if (handedOver.containsKey(order.resource())) {
      return done(probe ? OcfExitCode.NOT_RUNNING : OcfExitCode.OK, "");
    }
    if (node != null && probe && node.connection().isLost()) {
      // The connection is lost, so the probe reports "not running" and the DC orders no stop. Clean
      // up here instead, or the connection's monitors would fail on this node forever.
      return disconnect(order.resource()).thenCompose(_ -> done(OcfExitCode.NOT_RUNNING, ""));
    }
    return node == null
        ? done(OcfExitCode.NOT_RUNNING, "")
        : timed(node.connection().poke(Duration.ofMillis(order.timeoutMillis())));
  }

  /**
   * Sets the result's duration to the time spent waiting for the remote node. The measured length
   * of an outage then includes that time.
   */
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
    HostedRemoteNode node = held.get(name);
    if (node == null) {
      return done(OcfExitCode.ERROR, "there is no connection to hand over");
    }
    // A result is reported only through this host, so let running operations end before the move.
    return node.idle()
        .thenCompose(_ -> {
          held.remove(name);
          node.close();
          handedOver.put(name, node.connection());
          return done(OcfExitCode.OK, "");
        });
  }

  /** Closes a connection. Running operations fail, and are reported before this completes. */
  private CompletableFuture<AgentResult> disconnect(String name) {
    Optional<HostedRemoteNode> node = Optional.ofNullable(held.get(name));
    node.ifPresent(HostedRemoteNode::disconnect);
    return node.map(HostedRemoteNode::idle)
        .orElse(CompletableFuture.completedFuture(true))
        .thenCompose(_ -> {
          release(name);
          return done(OcfExitCode.OK, "");
        });
  }

  private void release(String name) {
    Optional.ofNullable(handedOver.remove(name)).ifPresent(RemoteConnection::close);
    HostedRemoteNode node = held.remove(name);
    if (node != null) {
      node.close();
      node.connection().close();
    }
  }

  private HostedRemoteNode holdAnew(NodeName node, OperationOrder order) throws RoleException {
    ExecutorJournalFile store = own().store().ofRemote(node);
    store.forget();
    return hold(node, store, order);
  }

  private HostedRemoteNode hold(NodeName node, ExecutorJournalFile store, OperationOrder order) {
    RemoteRelay.Parts parts =
        new RemoteRelay.Parts(node, store, connections.get(), own()::nowMillis);
    HostedRemoteNode made = new HostedRemoteNode(context, local, parts, order.lastRemoteCall());
    held.put(node.value(), made);
    return made;
  }

  private ExecutorShell own() {
    return local.executor().get();
  }

  private static CompletableFuture<AgentResult> done(OcfExitCode code, String reason) {
    return CompletableFuture.completedFuture(
        AgentResult.notRun(OperationStatus.DONE, code, reason));
  }
}
