package io.systole.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.daemons.coordination.CoordinationRole;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.testing.roles.MemoryCluster;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.RoleNode;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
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
  static final Duration PATIENCE = Timeouts.HANG;

  private final MemoryCluster cluster = new MemoryCluster();
  private final RoleNode node;
  private final List<Coordinator> clients = new CopyOnWriteArrayList<>();

  private final Map<String, CompletableFuture<Held>> traps = new ConcurrentHashMap<>();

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
            public ConnectedClient peer() {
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
    String elements = NodeSettings.engine(1) + "<coordination mebibytes='1'/>";
    node = new RoleNode(NodeSettings.write(folder, "n1", elements), cluster);
    node.start(Intercepted::new);
    awaitService();
  }

  /** Runs a call that blocks on a thread of its own. */
  static <T> Future<T> inBackground(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.ofPlatform().daemon().start(task);
    return task;
  }

  /**
   * A client with a connection of its own and no pause between attempts. It is closed with the
   * daemon.
   */
  Coordinator client() {
    Coordinator client =
        new Coordinator(
            RoleNode.options(node.socket(CoordinationRole.NAME), "application"), Duration.ZERO);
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
    cluster.setQuorum(quorate ? 1 : 2);
  }

  /** The store looks at its deadlines without a pause from now on. Until then it never does. */
  void startTicks() {
    node.timers().skip("tick");
  }

  void restart() throws RoleException, IpcException {
    node.restart();
    awaitService();
  }

  @Override
  public void close() {
    clients.forEach(Coordinator::close);
    node.close();
    assertEquals(List.of(), node.failures().waiting(), "the daemon has crashed");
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
