package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Trace;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.Disk;
import io.systole.node.journal.EventJournal;
import io.systole.node.journal.JournalEntry;
import io.systole.simulation.engine.InProcessEngine;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Logger;

/** One life of a role of {@code impl/daemons}, and the machine as that role finds it. */
final class Daemon implements RoleContext, Platform {

  private static final Duration AT_ONCE = Duration.ofNanos(30_000);
  private static final int PROCESSORS = 2;

  private final SimNode node;
  private final Cluster cluster;
  private final Role kind;
  private final long incarnation;
  private final Identity identity;
  private final io.systole.daemons.runtime.Role program;
  private final InProcessEngine process;
  private final SimulatedLoop turns;
  private final EventLoop loop;
  private final Logger log;
  private final Observer observer;
  private final List<SimulatedSocket> sockets = new ArrayList<>();
  private final List<SimulatedEngine> engines = new ArrayList<>();

  private final List<Runnable> engineHandlers = new ArrayList<>();

  /** The process of a daemon, as it answers a ping. */
  record Identity(long pid, String build) {}

  Daemon(SimNode node, Role kind, io.systole.daemons.runtime.Role program, Identity identity) {
    this.node = node;
    this.cluster = node.cluster();
    this.kind = kind;
    this.incarnation = node.nextIncarnation();
    this.identity = identity;
    this.program = program;
    this.process = cluster.network().engine(node.name(), kind.word());
    this.turns = new SimulatedLoop(process, node.disk());
    this.loop = new EventLoop(kind.word(), turns, this::fatal);
    this.log = cluster.story().log(node.nameOf(kind));
    this.observer = new Observer(node, kind, turns);
  }

  void start() {
    loop.post(
        "start",
        () -> {
          try {
            program.start(this);
          } catch (RoleException e) {
            fatal(e);
          }
        });
  }

  /** Stops the role in order. Its process then goes on with {@code next}. */
  void stop(Runnable next) {
    loop.post(
        "stop",
        () -> {
          program.stop();
          loop.stop();
          process.after(AT_ONCE, next);
        });
  }

  /** The process is gone: the kernel closes its connections and frees its locks. */
  void died() {
    loop.stop();
    ImmutableList.copyOf(sockets).forEach(SimulatedSocket::breakOff);
    engines.forEach(SimulatedEngine::close);
    if (kind == Role.EXECUTOR) {
      node.disk().unlock();
    }
  }

  void requested(IpcRequest request) {
    Element body = request.body();
    loop.post(
        "request",
        body.is("ping") ? () -> request.reply(pong()) : () -> program.requested(request));
  }

  private Element pong() {
    return Element.of("pong", "pid", Long.toString(identity.pid()), "build", identity.build());
  }

  void closed(SimulatedSocket socket) {
    sockets.remove(socket);
    loop.post("end of a client", () -> program.closed(socket));
  }

  /** Takes a client that runs in the process {@code client}. */
  SimulatedSocket accept(InProcessEngine client, ClientListener listener) {
    SimulatedSocket socket = new SimulatedSocket(node, client, listener, this);
    sockets.add(socket);
    return socket;
  }

  /** Puts the role out of the group {@code epoch}. */
  void dropFromEpochs() {
    ImmutableList.copyOf(engines).forEach(SimulatedEngine::dropFromEpochs);
  }

  void engineChanged() {
    engineHandlers.forEach(handler -> loop.post("list of nodes", handler));
  }

  @Override
  public void onEngineChange(Runnable handler) {
    engineHandlers.add(handler);
  }

  Role kind() {
    return kind;
  }

  InProcessEngine process() {
    return process;
  }

  Observer observer() {
    return observer;
  }

  @Override
  public String role() {
    return kind.word();
  }

  @Override
  public NodeConfiguration configuration() {
    return node.configuration();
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
    return identity.build();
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
  public ClusterEngine openEngine() {
    SimulatedEngine engine = new SimulatedEngine(node, this);
    engines.add(engine);
    return engine;
  }

  /** A daemon may end because its engine or its machine fails it, but not by a defect. */
  @Override
  public void fatal(Throwable cause) {
    cluster.story().told(node.nameOf(kind) + " ends: " + cause);
    switch (cause) {
      case RoleException e when e.isMisconfigured() -> node.manager().refuse(kind);
      case RoleException _, EngineException _ -> node.kill(kind);
      case BrokenPromise broken -> throw broken;
      default ->
          throw new BrokenPromise(
              Promise.NOTHING_CRASHES, node.nameOf(kind) + " dies of " + cause, cause);
    }
  }

  @Override
  public Platform platform() {
    return this;
  }

  @Override
  public EventJournal journal(String name) {
    JournalEntry.Recorder recorder = new JournalEntry.Recorder(node.name().value(), name, name);
    return cluster.story().journals().map(all -> all.open(recorder)).orElse(EventJournal.NONE);
  }

  @Override
  public long nowMillis() {
    return node.clock().millis();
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
    return PROCESSORS;
  }

  @Override
  public String runId() {
    return node.runId();
  }

  @Override
  public Disk disk() {
    return node.disk();
  }

  @Override
  public AgentPrograms agents() {
    return new SimulatedAgents(node, observer);
  }

  @Override
  public void aside(String name, Runnable work) {
    process.after(cluster.draws(RandomStream.DAEMONS).between(AT_ONCE, Duration.ofMillis(2)), work);
  }

  @Override
  public Worker worker(String name) {
    Draws draws = cluster.draws(RandomStream.DAEMONS);
    return switch (name) {
      case "cib-store", "cib-history", "votes" ->
          new SimulatedWorker(
              process, node::syncTime, () -> node.health().suffers(Sickness.DISK_HANGS));
      case "scheduler-worker" ->
          new SimulatedWorker(
              process, () -> draws.between(Duration.ofMillis(5), Duration.ofMillis(200)));
      default -> new SimulatedWorker(process, () -> AT_ONCE);
    };
  }

  @Override
  public AsyncClient connect(String role, ClientListener listener) throws IpcException {
    SimulatedSocket socket =
        node.daemon(Role.of(role))
            .orElseThrow(() ->
                new IpcException(
                    IpcException.Kind.ABSENT,
                    new IpcError("not-running", role + " does not run", "")))
            .accept(process, listener);
    sockets.add(socket);
    return socket;
  }

  @Override
  public DatagramTransport datagrams(String host, int port, Consumer<byte[]> receiver) {
    return SimulatedDatagrams.open(cluster, process, receiver);
  }

  @Override
  public byte[] secret(int length) {
    return Arrays.copyOf(Longs.toByteArray(draw(Integer.MAX_VALUE)), length);
  }

  @Override
  public Trace trace(String machine) {
    return kind == Role.SUPERVISOR ? Trace.NONE : observer;
  }
}
