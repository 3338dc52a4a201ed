package io.systole.simulation;

import io.systole.daemons.executor.RemoteExecutor;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** A machine whose daemon runs the real {@link RemoteExecutor}. */
final class RemoteNode implements Computer {

  private static final Duration RESTART = Duration.ofSeconds(2);

  private final Cluster cluster;
  private final NodeName name;
  private final Health health = new Health();
  private final SimulatedDisk disk;
  private final RemoteNodeAgents agents;
  private Optional<Running> daemon = Optional.empty();
  private Optional<SimulatedConnection> holder = Optional.empty();
  private Duration silentUntil = Duration.ZERO;
  private BooleanSupplier canBoot = () -> true;
  private final Set<NodeName> blockedHosts = new TreeSet<>();
  private boolean up;
  private boolean joins = true;
  private NodeName host;
  private long boots;
  private long processes;

  private record Running(RemoteProcess process, RemoteExecutor executor) {}

  RemoteNode(Cluster cluster, NodeName name) {
    this.cluster = cluster;
    this.name = name;
    this.host = name;
    this.disk = new SimulatedDisk(RemoteProcess.RUN, cluster.draws(RandomStream.DISKS), health);
    this.agents = new RemoteNodeAgents(cluster, this);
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
    boots += up ? 0 : 1;
    up = true;
    restartDaemon();
    cluster.world().booted(name);
  }

  @Override
  public void crash() {
    up = false;
    holder = Optional.empty();
    endDaemon();
    agents.vanish();
    var _ = disk.losePower(false);
  }

  /** No packet passes for a while. TCP delivers them afterwards. */
  void cutCable(Duration span) {
    silentUntil = now().plus(span);
  }

  /** From now on a cluster node cannot open a connection to this node. */
  void block(NodeName blocked) {
    blockedHosts.add(blocked);
  }

  boolean blocks(NodeName caller) {
    return blockedHosts.contains(caller);
  }

  /** The daemon is killed and started again. The resources and the agents go on. */
  void killDaemon() {
    dropHolder();
    restartDaemon();
  }

  /** From now on it ignores the join of a new connection, as Pacemaker's daemon does. */
  void ignoreJoins() {
    joins = false;
  }

  /** The cluster node that has connected last. */
  NodeName host() {
    return host;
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

  boolean listens() {
    return isReachable() && daemon.isPresent();
  }

  /**
   * Takes a connection in place of the former one.
   *
   * @return false if the daemon refuses it
   */
  boolean accepts(SimulatedConnection connection, Optional<Element> offer, Consumer<Element> news) {
    Optional<Element> join = offer.filter(_ -> joins);
    if (!join.map(daemon.orElseThrow().executor()::accepts).orElse(true)) {
      return false;
    }
    dropHolder();
    holder = Optional.of(connection);
    host = connection.host();
    ask(executor -> {
      if (join.isPresent()) {
        executor.join(join.get(), news);
      } else {
        executor.serveSingleCalls();
      }
    });
    return true;
  }

  /** Has the daemon do something in its next turn. */
  void ask(Request request) {
    daemon.ifPresent(running -> {
      Runnable turn =
          () -> {
            try {
              request.to(running.executor());
            } catch (XmlException e) {
              running.process().fatal(e);
            }
          };
      running.process().loop().post("request", turn);
    });
  }

  @FunctionalInterface
  interface Request {
    void to(RemoteExecutor executor) throws XmlException;
  }

  private void restartDaemon() {
    endDaemon();
    long mine = processes;
    cluster
        .network()
        .time()
        .after(
            RESTART,
            () -> {
              if (up && processes == mine) {
                startDaemon();
              }
            });
  }

  private void startDaemon() {
    RemoteProcess process =
        new RemoteProcess(
            cluster,
            new RemoteProcess.Machine(name, Long.toString(boots), disk, agents),
            processes);
    try {
      daemon = Optional.of(new Running(process, new RemoteExecutor(process)));
    } catch (RoleException e) {
      process.fatal(e);
    }
  }

  private void endDaemon() {
    processes++;
    daemon.ifPresent(running -> running.process().loop().stop());
    daemon = Optional.empty();
    disk.unlock();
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
