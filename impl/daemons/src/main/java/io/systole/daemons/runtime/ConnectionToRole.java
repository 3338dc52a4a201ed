package io.systole.daemons.runtime;

import static com.google.common.collect.Comparators.max;
import static com.google.common.collect.Comparators.min;

import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A role's connection to another role of its node. It reconnects when the other role has restarted.
 * All calls and callbacks are on the caller's event loop, and never block. Replies and events
 * arrive in the order in which the other role has sent them.
 */
public final class ConnectionToRole implements AutoCloseable {

  private static final Duration FIRST_RETRY = Duration.ofMillis(50);
  private static final Duration LAST_RETRY = Duration.ofMillis(200);
  private static final Duration SLOWEST_RETRY = Duration.ofSeconds(2);

  /**
   * The pause before the next attempt to connect is the total time waited, divided by this number.
   * For example, after 25 s the pause is 1 s. The supervisor uses this class too, and has a higher
   * priority than the daemons. Frequent attempts would slow their start on a slow machine.
   */
  private static final int WAIT_PER_PAUSE = 25;

  private final RoleContext context;
  private final String role;
  private final Listener listener;
  private Optional<AsyncClient> client = Optional.empty();
  private Optional<EventLoop.Timer> retry = Optional.empty();
  private Duration nextRetry = FIRST_RETRY;
  private Duration waited = Duration.ZERO;
  private boolean closed;

  /** Receives the state of the link and the other role's events. */
  public interface Listener {

    /** The link is up. Earlier subscriptions are lost and must be renewed. */
    void connected();

    void event(Element body);

    /** The link is down. All unanswered requests have failed already. */
    void disconnected(IpcException reason);
  }

  public interface ReplyHandler {

    void replied(Element answer);

    /** The request failed. {@link IpcException#kind()} shows whether it may have taken effect. */
    void failed(IpcException reason);
  }

  private ConnectionToRole(RoleContext context, String role, Listener listener) {
    this.context = context;
    this.role = role;
    this.listener = listener;
  }

  public static ConnectionToRole open(RoleContext context, String role, Listener listener) {
    ConnectionToRole link = new ConnectionToRole(context, role, listener);
    link.connect();
    return link;
  }

  public boolean isConnected() {
    return client.isPresent();
  }

  /** Sends a request. Fails at once when there is no connection. */
  public void request(Element body, ReplyHandler handler) {
    if (client.isEmpty()) {
      handler.failed(absent());
      return;
    }
    CompletableFuture<Element> reply = new CompletableFuture<>();
    var _ =
        reply.whenComplete((answer, failure) -> {
          Runnable turn =
              failure == null
                  ? () -> handler.replied(answer)
                  : () -> handler.failed(reason(failure));
          context.loop().post("reply of " + role, turn);
        });
    client.get().send(body, reply);
  }

  @Override
  public void close() {
    closed = true;
    retry.ifPresent(EventLoop.Timer::cancel);
    client.ifPresent(AsyncClient::close);
    client = Optional.empty();
  }

  private void connect() {
    context.platform().aside("link-to-" + role, this::connectBlocking);
  }

  private void connectBlocking() {

    Forwarder forwarder = new Forwarder();
    try {
      AsyncClient connected = context.platform().connect(role, forwarder);
      context.loop().post("connection to " + role, () -> connected(connected, forwarder));
    } catch (IpcException e) {
      context.loop().post("no connection to " + role, this::retryLater);
    }
  }

  private void connected(AsyncClient connected, Forwarder forwarder) {
    if (closed) {
      connected.close();
      return;
    }
    if (forwarder.ended) {
      retryLater();
      return;
    }
    forwarder.begun = true;
    nextRetry = FIRST_RETRY;
    waited = Duration.ZERO;
    client = Optional.of(connected);
    listener.connected();
  }

  private void retryLater() {
    if (!closed) {
      Duration pause = max(nextRetry, min(waited.dividedBy(WAIT_PER_PAUSE), SLOWEST_RETRY));
      retry = Optional.of(context.loop().after(pause, "retry of " + role, this::connect));
      waited = waited.plus(pause);
      nextRetry = min(nextRetry.plus(nextRetry), LAST_RETRY);
    }
  }

  private void disconnected(IpcException reason) {
    if (!closed) {
      client = Optional.empty();
      listener.disconnected(reason);
      retryLater();
    }
  }

  private IpcException absent() {
    return new IpcException(
        IpcException.Kind.ABSENT,
        new IpcError(
            "not-connected",
            context.role() + " has no connection to " + role,
            "it is made again when " + role + " runs; see its log"));
  }

  private static IpcException reason(Throwable failure) {
    if (failure instanceof IpcException reason) {
      return reason;
    }
    throw new IllegalStateException("an answer failed in an unknown way", failure);
  }

  private final class Forwarder implements ClientListener {

    /**
     * Whether the listener was given this connection. A connection can break before that, and the
     * listener then gets no disconnect. Only the loop uses this field and {@code ended}.
     */
    private boolean begun;

    private boolean ended;

    @Override
    public void event(Element body) {
      context
          .loop()
          .post(
              "event of " + role,
              () -> {
                if (!closed) {
                  listener.event(body);
                }
              });
    }

    @Override
    public void closed(IpcException reason) {
      context
          .loop()
          .post(
              "end of " + role,
              () -> {
                ended = true;
                if (begun) {
                  disconnected(reason);
                }
              });
    }
  }
}
