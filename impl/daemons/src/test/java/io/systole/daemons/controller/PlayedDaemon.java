package io.systole.daemons.controller;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.ipc.IpcServer;
import io.systole.ipc.ServerOptions;
import io.systole.testing.roles.HeldTimers;
import io.systole.testing.roles.Inbox;
import io.systole.testing.roles.RoleNode;
import io.systole.xml.Element;
import java.util.Optional;

/** A daemon's real socket, at which the test answers. */
public final class PlayedDaemon implements AutoCloseable {

  private final Inbox<IpcRequest> requests = new Inbox<>();
  private final IpcServer server;
  private final HeldTimers timers;
  private final String retry;
  private Optional<ConnectedClient> client = Optional.empty();

  /** The node's roles connect without a pause while this daemon listens. */
  public PlayedDaemon(RoleNode node, String role) throws IpcException {
    this.server = IpcServer.open(ServerOptions.of(node.socket(role), role, "test"), requests::add);
    this.timers = node.timers();
    this.retry = "retry of " + role;
    timers.skip(retry);
  }

  /** The next request, which has to have that name. */
  IpcRequest asked(String name) throws InterruptedException {
    IpcRequest request = requests.next();
    assertEquals(name, request.body().name());
    client = Optional.of(request.peer());
    return request;
  }

  /** Answers the next request, and returns it. */
  public Element answer(String name, Element answer) throws InterruptedException {
    IpcRequest request = asked(name);
    request.reply(answer);
    return request.body();
  }

  /** Fails the next request with the reason "no", and returns it. */
  Element refuse(String name, String code) throws InterruptedException {
    IpcRequest request = asked(name);
    request.fail(new IpcError(code, "no", "ask again"));
    return request.body();
  }

  /** Sends an event to the client that asked last. */
  public void tell(Element event) {
    client.orElseThrow().event(event);
  }

  @Override
  public void close() {
    timers.hold(retry);
    server.close();
  }
}
