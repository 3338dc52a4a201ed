package io.systole.daemons.remote;

import io.systole.node.access.LoginThrottle;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import jdk.net.ExtendedSocketOptions;

/** Listens at one port, and serves each connection on a thread of its own. */
final class RemoteListener implements AutoCloseable {

  /** With these TCP keepalive settings, a dead peer is noticed after two minutes. */
  private static final int KEEPALIVE_IDLE_SECONDS = 60;

  private static final int KEEPALIVE_INTERVAL_SECONDS = 10;
  private static final int KEEPALIVE_PROBES = 6;

  /** Numbers the sessions. It starts high, so that no local client has the same number. */
  private static final AtomicLong NUMBERS = new AtomicLong(1L << 40);

  private final ServerSocket server;
  private final RemoteSession.Shared shared;
  private final Set<Socket> open = ConcurrentHashMap.newKeySet();

  private RemoteListener(ServerSocket server, RemoteSession.Shared shared) {
    this.server = server;
    this.shared = shared;
  }

  static RemoteListener start(ServerSocket server, RemoteSession.Shared shared) {
    RemoteListener listener = new RemoteListener(server, shared);
    Thread.ofVirtual().name("remote-accept").start(listener::acceptAll);
    return listener;
  }

  int port() {
    return server.getLocalPort();
  }

  @Override
  public void close() {
    try {
      server.close();
      for (Socket socket : open) {
        socket.close();
      }
    } catch (IOException e) {
      shared.log().log(
          Level.WARNING,
          "the port {0} was not closed in order: {1}",
          new Object[] {Integer.toString(port()), e});
    }
  }

  private void acceptAll() {
    while (!server.isClosed()) {
      try {
        serve(server.accept());
      } catch (IOException e) {
        if (!server.isClosed()) {
          shared.log().log(Level.WARNING, "a remote connection was not accepted: {0}", e);
        }
      }
    }
  }

  private void serve(Socket socket) throws IOException {
    Optional<LoginThrottle.Place> place = shared.login().place(socket.getInetAddress());
    if (place.isEmpty()) {
      socket.close();
      return;
    }
    socket.setTcpNoDelay(true);
    keepAlive(socket);
    open.add(socket);
    RemoteSession session =
        new RemoteSession(socket, place.get(), NUMBERS.incrementAndGet(), shared);
    Thread.ofVirtual()
        .name("remote-" + session.number())
        .start(() -> {
          session.run();
          open.remove(socket);
        });
  }

  @SuppressForbidden("java.base has no way to say how soon a dead peer is noticed")
  private static void keepAlive(Socket socket) throws IOException {
    socket.setKeepAlive(true);
    if (socket.supportedOptions().contains(ExtendedSocketOptions.TCP_KEEPIDLE)) {
      socket.setOption(ExtendedSocketOptions.TCP_KEEPIDLE, KEEPALIVE_IDLE_SECONDS);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPINTERVAL, KEEPALIVE_INTERVAL_SECONDS);
      socket.setOption(ExtendedSocketOptions.TCP_KEEPCOUNT, KEEPALIVE_PROBES);
    }
  }
}
