package io.systole.ipc;

import io.systole.posix.Threads;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** A client's connection to a role on this node. Safe to use from any thread. */
public final class IpcClient implements AsyncClient {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** The maximum number of requests that wait in the queue for the server to read them. */
  private static final int MAX_QUEUED = 4096;

  /** How long a frame may take after its first byte. Only a stuck server pauses in a frame. */
  private static final Duration FRAME_TIMEOUT = Duration.ofSeconds(60);

  /** Timers shared by all clients of this process. Their tasks only close connections. */
  private static final ScheduledExecutorService TIMERS = Threads.timers("ipc-client-timers", 1);

  private static final ScopedValue<Map<Path, IpcServer>> NEIGHBOURS = ScopedValue.newInstance();

  private final ClientOptions options;
  private final ClientListener listener;

  private final Connection connection;
  private final CompletableFuture<String> serverBuild = new CompletableFuture<>();
  private final Map<Long, CompletableFuture<Element>> pending = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private final AtomicBoolean closedByUs = new AtomicBoolean();
  private volatile Optional<IpcException> end = Optional.empty();

  private IpcClient(
      ClientOptions options,
      ClientListener listener,
      Function<ScheduledExecutorService, Connection> connect) {
    this.options = options;
    this.listener = listener;
    this.connection = connect.apply(TIMERS);
  }

  /** Connects the socket, and blocks meanwhile. It is the reading thread's first step. */
  @FunctionalInterface
  private interface Approach {
    void make() throws IpcException;
  }

  public static IpcClient connect(ClientOptions options) throws IpcException {
    return connect(options, ClientListener.NONE);
  }

  /**
   * Connects, and waits until the server has accepted this client.
   *
   * @throws IpcException {@code ABSENT} if nobody listens, {@code REFUSED} if the server refuses
   *     this client, {@code TIMED_OUT} if the server does not answer
   */
  public static IpcClient connect(ClientOptions options, ClientListener listener)
      throws IpcException {
    IpcServer neighbour = NEIGHBOURS.isBound() ? NEIGHBOURS.get().get(options.socket()) : null;
    if (neighbour != null) {
      return connect(neighbour, options, listener);
    }
    SocketFile.checkPath(options.socket());
    SocketChannel channel;
    try {
      channel = SocketChannel.open(StandardProtocolFamily.UNIX);
    } catch (IOException e) {
      throw broken(options, e);
    }
    IpcClient client =
        new IpcClient(
            options, listener, timers -> new SocketConnection(channel, MAX_QUEUED, timers));
    return client.begin(() -> client.reach(channel));
  }

  /** Connects to a server of this process in memory, without its socket. */
  public static IpcClient connect(IpcServer server, ClientOptions options, ClientListener listener)
      throws IpcException {
    IpcClient client =
        new IpcClient(
            options,
            listener,
            timers -> {
              DirectConnection connection = new DirectConnection(MAX_QUEUED, timers);
              server.accept(connection);
              return connection;
            });
    return client.begin(() -> {});
  }

  /** Runs a task in which {@code connect} reaches the given servers in memory, not by socket. */
  public static <T> T withNeighbours(Map<Path, IpcServer> bySocket, Supplier<T> task) {
    return ScopedValue.where(NEIGHBOURS, bySocket).call(task::get);
  }

  private IpcClient begin(Approach approach) throws IpcException {
    try {
      Threads.start(thread("reader").unstarted(() -> run(approach)));
      String _ = await(serverBuild, options.connectTimeout(), "hello");
      return this;
    } catch (IpcException e) {
      close();
      throw e;
    } catch (Threads.NoThreadException e) {
      close();
      throw broken(options, e);
    }
  }

  /** The build id that the server reported when it accepted this client. */
  public String serverBuild() {
    return serverBuild.getNow("unknown");
  }

  public boolean isOpen() {
    return end.isEmpty() && connection.isOpen();
  }

  /**
   * Sends a request and waits for the reply, at most for the configured timeout.
   *
   * @throws IpcException {@code FAILED} with the server's error if it did not run the request
   */
  public Element request(Element body) throws IpcException {
    return request(body, options.requestTimeout());
  }

  /** Sends a request and waits for the reply, at most for {@code timeout}. */
  public Element request(Element body, Duration timeout) throws IpcException {
    return request(body, timeout, Function.identity());
  }

  /**
   * Sends the request {@code body}, and waits until the server has at least received it. If no
   * reply comes within two seconds, this method sends {@code query} as a second request. A server
   * reads requests in order. So a reply to {@code query} proves that {@code body} has arrived.
   */
  public void queue(Element body, Element query) throws IpcException {
    CompletableFuture<Element> answer = new CompletableFuture<>();
    send(body, answer);
    try {
      Element _ = await(answer, PATIENCE, body.name());
    } catch (IpcException e) {
      if (e.kind() != IpcException.Kind.TIMED_OUT) {
        throw e;
      }
      Element _ = request(query);
      if (answer.isDone()) {
        Element _ = await(answer, Duration.ZERO, body.name());
      }
    }
  }

  private Element request(Element body, Duration timeout, Function<Element, Element> atArrival)
      throws IpcException {
    long id = ids.incrementAndGet();
    CompletableFuture<Element> answer = new CompletableFuture<>();
    CompletableFuture<Element> handled = answer.thenApply(atArrival);
    try {
      transmit(id, body, answer);
      return await(handled, timeout, body.name());
    } finally {
      pending.remove(id);
    }
  }

  /**
   * Sends a request, and waits for the reply. {@code first} receives the reply on the reading
   * thread, before any later event is delivered.
   */
  public void subscribe(Element body, Consumer<Element> first) throws IpcException {
    Element _ =
        request(
            body,
            options.requestTimeout(),
            answer -> {
              first.accept(answer);
              return answer;
            });
  }

  /**
   * Sends a request and returns at once. The future fails with an {@link IpcException} if the
   * request failed, or if the connection ends before the reply. The future has no timeout, and is
   * completed on the reading thread.
   */
  @Override
  public void send(Element body, CompletableFuture<Element> answer) {
    transmit(ids.incrementAndGet(), body, answer);
  }

  /** Closes the connection. Pending requests fail. The listener is not called. */
  @Override
  public void close() {
    closedByUs.set(true);
    connection.close();
  }

  private void transmit(long id, Element body, CompletableFuture<Element> answer) {
    pending.put(id, answer);
    switch (connection.send(IpcMessages.request(id, body))) {
      case TAKEN -> {
        // The connection may have ended just before this request was registered as pending.
        end.ifPresent(reason -> fail(id, reason));
      }
      case ENDED -> fail(id, end.orElseGet(this::closedError));
      case FULL -> fail(id, busy());
    }
  }

  private void fail(long id, IpcException reason) {
    CompletableFuture<Element> answer = pending.remove(id);
    if (answer != null) {
      answer.completeExceptionally(reason);
    }
  }

  private <T> T await(CompletableFuture<T> future, Duration timeout, String what)
      throws IpcException {
    try {
      return future.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IpcException reason) {
        throw new IpcException(reason.kind(), reason.error(), reason);
      }
      throw new IllegalStateException(e.getCause());
    } catch (TimeoutException e) {
      throw new IpcException(
          IpcException.Kind.TIMED_OUT,
          new IpcError(
              "no-answer",
              options.socket()
                  + " did not answer <"
                  + what
                  + "> within "
                  + timeout.toMillis()
                  + " ms",
              "see whether the process is busy or stuck (systole status), and its log"),
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IpcException(
          IpcException.Kind.CLOSED,
          new IpcError("interrupted", "the wait for <" + what + "> was interrupted", ""),
          e);
    }
  }

  private void run(Approach approach) {
    IpcException reason;
    try {
      approach.make();
      greet();
      reason = readAll();
    } catch (IpcException e) {
      reason = e;
    } catch (IOException e) {
      reason = broken(options, e);
    }
    end = Optional.of(reason);
    connection.close();
    serverBuild.completeExceptionally(reason);
    for (Long id : pending.keySet()) {
      fail(id, reason);
    }
    if (!closedByUs.get() && welcomed()) {
      listener.closed(reason);
    }
  }

  /**
   * Builds a platform thread. A virtual thread would use the JVM's socket poller, which delays the
   * JVM's exit by a third of a second. That delay would be most of a command's run time.
   */
  private Thread.Builder thread(String part) {
    return Thread.ofPlatform().daemon().name("ipc-client-" + options.role() + "-" + part);
  }

  private boolean welcomed() {
    return !serverBuild.isCompletedExceptionally();
  }

  private void reach(SocketChannel channel) throws IpcException {
    try {
      channel.connect(UnixDomainSocketAddress.of(options.socket()));
    } catch (ConnectException e) {
      throw absent(e);
    } catch (BindException e) {
      // The JDK reports missing permission (EACCES) as a BindException.
      throw new IpcException(
          IpcException.Kind.REFUSED,
          new IpcError(
              "permission-denied",
              "this user may not use " + options.socket(),
              "run this as root, or join the socket's group"),
          e);
    } catch (IOException e) {
      throw Files.exists(options.socket()) ? broken(options, e) : absent(e);
    }
  }

  private void greet() throws IOException, IpcException {
    connection.startWriting(thread("writer"), () -> {});
    Element hello = IpcMessages.hello(options.role(), options.build(), options.codec());
    connection.send(options.user().map(user -> hello.with(IpcMessages.USER, user)).orElse(hello));
    Element said = read().orElseThrow(this::closedError);
    IpcMessages.Welcome welcome = IpcMessages.parseWelcome(said);
    if (!said.attribute(IpcMessages.USER).equals(options.user())) {
      // An old server cannot act for another user, and would apply this process's own rights.
      throw new IpcException(
          IpcException.Kind.REFUSED,
          new IpcError(
              "no-delegation",
              "the daemon is too old to serve a client with the rights of another user",
              "restart this node, so that it runs the installed version"));
    }
    connection.unpackBy(welcome.codec());
    connection.packBy(welcome.codec());
    serverBuild.complete(welcome.build());
  }

  private IpcException readAll() throws IOException, IpcException {
    while (true) {
      Optional<Element> said = read();
      if (said.isEmpty()) {
        return closedError();
      }
      switch (IpcMessages.parseFromServer(said.get())) {
        case IpcMessages.FromServer.Event(Element body) -> listener.event(body);
        case IpcMessages.FromServer.Replied(long id, Element body) -> {
          CompletableFuture<Element> answer = pending.remove(id);
          if (answer != null) {
            answer.complete(body);
          }
        }
        case IpcMessages.FromServer.Failed(long id, IpcError error) ->
            fail(id, new IpcException(IpcException.Kind.FAILED, error));
        case IpcMessages.FromServer.Refused(IpcError error) -> {
          return new IpcException(IpcException.Kind.REFUSED, error);
        }
      }
    }
  }

  private Optional<Element> read() throws IOException, IpcException {
    return connection.read(XmlLimits.MESSAGE, FRAME_TIMEOUT);
  }

  private IpcException absent(IOException cause) {
    return new IpcException(
        IpcException.Kind.ABSENT,
        new IpcError(
            "not-running",
            "nobody listens at " + options.socket(),
            "start the node (systoled node --config FILE), or name its run folder"),
        cause);
  }

  private IpcException closedError() {
    return new IpcException(
        IpcException.Kind.CLOSED,
        new IpcError(
            "closed",
            "the connection to " + options.socket() + " has ended",
            "connect again; whether the last request was done has to be asked"));
  }

  private IpcException busy() {
    return new IpcException(
        IpcException.Kind.BUSY,
        new IpcError(
            "busy",
            MAX_QUEUED + " requests wait for " + options.socket() + " to read them",
            "wait for answers before asking more"));
  }

  private static IpcException broken(ClientOptions options, IOException e) {
    return new IpcException(
        IpcException.Kind.CLOSED,
        new IpcError(
            "broken",
            "the connection to " + options.socket() + " broke: " + e,
            "see that this user may use the socket, and the log of its role"),
        e);
  }
}
