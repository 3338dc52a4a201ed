package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.NodeState;
import io.systole.cib.resources.RemoteConnections;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.EpochAnnouncementListener;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.Role;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.Subscribers;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.node.secrets.Secrets;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorInvariants;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.HistoryInCibFormat;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The role {@code executor}: runs the DC's orders, and reports the results. {@link ExecutorMachine}
 * makes all decisions.
 */
public final class ExecutorRole implements Role {

  public static final String NAME = "executor";

  /**
   * After a restart, the executor probes its resources again. A request for the history waits at
   * most this long for those probes, so that a hanging probe cannot keep the node out of the
   * cluster.
   */
  private static final Duration MAX_HISTORY_WAIT = Duration.ofSeconds(10);

  private final Supplier<RemoteConnection> connections;
  private final Subscribers subscribers = new Subscribers();

  private final OperationTimeoutPauses pauses = new OperationTimeoutPauses();
  private final List<IpcRequest> finishing = new ArrayList<>();

  /**
   * Requests for the history. They wait while the executor probes its resources again, so that the
   * DC receives no outdated result.
   */
  private final List<IpcRequest> awaitingHistory = new ArrayList<>();

  /** Whether all orders are refused, so that no resource starts while the node shuts down. */
  private boolean closed;

  private boolean controllerSeen;
  private boolean historyOverdue;
  private Optional<Parts> parts = Optional.empty();

  private record Parts(
      NodeName node,
      EventLoop loop,
      ExecutorShell local,
      RemoteNodes remote,
      EpochAnnouncementListener epochs) {}

  public ExecutorRole() {
    this(TlsRemoteConnection::new);
  }

  public ExecutorRole(Supplier<RemoteConnection> connections) {
    this.connections = connections;
  }

  @Override
  public String name() {
    return NAME;
  }

  @Override
  public void start(RoleContext context) throws RoleException {
    Platform platform = context.platform();
    ExecutorJournalFile store =
        ExecutorJournalFile.ofNode(
            platform.disk(), context.configuration(), platform.runId(), context.log());
    ExecutorState state =
        store.recall(
            ExecutorState.initial(
                new Epoch(0, context.node()),
                NodeActionLimits.PER_PROCESSOR * platform.processors()));
    AgentPrograms agents = platform.agents();
    RunningAgentMarkers open = RunningAgentMarkers.afterKillingLeftovers(context, agents, state);
    AgentMetadataCache descriptions = new AgentMetadataCache(agents, context);
    Reports reports = new Reports();
    RemoteNodes remote =
        new RemoteNodes(
            context,
            new RemoteNodes.Local(descriptions, reports, () -> parts().local()),
            connections);
    RunningAgents.Site site =
        new RunningAgents.Site(
            (order, call) ->
                call.agent().isConnection()
                    ? remote.perform(order)
                    : pauses.watch(call, agents.start(call), () -> {}),
            descriptions,
            Optional.of(new RunningAgents.Machine(agents, open)),
            agents::watcher,
            Secrets.remembered(context.configuration()));
    var runner =
        MachineShell.runner(
            context,
            new MachineShell.Parts<>(
                "Executor", new ExecutorMachine(), state, ExecutorInvariants.ALL));
    ExecutorShell local =
        new ExecutorShell(
            context, new ExecutorShell.Parts(context.node(), store, runner, site), reports);
    parts =
        Optional.of(
            new Parts(
                context.node(),
                context.loop(),
                local,
                remote,
                EpochAnnouncementListener.join(context, this::epochSeen)));
    remote.resume();
    var _ = local.take(new ExecutorEvent.Restarted(local.nowMillis()));
  }

  @Override
  public void requested(IpcRequest request) {
    Element body = request.body();
    try {
      switch (body.name()) {
        case "execute" -> execute(request);
        case "cancel" -> pass(request, Element.of("cancelled"));
        case "forget-failure" -> pass(request, Element.of("failure-forgotten"));
        case AgentValidationCall.TAG ->
            pass(
                request, AgentValidationResult.unknown("its host has no connection to it").toXml());
        case "set-watches" -> {
          ImmutableSortedSet<String> wanted = ExecutorMessages.watched(body);
          shells().forEach(shell -> shell.watchesWanted(wanted));
          request.reply(Element.of("accepted"));
        }
        case "watches" -> {
          ImmutableSortedSet<String> named = ExecutorMessages.watched(body);
          request.reply(
              Element.of("watch-list")
                  .withChildren(shells().flatMap(shell -> shell.watches(named)).toList()));
        }
        case AgentTraces.REQUEST -> trace(request);
        case "history" -> {
          if (body.has("epoch")) {
            epochSeen(ExecutorMessages.epoch(body));
          }
          controllerSeen();
          awaitingHistory.add(request);
          answerHistory();
        }
        case "subscribe" -> {
          closed = false; // Another supervisor has adopted this process, and started a controller.
          controllerSeen();
          subscribers.add(request.peer());
          boolean watching = !parts().local().state().watches().wanted().isEmpty();
          request.reply(watching ? history(body).with("watching", "true") : history(body));
        }
        case "executor-state" -> {
          closed |= body.attribute("close", "").equals("true");
          request.reply(
              ExecutorMessages.state(
                  parts().local().state(), parts().local().store().hasForgotten()));
        }
        case OperationTimeoutPauses.REQUEST -> pauses.requested(request);
        case "finish" -> {
          finishing.add(request);
          answerFinishing();
        }
        default -> request.fail(IpcError.unknownRequest(NAME, body.name()));
      }
    } catch (XmlException e) {
      request.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
    }
  }

  @Override
  public void closed(ConnectedClient peer) {
    subscribers.remove(peer);
    pauses.closed(peer);
  }

  @Override
  public void stop() {
    parts.ifPresent(p -> {
      p.epochs().close();
      p.remote().close();
      p.local().close();
      p.local().store().close();
    });
    parts = Optional.empty();
  }

  private Parts parts() {
    return parts.orElseThrow(() -> new IllegalStateException("the executor has not started"));
  }

  private void controllerSeen() {
    if (!controllerSeen) {
      controllerSeen = true;
      shells().forEach(NodeExecutor::controllerSeen);
      if (parts().local().state().isReprobing()) {
        var _ = parts().loop().after(MAX_HISTORY_WAIT, "wait for reprobes", this::historyOverdue);
      }
    }
  }

  private void historyOverdue() {
    historyOverdue = true;
    answerHistory();
  }

  private void answerHistory() {
    if (!awaitingHistory.isEmpty()
        && parts.isPresent()
        && (historyOverdue || !parts().local().state().isReprobing())) {
      awaitingHistory.forEach(request -> request.reply(history(request.body())));
      awaitingHistory.clear();
    }
  }

  private Element history(Element request) {
    Element local = HistoryInCibFormat.resources(parts().local().state(), parts().node());
    if (parts().local().store().hasForgotten()) {
      local = local.with(NodeState.FORGOTTEN, "true");
    }
    return request.attribute("remote-nodes", "").equals("true")
        ? local.toBuilder().children(parts().remote().histories()).build()
        : local;
  }

  private void execute(IpcRequest request) throws XmlException {
    if (closed) {
      request.fail(new IpcError("closed", "this node is stopping", "start the node again"));
      return;
    }
    controllerSeen();
    Element operation = ExecutorMessages.operation(request.body());
    OperationOrder order = OperationOrder.parse(operation);
    Optional<NodeName> remote = RemoteConnections.target(operation);
    try {
      NodeExecutor executor =
          remote.isEmpty() ? parts().local() : parts().remote().executorFor(remote.get(), order);
      executor.requested(ExecutorRequest.of(request));
    } catch (RoleException e) {
      request.fail(
          new IpcError(
              "no-journal", String.valueOf(e.getMessage()), "make room in the run folder"));
    }
  }

  /**
   * Passes a request to the executor of the named node. A remote node that is not hosted here has
   * no executor here, so nothing needs doing. The client then receives the given reply at once.
   */
  private void pass(IpcRequest request, Element done) {
    request
        .body()
        .attribute("node")
        .map(parts().remote()::executor)
        .orElse(Optional.of(parts().local()))
        .ifPresentOrElse(
            executor -> executor.requested(ExecutorRequest.of(request)), () -> request.reply(done));
  }

  /** Collects the agent traces of the named nodes: this node, and remote nodes hosted here. */
  private void trace(IpcRequest request) {
    Map<String, NodeExecutor> named = new TreeMap<>();
    for (Element node : request.body().children("node")) {
      String name = node.attribute("name", "");
      (NodeName.same(name, parts().node().value())
              ? Optional.<NodeExecutor>of(parts().local())
              : parts().remote().executor(name))
          .ifPresent(executor -> named.put(name, executor));
    }
    List<Element> answers = new ArrayList<>();
    Runnable reply =
        () -> {
          if (answers.size() == named.size()) {
            request.reply(Element.of("agent-traces").withChildren(answers));
          }
        };
    reply.run();
    named.forEach((name, executor) -> {
      Consumer<Element> answered =
          answer -> {
            answers.add(answer.with("node", name));
            reply.run();
          };
      executor.requested(
          new ExecutorRequest(
              request.body(),
              answered,
              error -> answered.accept(Element.of("traced-calls", "refused", error.reason()))));
    });
  }

  private Stream<NodeExecutor> shells() {
    return parts.stream().flatMap(p -> Stream.concat(Stream.of(p.local()), p.remote().executors()));
  }

  private void epochSeen(Epoch epoch) {
    shells().forEach(shell -> shell.epochSeen(epoch));
  }

  private void answerFinishing() {
    if (!finishing.isEmpty() && shells().noneMatch(shell -> shell.state().isBusy())) {
      finishing.forEach(request -> request.reply(Element.of("finished")));
      finishing.clear();
    }
  }

  private final class Reports implements NodeExecutor.Listener {
    @Override
    public void publish(Element executed) {
      subscribers.publish(parts().remote().withClaims(executed));
    }

    @Override
    public void callEnded() {
      answerHistory();
      answerFinishing();
    }
  }
}
