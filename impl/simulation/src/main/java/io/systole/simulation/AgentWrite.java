package io.systole.simulation;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.agents.AgentCall;
import io.systole.agents.PausableTimeoutClock;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.simulation.engine.InProcessNetwork;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A database's agent stores a permanent attribute, as {@code pgsql} does: it calls the command
 * again until that succeeds. The command pauses the timeout while the CIB manager has it wait.
 */
final class AgentWrite {

  private static final Duration AGAIN = Duration.ofSeconds(1);
  private static final ImmutableSet<String> WAITS =
      ImmutableSet.of("awaits-fencing", "not-synchronised", "unknown-outcome");

  private final SimNode node;
  private final AgentCall call;
  private final PausableTimeoutClock pauses;
  private final Duration deadline;
  private final CompletableFuture<Boolean> written = new CompletableFuture<>();
  private final List<AsyncClient> connections = new ArrayList<>();

  private AgentWrite(SimNode node, AgentCall call) {
    this.node = node;
    this.call = call;
    this.pauses = new PausableTimeoutClock(() -> now().toNanos());
    this.deadline = now().plus(call.limits().timeout());
  }

  /** The write of a promotion, of a notification, or of the primary's monitor. */
  static Optional<AgentWrite> of(SimNode node, AgentCall call) {
    boolean writes =
        switch (call.action()) {
          case "promote", "notify" -> true;
          case "monitor" -> node.cluster().world().isRunning(node.name(), SimulatedCib.PRIMARY);
          default -> false;
        };
    return writes
            && node.cluster().theme() == Theme.SURVIVORS
            && call.resource().equals(SimulatedCib.CLONE)
        ? Optional.of(new AgentWrite(node, call))
        : Optional.empty();
  }

  PausableTimeoutClock pauses() {
    return pauses;
  }

  /** Reports false if the operation times out first, and nothing if it is killed. */
  void begin(Consumer<Boolean> ended) {
    command();
    watchTimeout();
    var _ = written.whenComplete((_, _) -> endCommand()).thenAccept(ended);
  }

  void kill() {
    written.cancel(false);
  }

  private void command() {
    Optional<AsyncClient> executor = node.connect(Role.EXECUTOR);
    Optional<AsyncClient> cib = node.connect(Role.CIB);
    Stream.of(executor, cib).flatMap(Optional::stream).forEach(connections::add);
    if (executor.isEmpty() || cib.isEmpty()) {
      failed();
      return;
    }
    var _ =
        executor
            .get()
            .requestAsync(Element.of("pause-timeout", "rsc", call.resource()))
            .whenComplete((_, _) -> send(cib.get()));
  }

  private void send(AsyncClient cib) {
    InProcessNetwork network = node.cluster().network();
    Set<NodeName> peers =
        Sets.filter(
            network.names(), peer -> network.isUp(peer) && !network.isCut(node.name(), peer));
    int id = network.names().asList().indexOf(node.name()) + 1;
    CibChange change =
        CibChange.of(ConfigurationClient.attribute(id, node.name(), "peers", peers.toString()));
    node.handovers().offer(change);
    var _ =
        cib.requestAsync(
                CibEditCodec.write(change)
                    .with("operation", call.action() + " of " + call.resource()))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                written.complete(true);
              } else if (Throwables.getRootCause(failure) instanceof IpcException e
                  && WAITS.contains(e.error().code())) {
                later(() -> send(cib));
              } else {
                failed();
              }
            });
  }

  private void failed() {
    endCommand();
    later(this::command);
  }

  private void endCommand() {
    List<AsyncClient> open = List.copyOf(connections);
    connections.clear();
    open.forEach(AsyncClient::close);
  }

  private void watchTimeout() {
    if (now().minusNanos(pauses.totalNanos()).compareTo(deadline) >= 0) {
      node.cluster().world().writeTimedOut(node.name(), call.action());
      written.complete(false);
    }
    later(this::watchTimeout);
  }

  private void later(Runnable action) {
    var _ =
        node.cluster()
            .network()
            .engine(node.name(), "agents")
            .after(
                AGAIN,
                () -> {
                  if (!written.isDone()) {
                    action.run();
                  }
                });
  }

  private Duration now() {
    return node.cluster().network().time().now();
  }
}
