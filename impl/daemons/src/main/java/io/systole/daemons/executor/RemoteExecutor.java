package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Iterables;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.cib.NodeState;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.AgentName;
import io.systole.kernel.Epoch;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.status.NodeActionLimits;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The executor that runs on a remote node. It works like the executor of a cluster node, and takes
 * its orders from the host that has connected last (ADR 65). Only the event loop may use this.
 */
public final class RemoteExecutor {

  /** How long monitors keep running after a disconnect, so that the host can restart. */
  private static final Duration RESUME_LIMIT = Duration.ofMinutes(5);

  private final RoleContext context;
  private final AgentPrograms agents;
  private final OperationTimeoutPauses pauses = new OperationTimeoutPauses();
  private final SentSecrets secrets = new SentSecrets();
  private final PlainAgentCallHandler singleCalls = new PlainAgentCallHandler();
  private final ExecutorShell shell;
  private final List<Element> unsent = new ArrayList<>();

  /** The name of the host that may resume its session with this executor, if there is one. */
  private Optional<String> host = Optional.empty();

  private Optional<Consumer<Element>> connection = Optional.empty();
  private Optional<EventLoop.Timer> resumable = Optional.empty();

  /** Kills an earlier executor's agents, and restores only the claims from the journal. */
  public RemoteExecutor(RoleContext context) throws RoleException {
    Platform platform = context.platform();
    this.context = context;
    this.agents = platform.agents();
    ExecutorJournalFile store =
        ExecutorJournalFile.open(
            platform.disk(),
            context.configuration().run().resolve(RemoteExecutorRole.NAME),
            platform.runId(),
            context.log());
    ExecutorState state =
        store.recallClaims(
            ExecutorState.initial(new Epoch(0, context.node()), NodeActionLimits.OF_REMOTE_NODE));
    RunningAgentMarkers open = RunningAgentMarkers.afterKillingLeftovers(context, agents, state);
    ResourceWatcher reporting = new ReportingWatcher();
    RunningAgents.Site site =
        new RunningAgents.Site(
            this::start,
            new AgentMetadataCache(agents, context),
            Optional.of(new RunningAgents.Machine(agents, open)),
            () -> reporting,
            secrets);
    this.shell =
        new ExecutorShell(
            context,
            ExecutorShell.Parts.untraced(context, context.node(), store, state, site),
            new Reports());
  }

  /** Whether a host may open a session. Only the previous host may resume the old session. */
  public boolean accepts(Element join) {
    return !join.has(RelayMessages.RESUME) || host.equals(join.attribute(RelayMessages.HOST));
  }

  /**
   * Opens or resumes a session with a host. Call it only if {@link #accepts} returns true.
   *
   * @param news receives the messages for that host, the first one before this call returns
   */
  public void join(Element join, Consumer<Element> news) throws XmlException {
    Epoch epoch = ExecutorMessages.epoch(join);
    long lastCallId = RelayMessages.number(join, RelayMessages.LAST_CALL);
    dropConnection();
    if (join.has(RelayMessages.RESUME)) {
      shell.epochSeen(epoch);
    } else {
      beginAnew(new ExecutorEvent.Joined(epoch, lastCallId));
    }
    host = join.attribute(RelayMessages.HOST);
    connection = Optional.of(news);
    Element joined =
        journal(RelayMessages.JOINED, ExecutorJournalCodec.all(shell.state()), shell.state());
    send(shell.store().hasForgotten() ? joined.with(NodeState.FORGOTTEN, "true") : joined);
    shell.watches(shell.state().watches().wanted()).forEach(this::send);
    flush();
  }

  /**
   * Resets this executor for a host that runs the executor's machine itself, as version 0.2.0 does.
   * Such a host sends no orders, and requests each run of an agent separately.
   */
  public void serveSingleCalls() {
    dropConnection();
    beginAnew(new ExecutorEvent.Joined(shell.state().epoch(), 0));
  }

  public void disconnected() {
    dropConnection();
    resumable = Optional.of(context.loop().after(RESUME_LIMIT, "resume", this::serveSingleCalls));
  }

  public void received(Element message) throws XmlException {
    switch (message.name()) {
      case RelayMessages.REQUEST -> shell.requested(RelayMessages.request(message, this::send));
      case RelayMessages.EPOCH -> shell.epochSeen(ExecutorMessages.epoch(message));
      case RelayMessages.SECRET -> secrets.received(message);
      case RelayMessages.SET_WATCHES -> shell.watchesWanted(ExecutorMessages.watched(message));
      default -> throw RelayMessages.wrong(message, "is not known");
    }
  }

  /**
   * Runs an agent once, after the other calls of its resource. Fails if the host has meanwhile
   * reconnected and opened a session. The host has then already reported this call as lost.
   *
   * @param pausing runs on any thread when the agent begins to wait for the cluster
   */
  public void run(AgentCall call, Runnable pausing, Consumer<AgentResult> done) {
    if (hasJoinedHost()) {
      done.accept(
          AgentResult.notRun(
              OperationStatus.NOT_CONNECTED, OcfExitCode.ERROR, "the host has joined meanwhile"));
      return;
    }
    OperationOrder order = singleCalls.order(call, pausing, done);
    shell
        .take(new ExecutorEvent.Ordered(shell.state().epoch(), order, shell.nowMillis()))
        .ifPresent(refusal -> singleCalls.ended(order.key().toString(), "refused: " + refusal));
  }

  /** Closes this executor, and kills the agents that are still running. */
  public void close() {
    dropConnection();
    shell.close();
    shell.store().close();
  }

  boolean hasJoinedHost() {
    return connection.isPresent();
  }

  OperationTimeoutPauses pauses() {
    return pauses;
  }

  ResourceWatcher watcher() {
    return agents.watcher();
  }

  private void beginAnew(ExecutorEvent.Joined joined) {
    host = Optional.empty();
    secrets.clear();
    singleCalls.clear();
    shell.watchesWanted(ImmutableSortedSet.of());
    var _ = shell.take(joined);
  }

  private void dropConnection() {
    resumable.ifPresent(EventLoop.Timer::cancel);
    connection = Optional.empty();
    unsent.clear();
  }

  private AgentRun start(OperationOrder order, AgentCall call) {
    return singleCalls.start(
        order, call, (given, pausing) -> pauses.watch(given, agents.start(given), pausing));
  }

  /** Queues an element for the host. All elements of one step are then sent in one message. */
  private void send(Element news) {
    if (connection.isPresent()) {
      if (unsent.isEmpty()) {
        context.loop().post("news", this::flush);
      }
      unsent.add(news);
    }
  }

  private void flush() {
    if (!unsent.isEmpty()) {
      connection.orElseThrow().accept(Element.of(RelayMessages.NEWS).withChildren(unsent));
      unsent.clear();
    }
  }

  private static Element journal(String name, Iterable<Element> entries, ExecutorState state) {
    return Element.of(name)
        .withChildren(Iterables.transform(entries, e -> ExecutorJournalCodec.forHost(e, state)));
  }

  private final class Reports implements NodeExecutor.Listener {
    @Override
    public void remembered(Iterable<Element> entries, ExecutorState state) {
      send(journal(RelayMessages.JOURNAL, entries, state));
    }

    @Override
    public void publish(Element executed) {
      send(executed);
      if (executed.is(RelayMessages.EXECUTED)) {
        singleCalls.ended(
            executed.attribute("transition-key", ""), executed.attribute("exit-reason", ""));
      }
    }

    @Override
    public void callEnded() {
      // No extra message is needed: remembered() sends the host each change of the journal.
    }
  }

  private final class ReportingWatcher implements ResourceWatcher {
    @Override
    public void watch(String resource, AgentName agent, Listener listener) {
      Element watch = Element.of(RelayMessages.WATCH, "rsc", resource);
      send(watch);
      Runnable report =
          () ->
              shell
                  .watches(shell.state().watches().wanted())
                  .filter(open -> open.attribute("rsc", "").equals(resource))
                  .forEach(RemoteExecutor.this::send);
      agents
          .watcher()
          .watch(
              resource,
              agent,
              new Listener() {
                @Override
                public void watching(String subject) {
                  listener.watching(subject);
                  context.loop().post("subject of a watch", report);
                }

                @Override
                public void foundNothing() {
                  listener.foundNothing();
                }

                @Override
                public void ended(String evidence) {
                  listener.ended(evidence);
                }
              });
    }

    @Override
    public void unwatch(String resource) {
      send(Element.of(RelayMessages.UNWATCH, "rsc", resource));
      agents.watcher().unwatch(resource);
    }
  }
}
