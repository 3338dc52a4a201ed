package io.systole.daemons.remote;

import io.systole.ipc.ConnectedClient;
import io.systole.ipc.Credentials;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcLimits;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.LoginThrottle;
import io.systole.remote.PacemakerFrames;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Serves one connection from a Pacemaker tool on another machine. The tool logs in and then sends
 * commands, and each command gets one reply. A tool opens two such connections: one for commands,
 * and one for notifications.
 */
final class RemoteSession implements ConnectedClient {

  /** How long a client that has ended its requests may take to read the answers. */
  private static final Duration LAST_ANSWERS = Duration.ofSeconds(60);

  /** The most unanswered commands of one connection. Reading pauses at this limit. */
  private static final int MAX_IN_FLIGHT = 64;

  private static final IpcError CUT_OFF_BY_END = new IpcError("closed", "the connection ended", "");

  private final Socket socket;
  private final long number;
  private final LoginThrottle.Place place;
  private final RemoteLogin login;
  private final Consumer<IpcRequest> manager;
  private final Consumer<ConnectedClient> closed;
  private final OlderCibVersionEmulator versions;
  private final Logger log;
  private final String client = UUID.randomUUID().toString();
  private final Semaphore inFlight = new Semaphore(MAX_IN_FLIGHT);

  /** The messages to send: at most one reply per command in flight, and one notification. */
  private final LinkedBlockingQueue<Outgoing> outgoing = new LinkedBlockingQueue<>();

  /**
   * The change notification that is not sent yet. A newer notification replaces it. The tool then
   * finds that the patchset does not fit the tool's copy of the CIB, and asks for the whole CIB.
   */
  private final AtomicReference<Optional<Element>> news = new AtomicReference<>(Optional.empty());

  private volatile Credentials credentials = new Credentials("nobody", "");
  private final PacemakerCibSubscription subscription = new PacemakerCibSubscription();
  private long count;

  private sealed interface Outgoing {

    record Reply(Element reply) implements Outgoing {}

    /** Makes the writer thread send the latest notification from {@link #news}. */
    record News() implements Outgoing {}

    record End() implements Outgoing {}
  }

  /**
   * The objects that all sessions of a listener share.
   *
   * @param manager a callback that validates a tool's request and forwards it to the CIB manager
   * @param closed a callback that runs when a session ends
   */
  record Shared(
      RemoteLogin login,
      Consumer<IpcRequest> manager,
      Consumer<ConnectedClient> closed,
      OlderCibVersionEmulator versions,
      Logger log) {}

  RemoteSession(Socket socket, LoginThrottle.Place place, long number, Shared shared) {
    this.socket = socket;
    this.number = number;
    this.place = place;
    this.login = shared.login();
    this.manager = shared.manager();
    this.closed = shared.closed();
    this.versions = shared.versions();
    this.log = shared.log();
  }

  void run() {
    try (place;
        socket) {
      if (logIn()) {
        Thread writer = Thread.ofVirtual().name("remote-" + number + "-writer").start(this::write);
        try {
          serve(socket.getInputStream());
        } finally {
          closed.accept(this);
          outgoing.add(new Outgoing.End());
        }
        if (!writer.join(LAST_ANSWERS)) {
          log.log(Level.INFO, "{0} does not read its last answers and is closed", this);
          socket.close();
        }
      }
    } catch (IOException e) {
      log.log(Level.INFO, "{0} ended: {1}", new Object[] {this, e});
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    cutOff(CUT_OFF_BY_END);
  }

  private boolean logIn() throws IOException, InterruptedException {
    Optional<String> user = login.user(socket, place);
    if (user.isEmpty()) {
      return false;
    }
    credentials = new Credentials(user.get(), "");
    PacemakerFrames.write(
        socket.getOutputStream(),
        ++count,
        Element.of("cib_result", "cib_op", "register", "cib_clientid", client));
    return true;
  }

  private void serve(InputStream in) throws IOException, InterruptedException {
    PacemakerCibGateway gateway = new PacemakerCibGateway(this, manager, versions, subscription);
    for (Optional<Element> said = PacemakerFrames.read(in, IpcLimits.MESSAGE);
        said.isPresent();
        said = PacemakerFrames.read(in, IpcLimits.MESSAGE)) {
      Optional<PacemakerCibCommand> command = PacemakerCibCommand.parse(said.get());
      if (command.isEmpty()) {
        throw new IOException("<" + said.get().name() + "> is no command");
      }
      if (!command.get().operation().equals("register")) {
        inFlight.acquire();
        carryOut(gateway, command.get());
      }
    }
  }

  private void carryOut(PacemakerCibGateway gateway, PacemakerCibCommand command) {
    gateway.carryOut(
        command,
        (status, answer) -> {
          if (command.isAnswered()) {
            outgoing.add(new Outgoing.Reply(command.reply(client, status, answer)));
          } else {
            inFlight.release();
          }
        });
  }

  private void write() {
    try {
      OutputStream out = socket.getOutputStream();
      while (true) {
        switch (outgoing.take()) {
          case Outgoing.Reply reply -> {
            PacemakerFrames.write(out, ++count, reply.reply());
            inFlight.release();
          }
          case Outgoing.News _ -> {
            Optional<Element> newest = news.getAndSet(Optional.empty());
            if (newest.isPresent()) {
              PacemakerFrames.write(out, ++count, newest.get());
            }
          }
          case Outgoing.End _ -> {
            return;
          }
        }
      }
    } catch (IOException e) {
      // The peer has stopped reading. Closing the socket also ends this session's reader.
      cutOff(CUT_OFF_BY_END);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public long number() {
    return number;
  }

  @Override
  public String role() {
    return "remote";
  }

  @Override
  public String build() {
    return "unknown";
  }

  @Override
  public Credentials credentials() {
    return credentials;
  }

  @Override
  public void event(Element body) {
    // Drop the event: Pacemaker's tools receive only changes of the CIB.
  }

  @Override
  public void latest(String key, Element body) {
    // Drop the event: Pacemaker's tools receive only changes of the CIB.
  }

  @Override
  public void change(String key, String family, Element change, Supplier<Element> whole) {
    Optional<Element> diff = change.children().stream().findFirst();
    if (subscription.isOn() && diff.isPresent()) {
      boolean waits =
          news.getAndSet(diff.map(versions::shownChange).map(PacemakerCibSubscription::news))
              .isPresent();
      if (!waits) {
        outgoing.add(new Outgoing.News());
      }
    }
  }

  @Override
  public void cutOff(IpcError why) {
    inFlight.release(MAX_IN_FLIGHT);
    try {
      socket.close();
    } catch (IOException e) {
      log.log(Level.FINE, "{0} was not closed in order: {1}", new Object[] {this, e});
    }
  }

  @Override
  public boolean isOpen() {
    return !socket.isClosed();
  }

  @Override
  public String toString() {
    return credentials.user() + "@" + socket.getRemoteSocketAddress();
  }
}
