package io.systole.daemons.messaging;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;

/**
 * Owns the node's embedded engine, and lets the node's other processes join groups through it. A
 * process that ends leaves its groups at once. A stopped or stuck process that does not answer for
 * {@link #CLIENT_TIMEOUT} is removed from its groups and cut off, which it notices when it resumes.
 * When the engine is lost, this process ends, and the node leaves the cluster.
 */
public final class MessagingRole implements Role {

  public static final String NAME = MessagingIpcProtocol.ROLE;

  /** How long a process may be silent before it is removed from its groups. */
  public static final Duration CLIENT_TIMEOUT = Duration.ofSeconds(5);

  /** The role's own group, through which it learns of views and of the engine's end. */
  private static final String OWN_GROUP = "messaging";

  private static final int PROBES_PER_TIMEOUT = 5;

  private final Opener opener;
  private final Duration clientTimeout;
  private final TreeMap<Long, MessagingClientSession> sessions = new TreeMap<>();
  private final CompletableFuture<ClusterEngine> engine = new CompletableFuture<>();
  private final SharedProcessGroups shared = new SharedProcessGroups();
  private volatile Optional<View> view = Optional.empty();
  private volatile boolean stopping;
  private Optional<RoleContext> context = Optional.empty();

  /** Opens the engine, which may take long. */
  @FunctionalInterface
  interface Opener {
    ClusterEngine open(NodeConfiguration configuration) throws EngineException;
  }

  public MessagingRole() {
    this(ConfiguredEngineFactory::openEmbedded, CLIENT_TIMEOUT);
  }

  MessagingRole(Opener opener, Duration clientTimeout) {
    this.opener = opener;
    this.clientTimeout = clientTimeout;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext started) throws RoleException {
    context = Optional.of(started);
    try {
      // Report configuration errors before anything waits for the network.
      var _ = ConfiguredEngineFactory.options(started.configuration());
    } catch (EngineException e) {
      String message = String.valueOf(e.getMessage());
      // An unknown host name may resolve later, so it is no configuration error.
      throw e.getCause() instanceof UnknownHostException
          ? new RoleException(message, e)
          : RoleException.misconfigured(message, e);
    }
    Thread.ofPlatform().daemon().name("open-engine").start(() -> open(started));
    var _ =
        started
            .loop()
            .every(clientTimeout.dividedBy(PROBES_PER_TIMEOUT), "probe of clients", this::probe);
  }

  private void open(RoleContext started) {
    try {
      ClusterEngine opened = opener.open(started.configuration());
      engine.complete(opened);
      if (stopping) {
        opened.close();
        return;
      }
      var _ = opened.join(OWN_GROUP, new Own(started));
    } catch (EngineException e) {
      engine.completeExceptionally(e);
      started.fatal(e);
    }
  }

  @Override
  public void requested(IpcRequest request) {
    MessagingClientSession session =
        sessions.computeIfAbsent(
            request.peer().number(),
            _ -> MessagingClientSession.start(request.peer(), engine, shared));
    switch (request.body().name()) {
      case MessagingIpcProtocol.ALIVE -> {
        session.answered();
        request.reply(Element.of("ok"));
      }
      case MessagingIpcProtocol.STATE ->
          request.reply(MessagingIpcProtocol.state(context().node(), view, strangers()));
      case MessagingIpcProtocol.JOIN,
          MessagingIpcProtocol.LEAVE,
          MessagingIpcProtocol.MULTICAST,
          MessagingIpcProtocol.EXPEL ->
          session.ask(request);
      default -> request.fail(IpcError.unknownRequest(name(), request.body().name()));
    }
  }

  private ImmutableSortedSet<String> strangers() {
    return engine.isDone() && !engine.isCompletedExceptionally()
        ? engine.join().strangers()
        : ImmutableSortedSet.of();
  }

  @Override
  public void closed(ConnectedClient peer) {
    MessagingClientSession session = sessions.remove(peer.number());
    if (session != null) {
      session.end();
    }
  }

  @Override
  public void stop() {
    stopping = true;
    sessions.values().forEach(MessagingClientSession::end);
    sessions.clear();
    if (engine.isDone() && !engine.isCompletedExceptionally()) {
      engine.join().close();
    }
  }

  /**
   * Drops clients that do not answer pings. It counts checks instead of time, because after a pause
   * of this process the answers may still be waiting to be read.
   */
  private void probe() {
    for (MessagingClientSession session : sessions.values()) {
      if (session.isMember() && session.probe() > PROBES_PER_TIMEOUT) {
        drop(session);
      }
    }
  }

  private void drop(MessagingClientSession session) {
    context()
        .log()
        .warning(
            session.peer().role()
                + " did not answer for "
                + clientTimeout.toMillis()
                + " ms and is put out of its groups "
                + session.groups());
    session.end();
    session
        .peer()
        .cutOff(
            new IpcError(
                "client-timeout",
                "this process did not answer for " + clientTimeout.toMillis() + " ms",
                "connect and join again; see whether it was stopped, or stuck"));
  }

  private RoleContext context() {
    return context.orElseThrow();
  }

  /** Listens to {@code OWN_GROUP}: logs each view, and ends the process if the engine is lost. */
  private final class Own implements EngineListener {

    private final RoleContext started;

    Own(RoleContext started) {
      this.started = started;
    }

    @Override
    public void viewChanged(View changed) {
      view = Optional.of(changed);
      started.log().log(
          Level.INFO,
          "view {0}: nodes {1}, {2}",
          new Object[] {
            changed.id(),
            changed.nodes(),
            changed.quorate() ? "quorate" : "not quorate, needed are " + changed.quorum()
          });
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      started.log().log(Level.FINE, "{0} sent {1}", new Object[] {sender, message.name()});
    }

    @Override
    public void disconnected(String reason) {
      if (!stopping) {
        started.fatal(new EngineException("the cluster engine is lost: " + reason));
      }
    }
  }
}
