package io.systole.client;

import io.systole.daemons.coordination.CoordinationRole;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RoleHost;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.Peer;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;

/** The real store of one node, with its socket and its journal. A test can intercept requests. */
final class StoreDaemon implements AutoCloseable {
  /** No wait of a test that passes takes so long. */
  static final Duration PATIENCE = Duration.ofSeconds(60);

  private static final String CONFIGURATION =
      """
      <systole cluster="test" node="n1" state="state" run="run" log="log">
        <engine type="jgroups"><member node="n1" id="1" address="127.0.0.1" port="7801"/></engine>
        <coordination mebibytes="1"/>
      </systole>
      """;

  private final NodeConfiguration configuration;
  private final List<Coordinator> clients = new CopyOnWriteArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Map<String, CompletableFuture<Held>> traps = new ConcurrentHashMap<>();
  private LoneEngine engine = new LoneEngine();
  private RoleHost host;

  /** A request that has arrived at the daemon, and that the store has not seen yet. */
  record Held(IpcRequest request, Executor loop, Consumer<IpcRequest> store) {
    void pass() {
      loop.execute(() -> store.accept(request));
    }

    void fail(String code) {
      request.fail(new IpcError(code, "the test has refused it", ""));
    }

    /** The store carries the request out, and the client learns only that the quorum is lost. */
    void passAndFail() {
      IpcRequest unanswered =
          new IpcRequest() {
            @Override
            public Element body() {
              return request.body();
            }

            @Override
            public Peer peer() {
              return request.peer();
            }

            @Override
            public void reply(Element answer) {
              Held.this.fail("unavailable");
            }

            @Override
            public void fail(IpcError error) {
              request.fail(error);
            }
          };
      loop.execute(() -> store.accept(unanswered));
    }
  }

  StoreDaemon(Path folder) throws Exception {
    configuration =
        NodeConfiguration.read(Files.writeString(folder.resolve("systole.xml"), CONFIGURATION));
    host = start();
    awaitService();
  }

  /** Runs a call that blocks on a thread of its own. */
  static <T> Future<T> inBackground(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /** A client with a connection of its own. It is closed with the daemon. */
  Coordinator client() {
    Coordinator client = new Coordinator(configuration.socket(CoordinationRole.NAME));
    clients.add(client);
    return client;
  }

  /** Holds the next request of that name back. */
  Future<Held> hold(String request) {
    CompletableFuture<Held> held = new CompletableFuture<>();
    traps.put(request, held);
    return held;
  }

  /** Later requests find the new view. */
  void setQuorum(boolean quorate) {
    engine.setQuorum(quorate);
  }

  void restart() throws RoleException, IpcException {
    host.close();
    engine = new LoneEngine();
    host = start();
    awaitService();
  }

  @Override
  public void close() {
    clients.forEach(Coordinator::close);
    host.close();
    if (!failures.isEmpty()) {
      throw new AssertionError("the daemon has crashed", failures.getFirst());
    }
  }

  private RoleHost start() throws RoleException {
    LoneEngine own = engine;
    return RoleHost.start(
        new Intercepted(),
        new RoleHost.Surroundings(configuration, (_, _, _) -> own, "test", failures::add));
  }

  private void awaitService() throws IpcException {
    Coordinator probe = client();
    Coordinator.Entries _ = probe.retrying(PATIENCE, () -> probe.list("probe"));
  }

  private final class Intercepted implements Role {
    private final Role store = new CoordinationRole();
    private Optional<Executor> loop = Optional.empty();

    @Override
    public String name() {
      return store.name();
    }

    @Override
    public void start(RoleContext context) throws RoleException {
      loop = Optional.of(context.loop());
      store.start(context);
    }

    @Override
    public void requested(IpcRequest request) {
      CompletableFuture<Held> trap = traps.remove(request.body().name());
      if (trap == null) {
        store.requested(request);
      } else {
        trap.complete(new Held(request, loop.orElseThrow(), store::requested));
      }
    }

    @Override
    public void stop() {
      store.stop();
    }
  }
}
