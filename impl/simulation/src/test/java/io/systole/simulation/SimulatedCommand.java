package io.systole.simulation;

import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.Session;
import io.systole.admin.access.WaitForClusterState;
import io.systole.admin.agents.AgentCatalog;
import io.systole.admin.cib.CibRefusalMapper;
import io.systole.admin.status.WaitForIdle;
import io.systole.agents.AgentSettings;
import io.systole.cib.CibException;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.history.RunningOperations;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.IpcException;
import io.systole.xml.Element;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The session of a real command on a simulated node. The simulation runs while the command waits. A
 * step is the moment before or after a change, or a new set of running operations during a wait.
 */
final class SimulatedCommand extends Session implements CibAccess {
  private static final Duration TICK = Duration.ofMillis(100);
  private static final Duration ANSWER = Duration.ofSeconds(30);

  /** It replaces the command's own limit, which is also the lifetime of its temporary change. */
  private static final Duration LONGEST_WAIT = Duration.ofMinutes(10);

  private final RecordedCluster cluster;
  private final SimNode node;
  private final AsyncClient connection;
  private final Consumer<SimulatedCommand> step;
  private boolean stopped;

  /** Leaves the code of a command that runs no more. */
  static final class Stopped extends RuntimeException {}

  SimulatedCommand(RecordedCluster cluster, SimNode node, Consumer<SimulatedCommand> step) {
    super(Path.of("no-node"), new Caller("systole", _ -> "", false, _ -> {}));
    this.cluster = cluster;
    this.node = node;
    this.connection = node.connect(Role.CIB).orElseThrow();
    this.step = step;
  }

  /** The command sends nothing more. Its connection stays open until {@link #close}. */
  void stop() {
    stopped = true;
  }

  @Override
  public void close() {
    connection.close();
  }

  @Override
  public CibAccess cib() {
    return this;
  }

  @Override
  public AgentCatalog agentCatalog() {
    return new AgentCatalog(() -> AgentSettings.standard(Path.of("no-agents")));
  }

  @Override
  public Runnable onSignal(Runnable task) {
    return () -> {};
  }

  @Override
  public boolean isLive() {
    return true;
  }

  @Override
  public Element query(Element query) throws AdminException {
    return ask(query);
  }

  @Override
  public Element change(Element change) throws AdminException {
    if (change.has("dry-run")) {
      return ask(change);
    }
    step.accept(this);
    try {
      node.handovers().offer(CibEditCodec.readChange(change));
    } catch (CibException e) {
      throw new AssertionError(e);
    }
    Element changed = ask(change);
    step.accept(this);
    return changed;
  }

  @Override
  public Element await(WaitForClusterState wait) throws AdminException {
    Set<String> primitives = ((WaitForIdle.Settled) wait).primitives();
    List<?> running = List.of();
    for (Duration left = LONGEST_WAIT; left.isPositive(); left = left.minus(TICK.multipliedBy(5))) {
      Element cib = query("");
      if (!running.equals(RunningOperations.in(cib))) {
        running = RunningOperations.in(cib);
        step.accept(this);
      }
      if (running.isEmpty()
          && WaitForIdle.work(cib, Optional.of(primitives)) == WaitForIdle.Work.NONE) {
        return cib;
      }
      cluster.run().runFor(TICK.multipliedBy(5));
    }
    throw new AdminException(AdminException.Kind.TIMEOUT, "the cluster has still work to do", "");
  }

  private Element ask(Element request) throws AdminException {
    if (stopped) {
      throw new Stopped();
    }
    CompletableFuture<Element> answer = connection.requestAsync(request);
    for (Duration left = ANSWER; left.isPositive() && !answer.isDone(); left = left.minus(TICK)) {
      cluster.run().runFor(TICK);
    }
    if (answer.isDone() && !answer.isCompletedExceptionally()) {
      return answer.join();
    }
    throw answer.isDone() && answer.exceptionNow() instanceof IpcException refusal
        ? new AdminException(
            CibRefusalMapper.kind(refusal.error().code()), refusal.error().reason(), "")
        : new AdminException(AdminException.Kind.DISCONNECTED, "no answer", "");
  }
}
