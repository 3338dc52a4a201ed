package io.systole.daemons.messaging;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.messaging.MessagingIpcProtocol.Stay;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.jspecify.annotations.Nullable;

/**
 * Serves one connected process. Its requests run in order on a separate thread, so a process that
 * sends too fast delays only itself. The socket limits how many requests can be pending.
 */
final class MessagingClientSession {

  private final ConnectedClient peer;
  private final CompletableFuture<ClusterEngine> engine;
  private final SharedProcessGroups shared;
  private final BlockingQueue<Optional<IpcRequest>> asked = new LinkedBlockingQueue<>();
  private final ConcurrentSkipListMap<String, Joined> groups = new ConcurrentSkipListMap<>();
  private volatile boolean ended;

  private record Joined(Stay stay, ClusterEngine.Group group) {}

  private int unanswered;

  private MessagingClientSession(
      ConnectedClient peer, CompletableFuture<ClusterEngine> engine, SharedProcessGroups shared) {
    this.peer = peer;
    this.engine = engine;
    this.shared = shared;
  }

  static MessagingClientSession start(
      ConnectedClient peer, CompletableFuture<ClusterEngine> engine, SharedProcessGroups shared) {
    MessagingClientSession session = new MessagingClientSession(peer, engine, shared);
    Thread.ofVirtual().name("session-" + peer).start(session::run);
    return session;
  }

  ConnectedClient peer() {
    return peer;
  }

  boolean isMember() {
    return !groups.isEmpty();
  }

  Set<String> groups() {
    return groups.keySet();
  }

  void ask(IpcRequest request) {
    asked.add(Optional.of(request));
  }

  /** Pings the client, unless a ping is pending. Returns for how many intervals it was pending. */
  int probe() {
    if (unanswered == 0) {
      peer.latest(MessagingIpcProtocol.PROBE, Element.of(MessagingIpcProtocol.PROBE));
    }
    return unanswered++;
  }

  void answered() {
    unanswered = 0;
  }

  /** Leaves all groups, and drops the requests that have not run yet. */
  void end() {
    ended = true;
    asked.add(Optional.empty());
    leaveAll();
  }

  private void leaveAll() {
    for (String group = first(); group != null; group = first()) {
      Joined left = groups.remove(group);
      if (left != null) {
        left.group().close();
      }
    }
  }

  private @Nullable String first() {
    var entry = groups.firstEntry();
    return entry == null ? null : entry.getKey();
  }

  private void run() {
    try {
      for (Optional<IpcRequest> next = asked.take();
          next.isPresent() && !ended;
          next = asked.take()) {
        serve(next.get());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      leaveAll();
    }
  }

  private void serve(IpcRequest request) {
    Element body = request.body();
    try {
      switch (body.name()) {
        case MessagingIpcProtocol.JOIN -> join(MessagingIpcProtocol.stay(body));
        case MessagingIpcProtocol.LEAVE -> leave(MessagingIpcProtocol.stay(body));
        case MessagingIpcProtocol.EXPEL ->
            opened().expel(MessagingIpcProtocol.view(body), MessagingIpcProtocol.lost(body));
        default -> multicast(MessagingIpcProtocol.stay(body), MessagingIpcProtocol.payload(body));
      }
      request.reply(Element.of("ok"));
    } catch (MessagingIpcProtocol.MalformedException e) {
      request.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
    } catch (EngineException e) {
      request.fail(MessagingIpcProtocol.refused(e));
    }
  }

  private ClusterEngine opened() throws EngineException {
    try {
      return engine.join();
    } catch (CompletionException e) {
      throw new EngineException("the engine can't be opened: " + e.getCause(), e);
    }
  }

  private void join(Stay stay) throws EngineException {
    ClusterEngine.Group joined = shared.join(opened(), stay.group(), new Relay(stay));
    groups.put(stay.group(), new Joined(stay, joined));
    if (ended) {
      leaveAll();
    }
  }

  private void leave(Stay stay) {
    Joined left = groups.get(stay.group());
    if (left != null && left.stay().equals(stay) && groups.remove(stay.group(), left)) {
      left.group().close();
    }
  }

  private void multicast(Stay stay, Element payload) throws EngineException {
    Joined joined = groups.get(stay.group());
    if (joined == null || !joined.stay().equals(stay)) {
      throw new EngineException(
          peer.role() + " is not in group " + stay.group() + "; join it before you send to it");
    }
    joined.group().multicast(payload);
  }

  /** Forwards a group's events to the process, without ever waiting for the process. */
  private final class Relay implements EngineListener {

    private final Stay stay;

    Relay(Stay stay) {
      this.stay = stay;
    }

    @Override
    public void viewChanged(View view) {
      peer.event(MessagingIpcProtocol.view(stay, view));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      peer.event(MessagingIpcProtocol.message(stay, sender, message));
    }

    @Override
    public void disconnected(String reason) {
      groups.computeIfPresent(
          stay.group(), (_, joined) -> joined.stay().equals(stay) ? null : joined);
      peer.event(MessagingIpcProtocol.disconnected(stay, reason));
    }
  }
}
