package io.systole.simulation;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * A machine that runs agents for the cluster node that has connected last. The operations of one
 * resource run in their order, also across connections.
 */
final class RemoteNode implements Computer {

  private static final Duration RESTART = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final NodeName name;
  private final Health health = new Health();
  private final Map<String, Deque<Runnable>> queues = new TreeMap<>();
  private Optional<SimulatedConnection> holder = Optional.empty();
  private Duration silentUntil = Duration.ZERO;
  private Duration listensFrom = Duration.ZERO;
  private BooleanSupplier canBoot = () -> true;
  private boolean up;
  private long life;

  RemoteNode(Cluster cluster, NodeName name) {
    this.cluster = cluster;
    this.name = name;
  }

  @Override
  public NodeName name() {
    return name;
  }

  @Override
  public boolean isUp() {
    return up;
  }

  @Override
  public Health health() {
    return health;
  }

  /** A guest boots only while its virtual machine or container runs. */
  void bootOnlyIf(BooleanSupplier condition) {
    canBoot = condition;
  }

  @Override
  public void boot() {
    if (!canBoot.getAsBoolean()) {
      return;
    }
    up = true;
    listensFrom = now().plus(RESTART);
    cluster.world().booted(name);
  }

  @Override
  public void crash() {
    up = false;
    life++;
    holder = Optional.empty();
    queues.clear();
  }

  /** No packet passes for a while. TCP delivers them afterwards. */
  void cutCable(Duration span) {
    silentUntil = now().plus(span);
  }

  /** The daemon is killed and started again. The resources go on. */
  void killDaemon() {
    dropHolder();
    listensFrom = now().plus(RESTART);
  }

  boolean isReachable() {
    return up && now().compareTo(silentUntil) >= 0;
  }

  boolean isHeldBy(SimulatedConnection connection) {
    return holder.equals(Optional.of(connection));
  }

  boolean isConnected() {
    return holder.filter(SimulatedConnection::isOpen).isPresent();
  }

  /** Takes a connection in place of the former one, if the daemon can be reached. */
  boolean accepts(SimulatedConnection connection) {
    if (!isReachable() || now().compareTo(listensFrom) < 0) {
      return false;
    }
    dropHolder();
    holder = Optional.of(connection);
    return true;
  }

  void execute(NodeName host, AgentCall call, Consumer<AgentResult> done) {
    Deque<Runnable> queue = queues.computeIfAbsent(call.resource(), _ -> new ArrayDeque<>());
    queue.add(() -> run(host, call, queue, done));
    if (queue.size() == 1) {
      queue.element().run();
    }
  }

  private void run(
      NodeName host, AgentCall call, Deque<Runnable> queue, Consumer<AgentResult> done) {
    long begunIn = life;
    ResourceActions.Run run =
        cluster.script().begin(new ResourceActions(cluster, this), host, call);
    Runnable end =
        () -> {
          if (life == begunIn) {
            done.accept(run.end().get());
            queue.remove();
            Optional.ofNullable(queue.peek()).ifPresent(Runnable::run);
          }
        };
    cluster.network().time().after(run.takes(), end);
  }

  private void dropHolder() {
    if (isReachable()) {
      holder.ifPresent(SimulatedConnection::reset);
    }
    holder = Optional.empty();
  }

  private Duration now() {
    return cluster.network().time().now();
  }
}
