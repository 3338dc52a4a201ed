package io.systole.daemons.executor;

import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorInvariants;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The host's side of one remote node: the connection, and the handling of that node's orders. Only
 * the event loop may use this.
 *
 * <p>On connecting, the host sends {@code <join>} to ask the remote daemon to execute orders
 * itself. If the daemon cannot, the host runs the executor's machine and sends single agent calls.
 * Without a connection, orders are recorded as failed.
 */
final class HostedRemoteNode {
  private final RoleContext context;
  private final RemoteNodes.Local local;
  private final RemoteRelay.Parts parts;
  private final Reports reports = new Reports();
  private final List<CompletableFuture<Boolean>> awaitingIdle = new ArrayList<>();
  private NodeExecutor executor;
  private boolean closed;

  /** Continues from the state in the journal. */
  HostedRemoteNode(
      RoleContext context, RemoteNodes.Local local, RemoteRelay.Parts parts, long lastCallId) {
    this.context = context;
    this.local = local;
    this.parts = parts;
    ExecutorState state = parts.store().recall(initial(lastCallId));
    this.executor =
        parts.store().isCopy()
            ? new RemoteRelay(context, parts, state, reports)
            : shell(state, new ExecutorEvent.Reconnected(own().nowMillis()));
    catchUp();
  }

  NodeExecutor executor() {
    return executor;
  }

  RemoteConnection connection() {
    return parts.connection();
  }

  /** Connects, and offers to use the remote daemon's own executor if it has one. */
  void connect(OperationOrder order, Runnable lost) {
    boolean starts = order.operation().task() == Task.START;
    dial(new RemoteDialer(context, order, starts, Optional.of(join())), lost);
  }

  /**
   * Reconnects after the host's executor has restarted. If the remote node was executing orders
   * itself, the host asks to continue that session.
   */
  void resume(OperationOrder order, Runnable lost) {
    Optional<Element> join =
        Optional.of(join().with(RelayMessages.RESUME, "true"))
            .filter(_ -> executor instanceof RemoteRelay);
    dial(new RemoteDialer(context, order, false, join), lost);
    Runnable check =
        () -> {
          if (executor instanceof RemoteRelay relay && !relay.hasJoined()) {
            disconnect();
          }
        };
    var _ = connection().connected().thenRun(() -> context.loop().post("resumed", check));
  }

  /** Closes the connection. Running operations fail, although their agents keep running. */
  void disconnect() {
    connection().close();
    if (!closed && executor instanceof RemoteRelay relay) {
      relay.close();
      ExecutorEvent lost = new ExecutorEvent.ConnectionLost(own().nowMillis());
      ExecutorState state = checked(relay.state(), lost);
      parts.store().replace(state, /* isCopy= */ false);
      executor = shell(state, lost);
      catchUp();
      relay.unanswered().forEach(executor::requested);
      reports.callEnded();
    }
  }

  /** Completes on the event loop when only recurring operations run or wait. */
  CompletableFuture<Boolean> idle() {
    CompletableFuture<Boolean> idle = new CompletableFuture<>();
    awaitingIdle.add(idle);
    reportIdle();
    return idle;
  }

  /** Closes the executor and its journal, so that nothing more is reported. Stays connected. */
  void close() {
    closed = true;
    executor.close();
    parts.store().close();
  }

  private void dial(RemoteDialer dialer, Runnable lost) {
    Runnable ended =
        () -> {
          if (!closed) {
            disconnect();
            lost.run();
          }
        };
    connection()
        .connect(
            dialer,
            news -> context.loop().post("news of a remote node", () -> received(news)),
            () -> context.loop().post("lost connection", ended));
  }

  private void received(Element news) {
    if (closed || (connection().isLost() && executor instanceof ExecutorShell)) {
      return;
    }
    if (executor instanceof ExecutorShell shell) {
      // Fail the orders that arrived before the node was connected. A correct plan sends none.
      var _ = shell.take(new ExecutorEvent.ConnectionLost(own().nowMillis()));
      shell.close();
      executor = new RemoteRelay(context, parts, initial(shell.state().lastCallId()), reports);
      catchUp();
    }
    try {
      ((RemoteRelay) executor).received(news);
    } catch (XmlException e) {
      context.log().warning(parts.node() + " is disconnected: " + e.getMessage());
      disconnect();
    }
  }

  /** Returns the remote node's reported state, or an empty state if it breaks an invariant. */
  private ExecutorState checked(ExecutorState copy, ExecutorEvent lost) {
    if (ExecutorInvariants.ALL.broken(new ExecutorMachine().step(copy, lost).state()).isEmpty()) {
      return copy;
    }
    context.log().warning(parts.node() + " has reported an impossible state, which is dropped");
    return initial(copy.lastCallId());
  }

  private ExecutorShell shell(ExecutorState state, ExecutorEvent first) {
    PacemakerRemoteAgentRunner agents =
        new PacemakerRemoteAgentRunner(connection(), context.platform());
    RunningAgents.Site site =
        new RunningAgents.Site(
            (_, call) -> agents.start(call),
            local.descriptions(),
            Optional.empty(),
            connection()::watcher,
            Secrets.remembered(context.configuration()));
    NodeName node = parts.node();
    ExecutorShell shell =
        new ExecutorShell(
            context,
            ExecutorShell.Parts.untraced(context, node, parts.store(), state, site),
            reports);
    var _ = shell.take(first);
    return shell;
  }

  private void catchUp() {
    executor.epochSeen(epoch());
    executor.watchesWanted(own().state().watches().wanted());
  }

  private Element join() {
    return RelayMessages.join(context.node(), epoch(), executor.state().lastCallId());
  }

  private ExecutorState initial(long lastCallId) {
    return ExecutorState.initial(epoch(), NodeActionLimits.OF_REMOTE_NODE).withLastCall(lastCallId);
  }

  private Epoch epoch() {
    return own().state().epoch();
  }

  private ExecutorShell own() {
    return local.executor().get();
  }

  private void reportIdle() {
    while (!awaitingIdle.isEmpty() && !executor.state().isBusy()) {
      awaitingIdle.removeFirst().complete(true);
    }
  }

  private final class Reports implements NodeExecutor.Listener {
    @Override
    public void publish(Element executed) {
      local.listener().publish(executed);
    }

    @Override
    public void callEnded() {
      reportIdle();
      local.listener().callEnded();
    }
  }
}
