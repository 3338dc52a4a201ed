package io.systole.daemons.executor;

import io.systole.daemons.remote.PendingHandshakes;
import io.systole.daemons.runtime.AgentRunnerFactory;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.supervisor.LogRotation;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.RemoteTls;
import io.systole.node.config.NodeConfiguration;
import io.systole.posix.PrivateFiles;
import io.systole.remote.Handshake;
import io.systole.remote.MessageChannel;
import io.systole.remote.RemoteExecutorConnection;
import java.io.Closeable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.Optional;
import java.util.logging.Level;

/**
 * {@code systoled remote}: accepts the connections of cluster nodes for a {@link RemoteExecutor}.
 */
public final class RemoteExecutorRole implements Role {
  public static final String NAME = "remote";

  private final Runnable ended;
  private final Binder binder;
  private final PendingHandshakes<Socket> handshakes = new PendingHandshakes<>();
  private volatile Optional<Parts> parts = Optional.empty();

  private record Parts(
      RoleContext context,
      ServerSocket server,
      RemoteNodeRequestHandler requests,
      OperationTimeoutPauses pauses) {}

  @FunctionalInterface
  interface Binder {
    ServerSocket bind(int port, int backlog, InetAddress address) throws IOException;
  }

  /**
   * @param ended runs when the process may end
   */
  public RemoteExecutorRole(Runnable ended) {
    this(ended, ServerSocket::new);
  }

  RemoteExecutorRole(Runnable ended, Binder binder) {
    this.ended = ended;
    this.binder = binder;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext context) throws RoleException {
    NodeConfiguration.Member self = context.configuration().member().orElseThrow();
    try {
      Handshake _ = RemoteTls.handshake(context.configuration().remoteNodes());
      PrivateFiles.folder(AgentRunnerFactory.memory(context));
      ServerSocket server =
          binder.bind(
              self.port(), PendingHandshakes.MAX_TOTAL, InetAddress.getByName(self.address()));
      RemoteExecutor executor = new RemoteExecutor(context);
      Parts begun =
          new Parts(
              context,
              server,
              new RemoteNodeRequestHandler(context, ended, executor),
              executor.pauses());
      parts = Optional.of(begun);
      LogRotation.begin(context);
      Thread.ofVirtual().name("remote-listener").start(() -> listen(begun));
    } catch (Handshake.RejectedException e) {
      throw RoleException.misconfigured(String.valueOf(e.getMessage()), e);
    } catch (IOException | IpcException e) {
      throw new RoleException(
          "can't serve " + self.address() + " port " + self.port() + ": " + e.getMessage(), e);
    }
  }

  /** Asks the cluster to move all resources away. Any thread may call this. */
  public void askStop() {
    parts.ifPresentOrElse(p -> p.context().loop().post("stop", p.requests()::leave), ended);
  }

  @Override
  public void requested(IpcRequest request) {
    if (request.body().is(OperationTimeoutPauses.REQUEST)) {
      parts.orElseThrow().pauses().requested(request);
    } else {
      request.fail(IpcError.unknownRequest(NAME, request.body().name()));
    }
  }

  @Override
  public void closed(ConnectedClient peer) {
    parts.ifPresent(p -> p.pauses().closed(peer));
  }

  @Override
  public void stop() {
    parts.ifPresent(p -> {
      close(p, p.server());
      p.requests().close();
    });
  }

  private void listen(Parts p) {
    try {
      while (true) {
        Socket socket = p.server().accept();
        handshakes.add(socket.getInetAddress(), socket).ifPresent(oldest -> close(p, oldest));
        Thread.ofVirtual()
            .name("remote-reader")
            .start(() -> admit(p, socket).ifPresent(channel -> serve(p, channel)));
      }
    } catch (IOException e) {
      if (!p.server().isClosed()) {
        p.context().fatal(e);
      }
    }
  }

  private Optional<MessageChannel> admit(Parts p, Socket socket) {
    EventLoop.Timer limit =
        p.context()
            .loop()
            .after(RemoteExecutorConnection.PATIENCE, "end of handshake", () -> close(p, socket));
    try {
      Handshake handshake = RemoteTls.handshake(p.context().configuration().remoteNodes());
      return Optional.of(MessageChannel.open(socket, handshake.accept(socket)));
    } catch (IOException e) {
      p.context().log().warning(socket.getRemoteSocketAddress() + " is refused: " + e.getMessage());
      close(p, socket);
      return Optional.empty();
    } finally {
      limit.cancel();
      handshakes.remove(socket);
    }
  }

  private static void serve(Parts p, MessageChannel channel) {
    EventLoop loop = p.context().loop();
    channel.receive(message -> loop.post("request", () -> p.requests().received(channel, message)));
    loop.post("end of connection", () -> p.requests().disconnected(channel));
  }

  private static void close(Parts p, Closeable socket) {
    try {
      socket.close();
    } catch (IOException e) {
      p.context().log().log(Level.FINE, "a socket was not closed in order", e);
    }
  }
}
