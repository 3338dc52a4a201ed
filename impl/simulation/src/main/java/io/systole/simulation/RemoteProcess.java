package io.systole.simulation;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.cluster.ClusterEngine;
import io.systole.daemons.executor.RemoteExecutorRole;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.kernel.NodeName;
import io.systole.kernel.Trace;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.Disk;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** One life of the daemon of a remote node, and the machine as that daemon finds it. */
final class RemoteProcess implements RoleContext, Platform, EventLoop.Driver {

  static final Path RUN = Path.of("/simulated/run");
  private static final Path STATE = Path.of("/simulated/state");

  private static final Duration HANDOVER = Duration.ofNanos(20_000);

  /** No run lasts as long, and virtual time counts nanoseconds in a long. */
  private static final Duration NEVER = Duration.ofDays(10_000);

  private final Cluster cluster;
  private final Machine machine;
  private final long incarnation;
  private final NodeConfiguration configuration;
  private final EventLoop loop;
  private final Logger log;
  private boolean inTurn;

  /** The parts of a remote node that outlast its daemon. */
  record Machine(NodeName name, String runId, Disk disk, AgentPrograms agents) {}

  RemoteProcess(Cluster cluster, Machine machine, long incarnation) {
    this.cluster = cluster;
    this.machine = machine;
    this.incarnation = incarnation;
    this.loop = new EventLoop(role(), this, this::fatal);
    this.log = cluster.story().log(machine.name() + " " + role());
    this.configuration =
        new NodeConfiguration(
            STATE.resolve("systole.xml"),
            "simulation",
            machine.name(),
            STATE,
            RUN,
            RUN,
            Optional.empty(),
            Optional.empty(),
            new NodeConfiguration.Engine(
                NodeConfiguration.EngineType.REMOTE,
                1,
                false,
                Optional.empty(),
                ImmutableList.of(new NodeConfiguration.Member(machine.name(), 1, "", 0))),
            new NodeConfiguration.Agents(ImmutableList.of(), ImmutableList.of()),
            NodeConfiguration.Supervision.DEFAULT);
  }

  @Override
  public void submit(String what, Runnable turn) {
    var _ = schedule(HANDOVER, what, turn);
  }

  @Override
  public EventLoop.Timer schedule(Duration delay, String what, Runnable turn) {
    AtomicBoolean cancelled = new AtomicBoolean();
    Runnable due =
        () -> {
          if (!cancelled.get()) {
            inTurn = true;
            turn.run();
            inTurn = false;
          }
        };
    cluster.network().time().after(Comparators.min(delay, NEVER), due);
    return () -> cancelled.set(true);
  }

  @Override
  public boolean isInTurn() {
    return inTurn;
  }

  @Override
  public void stop() {
    // The loop drops its turns.
  }

  @Override
  public String role() {
    return RemoteExecutorRole.NAME;
  }

  @Override
  public NodeConfiguration configuration() {
    return configuration;
  }

  @Override
  public EventLoop loop() {
    return loop;
  }

  @Override
  public Logger log() {
    return log;
  }

  @Override
  public String build() {
    return "simulation";
  }

  @Override
  public long incarnation() {
    return incarnation;
  }

  @Override
  public Optional<Path> image() {
    return Optional.empty();
  }

  @Override
  public void fatal(Throwable cause) {
    throw cause instanceof BrokenPromise broken
        ? broken
        : new BrokenPromise(Promise.NOTHING_CRASHES, machine.name() + " dies of " + cause, cause);
  }

  @Override
  public Platform platform() {
    return this;
  }

  @Override
  public long nowMillis() {
    return SimulatedClock.RIGHT_START.plus(elapsed()).toEpochMilli();
  }

  @Override
  public Duration elapsed() {
    return cluster.network().time().now();
  }

  @Override
  public long draw(long bound) {
    return cluster.draws(RandomStream.DAEMONS).below(Ints.saturatedCast(bound));
  }

  @Override
  public int processors() {
    return 1;
  }

  @Override
  public String runId() {
    return machine.runId();
  }

  @Override
  public Disk disk() {
    return machine.disk();
  }

  @Override
  public AgentPrograms agents() {
    return machine.agents();
  }

  @Override
  public void aside(String name, Runnable work) {
    cluster.network().time().after(HANDOVER, work);
  }

  @Override
  public Trace trace(String name) {
    return Trace.NONE;
  }

  @Override
  public ClusterEngine openEngine() {
    throw lacking("engine");
  }

  @Override
  public Worker worker(String name) {
    throw lacking("workers");
  }

  @Override
  public AsyncClient connect(String role, ClientListener listener) {
    throw lacking("other roles");
  }

  @Override
  public DatagramTransport datagrams(String host, int port, Consumer<byte[]> receiver) {
    throw lacking("heartbeats");
  }

  @Override
  public byte[] secret(int length) {
    throw lacking("keys");
  }

  static UnsupportedOperationException lacking(String what) {
    return new UnsupportedOperationException("the executor of a remote node has no " + what);
  }
}
