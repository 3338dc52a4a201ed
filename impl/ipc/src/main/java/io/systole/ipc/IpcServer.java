package io.systole.ipc;

import io.systole.posix.Threads;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Serves a role's clients at a Unix domain socket. Each connection has its own threads for reading
 * and writing. So a client cannot delay others, even if it stays silent, sends garbage or too many
 * requests, or does not read.
 */
public final class IpcServer implements AutoCloseable {

  private static final Logger LOG = Logger.getLogger(IpcServer.class.getName());

  /** The pause after a failed accept, which gives time to free file descriptors, for example. */
  private static final long ACCEPT_PAUSE_MILLIS = 100;

  /** How long a closing server waits for its clients to read their last answers. */
  private static final long CLOSE_MILLIS = 2_000;

  private final ServerOptions options;
  private final ServerHandler handler;
  private final SocketFile file;
  private final ScheduledThreadPoolExecutor timers;
  private final Map<Long, ServerConnection> connections = new ConcurrentHashMap<>();
  private final AtomicLong numbers = new AtomicLong();
  private final CountDownLatch closing = new CountDownLatch(1);

  private IpcServer(
      ServerOptions options,
      ServerHandler handler,
      SocketFile file,
      ScheduledThreadPoolExecutor timers) {
    this.options = options;
    this.handler = handler;
    this.file = file;
    this.timers = timers;
  }

  /**
   * Starts listening and serving.
   *
   * @throws IpcException if the socket can't be created, or if another living process owns it
   */
  public static IpcServer open(ServerOptions options, ServerHandler handler) throws IpcException {
    return open(options, handler, () -> Threads.timers("ipc-" + options.role() + "-timers", 1));
  }

  /** Starts a server. The timers are created once the socket is bound, and stop with the server. */
  static IpcServer open(
      ServerOptions options, ServerHandler handler, Supplier<ScheduledThreadPoolExecutor> timers)
      throws IpcException {
    SocketFile file = SocketFile.listen(options.socket(), options.access().group());
    IpcServer server = new IpcServer(options, handler, file, timers.get());
    Thread.ofPlatform().daemon().name("ipc-" + options.role() + "-accept").start(server::acceptAll);
    return server;
  }

  /**
   * The id of the process that serves {@code socket}, even if that process is stopped or stuck;
   * empty if there is none. Does not wait for an answer.
   */
  public static OptionalLong owner(Path socket) {
    return SocketFile.owner(socket);
  }

  /** Removes the socket and lock file of a killed server. A living server's files stay. */
  public static void sweep(Path socket) throws IOException {
    SocketFile.sweep(socket);
  }

  public Path socket() {
    return file.path();
  }

  /**
   * Stops listening, removes the socket, lets the clients read what was sent, and ends their
   * connections. Returns when all of that is done, or after two seconds.
   */
  @Override
  public void close() {
    closing.countDown();
    try {
      file.close();
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the socket " + file.path() + " was not removed: " + e, e);
    }
    connections.values().forEach(ServerConnection::finish);
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CLOSE_MILLIS);
    for (ServerConnection connection : connections.values()) {
      connection.awaitEnd(end - System.nanoTime());
    }
    timers.shutdownNow();
  }

  ServerOptions options() {
    return options;
  }

  ServerHandler handler() {
    return handler;
  }

  void ended(ServerConnection connection) {
    connections.remove(connection.number());
  }

  /** Accepts a client from this process. If the server is closing, the connection ends at once. */
  void accept(DirectConnection client) {
    DirectConnection served = new DirectConnection(options.limits().maxQueued(), timers);
    DirectConnection.join(client, served);
    begin(served);
    if (closing.getCount() == 0) {
      served.close();
    }
  }

  private void acceptAll() {
    while (closing.getCount() > 0) {
      try {
        begin(new SocketConnection(file.channel().accept(), options.limits().maxQueued(), timers));
      } catch (ClosedChannelException e) {
        return;
      } catch (IOException e) {
        LOG.log(Level.WARNING, "can't accept a connection at " + file.path() + ": " + e);
        if (pause()) {
          return;
        }
      }
    }
  }

  private void begin(Connection connection) {
    long number = numbers.incrementAndGet();
    try {
      serve(connection, number);
    } catch (IOException e) {
      connections.remove(number);
      connection.close();
      LOG.warning("a client of " + file.path() + " is not served: " + e.getMessage());
    }
  }

  private void serve(Connection connection, long number) throws IOException {
    boolean full = connections.size() >= options.limits().maxConnections();
    if (full) {
      connection.startWriting(
          Thread.ofVirtual().name("ipc-" + options.role() + "-" + number + "-writer"), () -> {});
      connection.finishWith(IpcMessages.refused(tooMany()));
      return;
    }
    ServerConnection served = new ServerConnection(this, number, connection);
    connections.put(number, served);
    served.start();
  }

  private IpcError tooMany() {
    return new IpcError(
        "too-many-connections",
        options.role() + " has " + options.limits().maxConnections() + " connections, the most",
        "close some clients and try again");
  }

  private boolean pause() {
    try {
      return closing.await(ACCEPT_PAUSE_MILLIS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      return true;
    }
  }
}
