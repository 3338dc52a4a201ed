package io.systole.ipc;

import io.systole.posix.Threads;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** One client of a server, from the moment that it connected. */
final class ServerConnection implements ConnectedClient {

  private static final Logger LOG = Logger.getLogger(ServerConnection.class.getName());

  private final IpcServer server;
  private final long number;
  private final Connection connection;
  private final Semaphore inFlight;
  private final CountDownLatch ended = new CountDownLatch(1);
  private volatile IpcMessages.Hello hello = IpcMessages.Hello.UNHEARD;
  private volatile Credentials credentials = new Credentials("unknown", "unknown");

  ServerConnection(IpcServer server, long number, Connection connection) {
    this.server = server;
    this.number = number;
    this.connection = connection;
    this.inFlight = new Semaphore(server.options().limits().maxInFlight());
  }

  void start() throws IOException {
    String name = "ipc-" + server.options().role() + "-" + number;
    connection.startWriting(Thread.ofVirtual().name(name + "-writer"), this::unblock);
    Threads.start(Thread.ofVirtual().name(name).unstarted(this::run));
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public String role() {
    return hello.role();
  }

  @Override
  public String build() {
    return hello.build();
  }

  @Override
  public Credentials credentials() {
    return credentials;
  }

  @Override
  public void event(Element body) {
    Element event = IpcMessages.event(body);
    if (isSayable(event)) {
      sent(connection.send(event));
    }
  }

  @Override
  public void latest(String key, Element body) {
    Element event = IpcMessages.event(body);
    if (isSayable(event)) {
      connection.sendLatest(key, event);
    }
  }

  @Override
  public void change(String key, String family, Element change, Supplier<Element> whole) {
    Element event = IpcMessages.event(change);
    if (isSayable(event)) {
      connection.sendChange(key, family, event, () -> IpcMessages.event(whole.get()));
    }
  }

  /**
   * Whether an event is valid. An invalid event is not sent. The client is disconnected instead,
   * since it would otherwise not notice that it has missed an event.
   */
  private boolean isSayable(Element event) {
    Optional<IpcError> objection = check().ofServer(event);
    objection.ifPresent(this::cutOff);
    return objection.isEmpty();
  }

  @Override
  public void cutOff(IpcError why) {
    LOG.log(Level.FINE, "{0} cuts off {1}: {2}", new Object[] {server.options().role(), this, why});
    connection.finishWith(IpcMessages.refused(why));
    unblock();
  }

  @Override
  public boolean isOpen() {
    return connection.isOpen();
  }

  @Override
  public String toString() {
    return role() + "#" + number;
  }

  void finish() {
    connection.finish();
    unblock();
  }

  void awaitEnd(long nanos) {
    try {
      if (!ended.await(nanos, TimeUnit.NANOSECONDS)) {
        connection.close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      connection.close();
    }
  }

  private void run() {
    boolean greeted = false;
    try {
      greeted = greet();
      if (greeted) {
        serve();
      }
      connection.finish();
    } catch (IpcException e) {
      cutOff(e.error());
    } catch (IOException e) {
      // The client disconnected in the middle of a message, so no error can be sent.
      connection.close();
    } catch (RuntimeException e) {
      // A bug in the server. Close, so that the client does not wait for an answer forever.
      LOG.log(Level.SEVERE, "the connection of " + Thread.currentThread().getName() + " fails", e);
      connection.close();
    } finally {
      server.ended(this);
      ended.countDown();
      if (greeted) {
        server.handler().closed(this);
      }
    }
  }

  /** The credentials for {@code user}. Only root and the server's user may act for others. */
  private Credentials onBehalfOf(String user) throws IpcException {
    if (user.equals(credentials.user())) {
      return credentials;
    }
    if (!new AccessPolicy(server.options().access().owner(), Optional.empty())
        .allows(credentials)) {
      throw new IpcException(
          IpcException.Kind.REFUSED,
          new IpcError(
              "permission-denied",
              "the user '" + credentials.user() + "' may not act for another user",
              "run this as root"));
    }
    return new Credentials(user, "");
  }

  /**
   * Reads the client's first message, and accepts or refuses the client. The message is read even
   * if the client has no permission. Otherwise the client could still be writing, and would miss
   * the reason for the refusal.
   */
  private boolean greet() throws IOException, IpcException {
    credentials = connection.peer();
    Optional<IpcException> objection = objection();
    Optional<Element> said;
    try {
      said = hello();
    } catch (IpcException e) {
      throw objection.orElse(e);
    }
    if (objection.isPresent()) {
      throw objection.get();
    }
    if (said.isEmpty()) {
      return false;
    }
    hello = IpcMessages.parseHello(said.get());
    Optional<IpcError> fault = fault(said.get());
    if (fault.isPresent()) {
      throw new IpcException(IpcException.Kind.REFUSED, fault.get());
    }
    PayloadCodec codec = hello.codec();
    Element welcome = IpcMessages.welcome(server.options().build(), codec);
    Optional<String> user = said.get().attribute(IpcMessages.USER);
    if (user.isPresent()) {
      credentials = onBehalfOf(user.get());
      welcome = welcome.with(IpcMessages.USER, user.get());
    }
    connection.unpackBy(codec);
    sent(connection.send(welcome, () -> connection.packBy(codec)));
    return true;
  }

  private Optional<Element> hello() throws IOException, IpcException {
    Duration limit = server.options().limits().helloTimeout();
    try (FrameReader.Patience.Waiting waiting = connection.beginWaiting(limit)) {
      Optional<Element> said;
      try {
        said = connection.read(IpcLimits.HELLO, limit);
      } catch (IpcException e) {
        throw waiting.over() ? silent() : e;
      }
      if (said.isEmpty() && waiting.over()) {
        throw silent();
      }
      return said;
    }
  }

  private IpcException silent() {
    return new IpcException(
        IpcException.Kind.TIMED_OUT,
        new IpcError(
            "no-hello",
            "no hello arrived within "
                + server.options().limits().helloTimeout().toMillis()
                + " ms of the connection",
            "begin with <hello>"));
  }

  private Optional<IpcException> objection() {
    AccessPolicy access = server.options().access();
    if (access.allows(credentials)) {
      return Optional.empty();
    }
    return Optional.of(
        new IpcException(
            IpcException.Kind.REFUSED,
            new IpcError(
                "permission-denied",
                "the user '" + credentials.user() + "' may not talk to " + server.options().role(),
                access
                    .group()
                    .map(group -> "run this as root, or add the user to the group '" + group + "'")
                    .orElse("run this as root or as '" + access.owner() + "'"))));
  }

  private void serve() throws IOException, IpcException {
    IpcLimits limits = server.options().limits();
    while (true) {
      inFlight.acquireUninterruptibly();
      Optional<Element> said = connection.read(limits.message(), limits.frameTimeout());
      if (said.isEmpty()) {
        return;
      }
      IpcMessages.Request request = IpcMessages.parseRequest(said.get());
      Pending pending = new Pending(request.id(), request.body());
      Optional<IpcError> fault = fault(said.get());
      if (fault.isPresent()) {
        pending.fail(fault.get());
      } else {
        server.handler().requested(pending);
      }
    }
  }

  private Optional<IpcError> fault(Element message) {
    return check().concerns(this) ? check().ofClient(message) : Optional.empty();
  }

  private MessageCheck check() {
    return server.options().check();
  }

  /** Wakes the reading thread, which might be blocked by too many unanswered requests. */
  private void unblock() {
    inFlight.release(server.options().limits().maxInFlight());
  }

  private void sent(Outbox.Offer offer) {
    if (offer == Outbox.Offer.FULL) {
      int most = server.options().limits().maxQueued();
      LOG.log(
          Level.WARNING,
          "{0} cuts off {1}, which left {2} messages unread",
          new Object[] {server.options().role(), this, most});
      cutOff(
          new IpcError(
              "slow-reader",
              most + " messages were left unread",
              "connect again, ask for the present state, and read faster"));
    }
  }

  private final class Pending implements IpcRequest {

    private final long id;
    private final Element body;
    private final AtomicBoolean answered = new AtomicBoolean();

    Pending(long id, Element body) {
      this.id = id;
      this.body = body;
    }

    @Override
    public Element body() {
      return body;
    }

    @Override
    public ConnectedClient peer() {
      return ServerConnection.this;
    }

    @Override
    public void reply(Element answer) {
      Element reply = IpcMessages.reply(id, answer);
      answer(check().ofServer(reply).map(error -> IpcMessages.failure(id, error)).orElse(reply));
    }

    @Override
    public void fail(IpcError error) {
      answer(IpcMessages.failure(id, error));
    }

    private void answer(Element message) {
      if (!answered.compareAndSet(false, true)) {
        throw new IllegalStateException("answered twice: " + body.name() + " of " + peer());
      }
      sent(connection.send(message, inFlight::release));
    }

    @Override
    public String toString() {
      return body.name() + " of " + peer();
    }
  }
}
