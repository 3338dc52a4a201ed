package io.systole.daemons.remote;

import com.google.common.collect.ImmutableList;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.remote.TunnelMessage;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Serves the tools that run on one remote node. They get the access rights of the user whose name
 * is the node's name. Never blocks.
 */
public final class RemoteCommandTunnel {
  /** The roles that Systole's tools reach from a remote node. */
  public static final ImmutableList<String> ROLES =
      ImmutableList.of("cib", "attributes", "controller", "fencer");

  private static final int MAX_SESSIONS = 256;

  private final RoleContext context;
  private final String node;
  private final Consumer<TunnelMessage> out;
  private final Map<String, TunnelSession> sessions = new HashMap<>();
  private final OlderCibVersionEmulator versions = new OlderCibVersionEmulator();
  private boolean closed;

  public RemoteCommandTunnel(RoleContext context, String node, Consumer<TunnelMessage> out) {
    this.context = context;
    this.node = node;
    this.out = out;
  }

  public synchronized void received(TunnelMessage message) {
    String id = message.session();
    switch (message.operation()) {
      case "new" ->
          translator(message.server())
              .filter(_ -> !closed && sessions.size() < MAX_SESSIONS && !sessions.containsKey(id))
              .ifPresentOrElse(
                  translator ->
                      sessions.put(id, TunnelSession.open(context, node, id, translator, out)),
                  () -> out.accept(TunnelMessage.of("destroy", id)));
      case "request" ->
          Optional.ofNullable(sessions.get(id))
              .ifPresentOrElse(
                  session -> session.add(message),
                  () -> out.accept(TunnelMessage.of("destroy", id)));
      case "destroy" -> Optional.ofNullable(sessions.remove(id)).ifPresent(TunnelSession::finish);
      case "shutdown_req" ->
          sessions
              .computeIfAbsent(id, _ -> TunnelSession.open(context, node, id, this::shutDown, out))
              .add(TunnelMessage.request(id, "0", "root", Element.of("shutdown")));
      default -> context.log().fine(node + " has sent the unknown " + message.operation());
    }
  }

  public synchronized void close() {
    closed = true;
    sessions.values().forEach(TunnelSession::finish);
    sessions.clear();
  }

  private Optional<PacemakerDaemonEmulator> translator(String server) {
    return switch (server) {
      case "cib_ro", "cib_rw", "cib_shm" -> Optional.of(new CibTranslator(versions));
      case "attrd" -> Optional.of(new AttributeTranslator(node));
      case "crmd" -> Optional.of(new PacemakerControllerEmulator(node));
      case "stonith-ng" -> Optional.of(new PacemakerFencerEmulator());
      default ->
          ROLES.stream()
              .filter(role -> server.equals(TunnelMessage.NATIVE + role))
              .findFirst()
              .map(role -> new Unchanged(role, node));
    };
  }

  /**
   * Handles the remote node's request to shut down, which needs no access right. A node in
   * maintenance gets a refusal, so that it does not wait: no resource would be moved away.
   */
  private void shutDown(TunnelSession session, TunnelMessage request, Element body)
      throws IpcException {
    ClusterState cluster =
        ClusterSeenByRemoteNode.of(session.askAsCluster("cib", Element.of("query"))).cluster();
    long now = cluster.now();
    boolean managed =
        cluster.nodes().stream()
            .anyMatch(known -> known.name().equals(node) && !known.maintenance());
    if (managed) {
      Element _ =
          session.askAsCluster(
              "attributes",
              Element.of("update", "node", node, "name", "shutdown", "value", Long.toString(now))
                  .with("essential", "true"));
    }
    out.accept(TunnelMessage.of(managed ? "shutdown_ack" : "shutdown_nack", request.session()));
  }

  /** Passes the requests of Systole's own tools on without translation. */
  private record Unchanged(String role, String node) implements PacemakerDaemonEmulator {
    @Override
    public void requested(TunnelSession session, TunnelMessage request, Element body) {
      try {
        session.answer(request, session.ask(role, body));
      } catch (IpcException e) {
        IpcError why = e.error();
        session.answer(
            request,
            Element.of(
                "refused", "code", why.code(), "reason", why.reason(), "remedy", remedy(why)));
      }
    }

    private String remedy(IpcError why) {
      return why.code().endsWith("denied")
          ? "run this on a cluster node, or give this node a role there: systole acl user "
              + node
              + " ROLE"
          : why.remedy();
    }

    @Override
    public Optional<Element> event(Element body) {
      return Optional.of(body);
    }
  }
}
