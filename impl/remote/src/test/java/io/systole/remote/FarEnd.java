package io.systole.remote;

import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.Streams;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/** The other end of one connection on loopback, which the test plays frame by frame. */
final class FarEnd implements AutoCloseable {

  static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("systole.test.patience", 120));

  /** Neither encrypts nor proves anything. */
  static final Handshake PLAIN =
      new Handshake() {
        @Override
        public Streams connect(Socket socket) throws IOException {
          return new Streams(socket.getInputStream(), socket.getOutputStream());
        }

        @Override
        public Streams accept(Socket socket) throws IOException {
          return connect(socket);
        }
      };

  private final ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  private Optional<Socket> accepted = Optional.empty();

  FarEnd() throws IOException {
    server.setSoTimeout((int) PATIENCE.toMillis());
  }

  /** Runs a call that waits for this end. */
  static <T> Future<T> aside(Callable<T> call) {
    FutureTask<T> task = new FutureTask<>(call);
    Thread.startVirtualThread(task);
    return task;
  }

  static <T> T result(Future<T> call) throws Exception {
    return call.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  static Throwable failure(Future<?> call) {
    return Objects.requireNonNull(
        assertThrows(ExecutionException.class, () -> result(call)).getCause());
  }

  InetSocketAddress address() {
    return (InetSocketAddress) server.getLocalSocketAddress();
  }

  /** The near end of the connection. */
  Socket dial() throws IOException {
    Socket near = new Socket(server.getInetAddress(), server.getLocalPort());
    near.setSoTimeout((int) PATIENCE.toMillis());
    return near;
  }

  Socket socket() throws IOException {
    if (accepted.isEmpty()) {
      accepted = Optional.of(server.accept());
      accepted.get().setSoTimeout((int) PATIENCE.toMillis());
      accepted.get().setTcpNoDelay(true);
    }
    return accepted.get();
  }

  /** Empty if the near end has closed the connection. */
  Optional<Element> read() throws IOException {
    return PacemakerFrames.read(socket().getInputStream(), XmlLimits.MESSAGE);
  }

  void send(Element message) throws IOException {
    PacemakerFrames.write(socket().getOutputStream(), 1, message);
  }

  @Override
  public void close() throws IOException {
    server.close();
    if (accepted.isPresent()) {
      accepted.get().close();
    }
  }
}
