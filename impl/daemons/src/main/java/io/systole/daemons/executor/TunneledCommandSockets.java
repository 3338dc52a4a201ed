package io.systole.daemons.executor;

import io.systole.daemons.remote.RemoteCommandTunnel;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.AccessPolicy;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerHandler;
import io.systole.ipc.ServerOptions;
import io.systole.remote.MessageChannel;
import io.systole.remote.TunnelMessage;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * On a remote node: offers tools the same sockets as a cluster node's daemons do, and tunnels their
 * requests to the host. Only the event loop may use this.
 */
final class TunneledCommandSockets {
  private static final IpcError NOT_CONNECTED =
      new IpcError(
          "not-connected",
          "the cluster is not connected to this remote node",
          "see 'systole status' on a cluster node");

  private final RoleContext context;
  private final List<IpcServer> servers = new ArrayList<>();
  private final Map<String, Session> sessions = new HashMap<>();
  private Optional<MessageChannel> channel = Optional.empty();
  private long requests;

  private record Session(ConnectedClient peer, Map<String, IpcRequest> waiting) {}

  TunneledCommandSockets(RoleContext context) throws IpcException {
    this.context = context;
    Optional<String> group = context.configuration().group();
    AccessPolicy access =
        group.isPresent() ? AccessPolicy.withGroup(group.get()) : AccessPolicy.ownerAndRoot();
    for (String role : RemoteCommandTunnel.ROLES) {
      servers.add(
          IpcServer.open(
              ServerOptions.of(context.socket(role), role, context.build()).with(access),
              new Handler(role)));
    }
  }

  /** Switches to another connection, and cuts off all sessions of the previous connection. */
  void use(Optional<MessageChannel> next) {
    sessions.values().forEach(session -> session.peer().cutOff(NOT_CONNECTED));
    sessions.clear();
    channel = next;
  }

  void received(TunnelMessage message) {
    Session session = sessions.get(message.session());
    if (session == null) {
      return;
    }
    switch (message.operation()) {
      case "event" -> message.body().ifPresent(session.peer()::event);
      case "response" -> {
        IpcRequest request = session.waiting().remove(message.id());
        if (request != null) {
          message.body().ifPresent(body -> answer(request, body));
        }
      }
      default -> session.peer().cutOff(NOT_CONNECTED);
    }
  }

  void close() {
    servers.forEach(IpcServer::close);
  }

  private static void answer(IpcRequest request, Element body) {
    if (body.is("refused")) {
      request.fail(
          new IpcError(
              body.attribute("code", "refused"),
              body.attribute("reason", ""),
              body.attribute("remedy", "")));
    } else {
      request.reply(body);
    }
  }

  private void send(TunnelMessage message) {
    channel.ifPresent(open -> open.send("notify", "0", message.element()));
  }

  private void forward(String role, IpcRequest request) {
    if (channel.isEmpty()) {
      request.fail(NOT_CONNECTED);
      return;
    }
    ConnectedClient peer = request.peer();
    String name = role + peer.number();
    if (!sessions.containsKey(name)) {
      send(TunnelMessage.opening(name, TunnelMessage.NATIVE + role));
    }
    String id = Long.toString(++requests);
    sessions
        .computeIfAbsent(name, _ -> new Session(peer, new HashMap<>()))
        .waiting()
        .put(id, request);
    send(TunnelMessage.request(name, id, peer.credentials().user(), request.body()));
  }

  private final class Handler implements ServerHandler {
    private final String role;

    Handler(String role) {
      this.role = role;
    }

    @Override
    public void requested(IpcRequest request) {
      context.loop().post("request of a tool", () -> forward(role, request));
    }

    @Override
    public void closed(ConnectedClient peer) {
      String name = role + peer.number();
      context
          .loop()
          .post(
              "end of a tool",
              () -> {
                if (sessions.remove(name) != null) {
                  send(TunnelMessage.of("destroy", name));
                }
              });
    }
  }
}
