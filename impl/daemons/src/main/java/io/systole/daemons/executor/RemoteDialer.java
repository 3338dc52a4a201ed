package io.systole.daemons.executor;

import com.google.common.collect.Comparators;
import com.google.common.primitives.Ints;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.daemons.remote.RemoteCommandTunnel;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.access.RemoteTls;
import io.systole.protocol.executor.OperationOrder;
import io.systole.remote.Handshake;
import io.systole.remote.LrmdProtocol;
import io.systole.remote.RemoteExecutorConnection;
import io.systole.xml.Element;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tries to reach a remote node, with growing pauses, until the timeout of the order is over.
 *
 * @param starts whether this connection brings the node online; false if the connection migrates
 *     from another host, or if this executor has restarted
 * @param join a request that the remote node use its own executor, if it has one
 */
public record RemoteDialer(
    RoleContext context, OperationOrder order, boolean starts, Optional<Element> join) {
  private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
  private static final int MAX_PORT = 65_535;

  /** Connects, and completes {@code link}. Gives up if other code completes the link first. */
  void dial(CompletableFuture<RemoteExecutorConnection> link, Consumer<Element> news) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(order.timeoutMillis());
    CountDownLatch over = new CountDownLatch(1);
    var _ = link.whenComplete((_, _) -> over.countDown());
    // An overall deadline: a peer that sends byte by byte would evade the socket's timeouts.
    var _ =
        context
            .loop()
            .after(
                Duration.ofMillis(order.timeoutMillis()),
                "end of connecting",
                () -> link.completeExceptionally(new IOException(failure("no answer"))));
    Duration pause = FIRST_PAUSE;
    do {
      pause = Comparators.min(pause.multipliedBy(2), LONGEST_PAUSE);
      try {
        attempt(link, news);
      } catch (Handshake.RejectedException e) {
        link.completeExceptionally(new Handshake.RejectedException(failure(e.getMessage()), e));
      } catch (IOException e) {
        if (end - System.nanoTime() < pause.plus(FIRST_PAUSE).toNanos()) {
          link.completeExceptionally(new IOException(failure(e.getMessage()), e));
        }
      }
    } while (!Uninterruptibles.awaitUninterruptibly(over, pause));
  }

  private void attempt(CompletableFuture<RemoteExecutorConnection> link, Consumer<Element> news)
      throws IOException {
    Integer port = Ints.tryParse(port().strip());
    if (port == null || port < 1 || port > MAX_PORT) {
      throw new Handshake.RejectedException("a port is a number from 1 to " + MAX_PORT, null);
    }
    Handshake handshake = RemoteTls.handshake(context.configuration().remoteNodes());
    InetSocketAddress address = new InetSocketAddress(InetAddress.getByName(host()), port);
    RemoteExecutorConnection made =
        RemoteExecutorConnection.connect(address, handshake, RemoteExecutorConnection.PATIENCE);
    if (!link.isDone()) {
      RemoteCommandTunnel tunnel =
          new RemoteCommandTunnel(context, order.resource(), made::forward);
      var _ = made.ended().thenRun(tunnel::close);
      String state = made.register("systole-" + context.node(), join, tunnel::received, news);
      try {
        RemoteStartState.record(context, order.resource(), starts ? state : "");
      } catch (IOException e) {
        made.close(String.valueOf(e.getMessage()));
        throw e;
      }
    }
    if (!link.complete(made)) {
      made.close("it is not wanted any more");
    }
  }

  private String failure(@Nullable String cause) {
    return "can't connect to " + host() + " port " + port() + ": " + cause;
  }

  private String host() {
    return order
        .parameters()
        .getOrDefault("addr", order.parameters().getOrDefault("server", order.resource()));
  }

  private String port() {
    return order.parameters().getOrDefault("port", Integer.toString(LrmdProtocol.PORT));
  }
}
