package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.daemons.access.RequestAuthorizer;
import io.systole.daemons.access.RequestPermissions;
import io.systole.daemons.log.LogSetup;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcLimits;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerHandler;
import io.systole.ipc.ServerOptions;
import io.systole.node.BuildIds;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.disk.FilePermissionRepair;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Runs one role: owns its event loop and its socket, and logs when the loop is stuck. */
public final class RoleRunner implements AutoCloseable {

  private static final Duration STOP_LIMIT = Duration.ofSeconds(5);

  private static final ImmutableSortedSet<String> SENT_CIBS =
      ImmutableSortedSet.of("messaging", "scheduler");

  private final Role role;
  private final LoopThread thread;
  private final Context context;

  private volatile ImmutableList<EventLoop> companions = ImmutableList.of();
  private Optional<IpcServer> server = Optional.empty();
  private Optional<StuckLoopLogger> watchdog = Optional.empty();
  private Optional<WarningEventRecorder> problems = Optional.empty();

  /**
   * The objects that all instances of {@code RoleRunner} in one process share.
   *
   * @param engines opens the engine
   * @param build the build id that is sent to peers
   * @param fatal receives errors that no role can survive; it ends the process
   * @param servers the servers of the running roles, by name
   */
  public record Surroundings(
      CurrentConfiguration current,
      EngineFactory engines,
      String build,
      Consumer<Throwable> fatal,
      ConcurrentMap<String, IpcServer> servers) {

    /** Creates the surroundings for a process in which no role runs yet. */
    public Surroundings(
        NodeConfiguration configuration,
        EngineFactory engines,
        String build,
        Consumer<Throwable> fatal) {
      this(
          new CurrentConfiguration(configuration),
          engines,
          build,
          fatal,
          new ConcurrentHashMap<>());
    }

    public NodeConfiguration configuration() {
      return current.get();
    }
  }

  private RoleRunner(Role role, Surroundings surroundings, UnaryOperator<EventLoop.Driver> timing) {
    this.role = role;

    this.thread = new LoopThread(role.name());
    this.context =
        new Context(
            role.name(),
            surroundings,
            new EventLoop(role.name(), timing.apply(thread), this::failed));
  }

  /**
   * Opens a role's socket and starts the role.
   *
   * @throws RoleException if the role or its socket can't be started; nothing stays open then
   */
  public static RoleRunner start(Role role, Surroundings surroundings) throws RoleException {
    return start(role, surroundings, UnaryOperator.identity());
  }

  /**
   * Starts a role, and lets a test control the role's timers.
   *
   * @param timing wraps the thread of the loop, so that a test decides when a timer expires
   */
  public static RoleRunner start(
      Role role, Surroundings surroundings, UnaryOperator<EventLoop.Driver> timing)
      throws RoleException {
    RoleRunner host = new RoleRunner(role, surroundings, timing);
    try {
      host.begin();
      return host;
    } catch (RoleException e) {
      host.end();
      throw e;
    }
  }

  /** The role's event loop, so that a caller can check that it is responsive. */
  public EventLoop loop() {
    return context.loop();
  }

  /** Delays each reply to a ping until the given event loops of other roles have responded too. */
  public void answerFor(ImmutableList<EventLoop> loops) {
    companions = loops;
  }

  /** Stops the role in order: first the role, then its socket, then its loop. */
  @Override
  public void close() {
    if (!context.loop().isStopping()) {
      stopRole();
    }
    end();
  }

  private void stopRole() {
    CompletableFuture<Void> stopped = new CompletableFuture<>();
    context
        .loop()
        .post(
            "stop",
            () -> {
              role.stop();
              stopped.complete(null);
            });
    try {
      stopped.get(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      context.log().warning(role.name() + " did not stop within " + STOP_LIMIT.toSeconds() + " s");
    } catch (ExecutionException e) {
      throw new IllegalStateException("nobody fails this future", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void begin() throws RoleException {
    CompletableFuture<Void> started = new CompletableFuture<>();
    context
        .loop()
        .post(
            "start",
            () -> {
              try {
                role.start(context);
                started.complete(null);
              } catch (RoleException e) {
                started.completeExceptionally(e);
              }
            });
    // Open the socket first: this fails if another process already runs the role. Early requests
    // wait in the loop's queue until the role has started.
    server = Optional.of(openServer());
    context.surroundings().servers().put(role.name(), server.get());
    problems = Optional.of(WarningEventRecorder.attach(context));
    thread.start();
    watchdog = Optional.of(StuckLoopLogger.watch(thread, context.log(), StuckLoopLogger.LIMIT));
    await(started);
    context.log().log(
        Level.INFO,
        "{0} runs as process {1}, build {2}",
        new Object[] {role.name(), Long.toString(ProcessHandle.current().pid()), context.build()});
  }

  private static void await(CompletableFuture<Void> started) throws RoleException {
    try {
      started.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RoleException refused) {
        throw refused.again();
      }
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new RoleException("the start was interrupted", e);
    }
  }

  private AccessPolicy access(NodeConfiguration configuration) throws RoleException {
    try {
      return configuration.group().isPresent() && !RequestPermissions.isForDaemons(role.name())
          ? AccessPolicy.withGroup(configuration.group().get())
          : AccessPolicy.ownerAndRoot();
    } catch (IpcException e) {
      throw RoleException.misconfigured(e.error().toString(), e);
    }
  }

  private IpcServer openServer() throws RoleException {
    NodeConfiguration configuration = context.configuration();
    AccessPolicy access = access(configuration);
    try {
      FilePermissionRepair.makePassable(configuration.run());
      return IpcServer.open(
          new ServerOptions(
              configuration.socket(role.name()),
              role.name(),
              context.build(),
              access,
              SENT_CIBS.contains(role.name()) ? IpcLimits.WHOLE_CIBS : IpcLimits.DEFAULT,
              MessageGrammar.of(context)),
          new OnLoop());
    } catch (IpcException e) {
      throw new RoleException(e.error().toString(), e);
    } catch (IOException e) {
      throw new RoleException(
          "can't make the run folder " + configuration.run() + ": " + e + "; correct its owner", e);
    }
  }

  private void end() {
    problems.ifPresent(WarningEventRecorder::close);
    server.ifPresent(own -> context.surroundings().servers().remove(role.name(), own));
    server.ifPresent(IpcServer::close);
    watchdog.ifPresent(StuckLoopLogger::close);
    context.loop().stop();
  }

  private void failed(Throwable cause) {
    context.fatal(cause);
  }

  private void pingThrough(ImmutableList<EventLoop> loops, IpcRequest ping) {
    if (loops.isEmpty()) {
      ping.reply(pong());
    } else {
      loops.getFirst().post("ping", () -> pingThrough(loops.subList(1, loops.size()), ping));
    }
  }

  private Element pong() {
    return Element.builder("pong")
        .attribute("role", role.name())
        .attribute("node", context.node().value())
        .attribute("pid", ProcessHandle.current().pid())
        .attribute("build", context.build())
        .attribute("incarnation", context.incarnation())
        .build();
  }

  private final class OnLoop implements ServerHandler {

    private final RequestAuthorizer gate = context.gate(context.role());

    @Override
    public void requested(IpcRequest request) {
      gate.admit(request, this::admitted);
    }

    private void admitted(IpcRequest request) {
      role.prepare(request);
      context
          .loop()
          .post(
              request.body().name(),
              () -> {
                if (request.body().is("ping")) {
                  pingThrough(companions, request);
                } else {
                  role.requested(request);
                }
              });
    }

    @Override
    public void closed(ConnectedClient peer) {
      context.loop().post("end of " + peer, () -> role.closed(peer));
    }
  }

  private record Context(
      String role, Surroundings surroundings, EventLoop loop, Logger log, long incarnation)
      implements RoleContext {

    /** The upper bound of the random id of a role's run, so that JSON holds the id exactly. */
    private static final long INCARNATIONS = 1L << 48;

    Context(String role, Surroundings surroundings, EventLoop loop) {
      this(
          role,
          surroundings,
          loop,
          LogSetup.of(surroundings.configuration().node().value(), role),
          ThreadLocalRandom.current().nextLong(1, INCARNATIONS));
    }

    @Override
    public NodeConfiguration configuration() {
      return surroundings.configuration();
    }

    @Override
    public void onEngineChange(Runnable handler) {
      surroundings.current().onChange(() -> loop.post("list of nodes", handler));
    }

    @Override
    public void rereadEngine() {
      surroundings.current().reread();
    }

    @Override
    public String build() {
      return surroundings.build();
    }

    @Override
    public Optional<Path> image() {
      return BuildIds.image();
    }

    @Override
    public ClusterEngine openEngine() throws EngineException {
      return surroundings.engines().open(configuration(), role, build());
    }

    @Override
    public Optional<IpcServer> neighbour(String other) {
      return Optional.ofNullable(surroundings.servers().get(other));
    }

    @Override
    public void fatal(Throwable cause) {
      try {
        log.log(Level.SEVERE, role + " can't go on: " + cause, cause);
      } finally {
        surroundings.fatal().accept(cause);
      }
    }
  }
}
