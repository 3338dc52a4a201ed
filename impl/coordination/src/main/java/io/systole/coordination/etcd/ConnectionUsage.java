package io.systole.coordination.etcd;

import com.google.common.base.Suppliers;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Supplier;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * Tracks one connection's memory and timeouts for {@link ConnectionLimiter}, on the port's thread.
 */
final class ConnectionUsage {
  private final ConnectionLimiter all;
  private final Channel channel;

  /** Maps each running timeout, such as for the login, to its start time; oldest first. */
  private final LinkedHashMap<Object, Long> waits = new LinkedHashMap<>();

  /** The name in the client's certificate. It is read lazily, after the TLS handshake. */
  private final Supplier<Optional<String>> certifiedName =
      Suppliers.memoize(this::readCertifiedName);

  private Optional<String> user = Optional.empty();
  private long held;
  private long largeAnswerBytes;
  private int calls;
  private long activeNanos = System.nanoTime();
  private boolean closed;

  ConnectionUsage(ConnectionLimiter all, Channel channel) {
    this.all = all;
    this.channel = channel;
    await(this);
  }

  /** Records the authenticated user. {@code name} is empty if the port requires no login. */
  void admit(String name) {
    if (user.isEmpty()) {
      long bytes = held;
      charge(-bytes);
      user = Optional.of(name);
      stopWaiting(this);
      charge(bytes);
    }
  }

  void callBegins() {
    calls++;
    charge(EtcdServerLimits.CALL_BYTES);
  }

  void callEnds() {
    calls--;
    activeNanos = System.nanoTime();
    charge(-EtcdServerLimits.CALL_BYTES);
    if (user.isEmpty()) {
      stopWaiting(this);
      await(this);
    }
  }

  /**
   * Charges bytes to the port's memory budget, or refunds them if negative. If the budget is
   * exceeded, this connection or another one is closed.
   */
  void charge(long bytes) {
    if (!closed && bytes != 0) {
      held += bytes;
      all.charged(this, bytes);
    }
  }

  /** Like {@link #charge}, for a large answer that is encoded and not yet read. */
  void chargeLargeAnswer(long bytes) {
    if (!closed) {
      largeAnswerBytes += bytes;
      all.countLargeAnswer(bytes);
      charge(bytes);
    }
  }

  /** Starts a timeout for the client, such as for its login. A repeated call has no effect. */
  void await(Object reason) {
    waits.putIfAbsent(reason, System.nanoTime());
  }

  void stopWaiting(Object reason) {
    waits.remove(reason);
  }

  /** Closes the socket at once. An orderly close of TLS or HTTP/2 would wait for the client. */
  void close() {
    if (!closed) {
      closed = true;
      all.countLargeAnswer(-largeAnswerBytes);
      all.closed(this);
      ChannelHandlerContext first = channel.pipeline().firstContext();
      var _ = first == null ? channel.close() : first.close();
    }
  }

  Caller caller(String token, boolean needsLeader) {
    boolean local =
        channel.remoteAddress() instanceof InetSocketAddress address
            && address.getAddress().isLoopbackAddress();
    return new Caller(token, certifiedName.get(), local, needsLeader);
  }

  ConnectionLimiter all() {
    return all;
  }

  Optional<String> user() {
    return user;
  }

  long held() {
    return held;
  }

  /** Whether the connection holds much memory, and the server waits for the client. */
  boolean mayFreeMemory() {
    return held > ResponsePart.BYTES && !waits.isEmpty();
  }

  boolean hasCalls() {
    return calls > 0;
  }

  long idleNanos(long now) {
    return now - activeNanos;
  }

  /** How long the server has waited for the client to log in, send or read; 0 if not waiting. */
  long stalledNanos(long now) {
    return waits.isEmpty() ? 0 : now - waits.firstEntry().getValue();
  }

  @Override
  public String toString() {
    return channel.remoteAddress() + user.map(name -> " " + name).orElse("").stripTrailing();
  }

  private Optional<String> readCertifiedName() {
    SslHandler tls = channel.pipeline().get(SslHandler.class);
    if (tls == null) {
      return Optional.empty();
    }
    try {
      return new LdapName(tls.engine().getSession().getPeerPrincipal().getName())
          .getRdns().reversed().stream()
              .filter(part -> part.getType().equals("CN"))
              .map(part -> part.getValue().toString())
              .findFirst();
    } catch (SSLPeerUnverifiedException | InvalidNameException e) {
      return Optional.empty();
    }
  }
}
