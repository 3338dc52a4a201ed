package io.systole.testing.roles;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.daemons.runtime.EngineFactory;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.RoleRunner;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.node.config.ConfigurationException;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A node in the test's process: a folder, real roles at their sockets, and clients. Its {@link
 * #timers} are held. Requests without a role's name go to the role that was started first.
 */
public class RoleNode implements AutoCloseable {

  private final NodeConfiguration configuration;
  private final EngineFactory engines;
  private final HeldTimers timers = new HeldTimers();
  private final SequencedMap<String, Running> roles = new LinkedHashMap<>();
  private final Inbox<Element> events = new Inbox<>();
  private final Inbox<Throwable> failures = new Inbox<>();

  /** A node on which no role runs yet. */
  public RoleNode(NodeConfiguration configuration, EngineFactory engines) {
    this.configuration = configuration;
    this.engines = engines;
  }

  /**
   * A node in {@code folder/name} that lists only itself and writes traces. Its fence agents are in
   * {@code folder/agents}.
   */
  public static RoleNode in(Path folder, String name, EngineFactory engines)
      throws IOException, ConfigurationException {
    String elements = NodeSettings.engine(name) + "<agents ocf='../ocf' fence='../agents'/>";
    return new RoleNode(
        NodeSettings.write(folder.resolve(name), name, "trace='traces'", elements), engines);
  }

  /** Starts a role, and returns this node. A restart asks the supplier again. */
  public final RoleNode start(Supplier<Role> supplier) throws RoleException {
    Role role = supplier.get();
    Connections connections = new Connections();
    RoleRunner host =
        RoleRunner.start(
            role,
            new RoleRunner.Surroundings(configuration, connections, "test", failures::add),
            timers::around);
    roles.put(role.name(), new Running(role.name(), supplier, host, connections));
    return this;
  }

  /** Starts a role that does nothing, and returns its context. For a test of a part of a role. */
  public final RoleContext context(String role) throws RoleException {
    CompletableFuture<RoleContext> context = new CompletableFuture<>();
    start(() -> new IdleRole(role, context));
    return context.join();
  }

  /** Stops a role. It has left its groups when this returns. */
  public final void stop(String role) {
    Optional.ofNullable(roles.remove(role)).ifPresent(Running::stop);
  }

  /** Stops all roles, and starts them anew with only their files. */
  public final void restart() throws RoleException {
    List<Running> before = List.copyOf(roles.values());
    stopAll();
    for (Running role : before) {
      start(role.supplier);
    }
  }

  public final NodeConfiguration configuration() {
    return configuration;
  }

  public final NodeName name() {
    return configuration.node();
  }

  public final HeldTimers timers() {
    return timers;
  }

  /** Where a role listens, whether it runs or not. */
  public final Path socket(String role) {
    return configuration.socket(role);
  }

  /** The options of a client whose limits only end a hang. */
  public static ClientOptions options(Path socket, String client) {
    return new ClientOptions(
        socket, client, "test", Timeouts.HANG, Timeouts.HANG, false, Optional.empty());
  }

  /** A new client of a role. The caller closes it. */
  public final IpcClient connect(String role, ClientListener listener) throws IpcException {
    return IpcClient.connect(options(socket(role), "test"), listener);
  }

  /** The node's own client of a role. Its events arrive at {@link #event}. */
  public final IpcClient client(String role) throws IpcException {
    return running(role).client();
  }

  public final Element ask(Element request) throws IpcException {
    return client(first()).request(request);
  }

  public final Element ask(String request) throws IpcException {
    return ask(xml(request));
  }

  public final CompletableFuture<Element> askAsync(Element request) throws IpcException {
    return client(first()).requestAsync(request);
  }

  /** Asks until the answer is as wanted. */
  public final Element askUntil(Element request, Predicate<Element> wanted) throws IpcException {
    return Timeouts.until(() -> ask(request), wanted);
  }

  /** Waits for the next event of that name. */
  public final Element event(String name) throws InterruptedException {
    return events.next(event -> event.is(name));
  }

  /** Returns when the first role's loop has done that. */
  public final <T> T onLoop(Callable<T> work) throws Exception {
    FutureTask<T> task = new FutureTask<>(work);
    loop(first()).execute(task);
    return Timeouts.await(task);
  }

  public final EventLoop loop(String role) {
    return running(role).host.loop();
  }

  /** The causes for which roles would have ended their process. */
  public final Inbox<Throwable> failures() {
    return failures;
  }

  /** Parses the text of a test. */
  public static Element xml(String text) {
    try {
      return Xml.parse(text);
    } catch (XmlException e) {
      throw new IllegalArgumentException(text, e);
    }
  }

  @Override
  public void close() {
    stopAll();
  }

  private void stopAll() {
    List.copyOf(roles.keySet()).reversed().forEach(this::stop);
  }

  private String first() {
    return roles.sequencedKeySet().getFirst();
  }

  private Running running(String role) {
    return Objects.requireNonNull(roles.get(role), () -> role + " does not run");
  }

  /** A role with the node's own client, which connects at its first use. */
  private final class Running implements ClientListener {

    final Supplier<Role> supplier;
    final RoleRunner host;
    private final String name;
    private final Connections connections;
    private Optional<IpcClient> client = Optional.empty();

    Running(String name, Supplier<Role> supplier, RoleRunner host, Connections connections) {
      this.name = name;
      this.supplier = supplier;
      this.host = host;
      this.connections = connections;
    }

    synchronized IpcClient client() throws IpcException {
      if (client.isEmpty()) {
        client = Optional.of(connect(name, this));
      }
      return client.get();
    }

    synchronized void stop() {
      client.ifPresent(IpcClient::close);
      host.close();
      connections.close();
    }

    @Override
    public void event(Element body) {
      events.add(body);
    }

    @Override
    public void closed(IpcException reason) {
      // Requests fail with the reason.
    }
  }

  /** A role's connections to the engine. They end with the role, as they do with a process. */
  private final class Connections implements EngineFactory {

    private final List<ClusterEngine> opened = new ArrayList<>();
    private boolean closed;

    @Override
    public synchronized ClusterEngine open(NodeConfiguration node, String role, String build)
        throws EngineException {
      if (closed) {
        throw new EngineException(role + " has ended");
      }
      opened.add(engines.open(node, role, build));
      return opened.getLast();
    }

    synchronized void close() {
      closed = true;
      opened.forEach(ClusterEngine::close);
    }
  }

  private record IdleRole(String name, CompletableFuture<RoleContext> context) implements Role {

    @Override
    public void start(RoleContext started) {
      context.complete(started);
    }

    @Override
    public void requested(IpcRequest request) {}

    @Override
    public void stop() {}
  }
}
