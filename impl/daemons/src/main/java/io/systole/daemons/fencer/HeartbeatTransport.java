package io.systole.daemons.fencer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.node.config.NodeConfiguration;
import io.systole.xml.Element;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/**
 * Holds the UDP sockets and the process group that the option {@code recovery-on-evidence} needs.
 * The group exists only while the option is on. Unlike the fencer's other groups, it can fail
 * without ending the process. A worker thread makes the calls to the engine, in order.
 */
final class HeartbeatTransport {
  private static final String GROUP = "evidence";

  /** The UDP port for heartbeats with Corosync. The embedded engine uses its TCP port's number. */
  private static final int PORT_BESIDE_COROSYNC = 5404;

  private final RoleContext context;
  private final Executor worker;
  private final Listener listener;

  /** Only the worker uses this field and the next two. */
  private final List<DatagramTransport> sockets = new ArrayList<>();

  private Optional<ClusterEngine> engine = Optional.empty();
  private Optional<ClusterEngine.Group> group = Optional.empty();

  private boolean closed;

  /** Called on the event loop, except {@link #received}. */
  interface Listener {
    void viewChanged(View view, List<DatagramTransport> sockets);

    void delivered(NodeName sender, Element message);

    void received(byte[] datagram);

    void failed(String reason);
  }

  HeartbeatTransport(RoleContext context, Executor worker, Listener listener) {
    this.context = context;
    this.worker = worker;
    this.listener = listener;
  }

  void open() {
    worker.execute(this::connect);
  }

  void multicast(Element message) {
    worker.execute(() -> group.ifPresent(joined -> joined.multicast(message)));
  }

  /** Asks the engine to drop lost nodes. {@code ended} gets the reason if the engine refuses. */
  void expel(View view, ImmutableSortedSet<NodeName> lost, Consumer<Optional<String>> ended) {
    worker.execute(() -> {
      try {
        engine.orElseThrow().expel(view, lost);
        post(() -> ended.accept(Optional.empty()));
      } catch (EngineException e) {
        post(() -> ended.accept(Optional.of(String.valueOf(e.getMessage()))));
      }
    });
  }

  void setPatient(boolean patient, Runnable done, Runnable failed) {
    worker.execute(() -> {
      try {
        engine.orElseThrow().setPatient(patient);
        post(done);
      } catch (EngineException e) {
        context
            .log()
            .warning(
                "the engine's consensus time cannot be "
                    + (patient ? "raised: " : "restored: ")
                    + e.getMessage());
        post(failed);
      }
    });
  }

  void post(Runnable handler) {
    context
        .loop()
        .post(
            GROUP,
            () -> {
              if (!closed) {
                handler.run();
              }
            });
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
    worker.execute(() -> {
      sockets.forEach(DatagramTransport::close);
      engine.ifPresent(ClusterEngine::close);
    });
  }

  private void connect() {
    Optional<NodeConfiguration.Member> self = context.configuration().member();
    int port =
        self.map(NodeConfiguration.Member::port)
            .filter(own -> own > 0)
            .orElse(PORT_BESIDE_COROSYNC);
    try {
      openSockets(self.map(NodeConfiguration.Member::addresses).orElse(ImmutableList.of()), port);
      engine = Optional.of(context.openEngine());
      group = Optional.of(engine.get().join(GROUP, new Members(List.copyOf(sockets))));
    } catch (IOException e) {
      post(() -> listener.failed("UDP port " + port + " cannot be opened: " + e.getMessage()));
    } catch (EngineException e) {
      post(() -> listener.failed(String.valueOf(e.getMessage())));
    }
  }

  /** Opens a socket on each of this node's addresses. Fails only if none can be opened. */
  private void openSockets(List<String> hosts, int port) throws IOException {
    IOException failure = new IOException("this node has no address");
    for (String host : hosts) {
      try {
        sockets.add(context.platform().datagrams(host, port, listener::received));
      } catch (IOException e) {
        context.log().warning("heartbeats do not use the link of " + host + ": " + e.getMessage());
        failure = e;
      }
    }
    if (sockets.isEmpty()) {
      throw failure;
    }
  }

  private final class Members implements EngineListener {
    private final List<DatagramTransport> opened;

    Members(List<DatagramTransport> opened) {
      this.opened = opened;
    }

    @Override
    public void viewChanged(View view) {
      post(() -> listener.viewChanged(view, opened));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      post(() -> listener.delivered(sender, message));
    }

    @Override
    public void disconnected(String reason) {
      post(() -> listener.failed(reason));
    }
  }
}
