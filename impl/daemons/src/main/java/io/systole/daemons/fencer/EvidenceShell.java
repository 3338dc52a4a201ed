package io.systole.daemons.fencer;

import com.google.common.base.Joiner;
import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.daemons.runtime.DatagramTransport;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.evidence.EvidenceEffect;
import io.systole.protocol.evidence.EvidenceEvent;
import io.systole.protocol.evidence.EvidenceMachine;
import io.systole.protocol.evidence.EvidenceState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Executor;

/**
 * The shell of {@link EvidenceMachine}. It exists while {@code recovery-on-evidence} is on. Only
 * the fencer's event loop may use this.
 */
final class EvidenceShell implements HeartbeatTransport.Listener {
  /** The first pause between power queries. Also the pause after trying to drop a lost node. */
  private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);

  /** The longest pause between power queries. The pause doubles while a node stays silent. */
  private static final Duration LONGEST_PAUSE = Duration.ofSeconds(32);

  /**
   * How long an attempt to drop a lost node waits for all peers to be ready. Each peer must first
   * give slow nodes more time to join the new ring. This is below {@link #FIRST_PAUSE}, the pause
   * between attempts, so that the timer of one attempt cannot abort the next.
   */
  private static final Duration PATIENCE_LIMIT = Duration.ofMillis(900);

  private final RoleContext context;
  private final PowerQueries queries;
  private final EventJournal journal;
  private final HeartbeatTransport link;
  private final CorosyncTimeoutOverride patience;
  private final EvidenceMachine machine = new EvidenceMachine();
  private final Map<NodeName, Duration> pauses = new TreeMap<>();

  /** For each node, the fence devices that found its power off at the last query in this view. */
  private final Map<NodeName, List<String>> witnesses = new TreeMap<>();

  private volatile Optional<Heartbeats> heartbeats = Optional.empty();
  private EvidenceState state;
  private Optional<String> failure = Optional.empty();

  EvidenceShell(RoleContext context, PowerQueries queries, Executor worker, EventJournal journal) {
    this.context = context;
    this.queries = queries;
    this.journal = journal;
    this.state = EvidenceState.initial(context.node());
    this.link = new HeartbeatTransport(context, worker, this);
    this.patience = new CorosyncTimeoutOverride(context.loop(), link::setPatient);
    link.open();
  }

  /**
   * Call this when a fencing begins, and run the returned task when the fencing has succeeded. That
   * task records the success as evidence, but only for the view in which the fencing began.
   */
  Runnable fencingBegins(NodeName target) {
    Optional<Heartbeats> ofThisView = heartbeats;
    return () -> ofThisView.ifPresent(beats -> beats.fenced(target));
  }

  Optional<Element> obstacle() {
    return failure
        .map(reason -> obstacle(reason, "mend that, and restart Systole on this node"))
        .or(() ->
            heartbeats
                .filter(beats -> !beats.missing().isEmpty())
                .map(beats ->
                    obstacle(
                        "no heartbeats arrive from " + Joiner.on(", ").join(beats.missing()),
                        "allow UDP port " + beats.port() + " between the nodes")));
  }

  private static Element obstacle(String reason, String remedy) {
    return Element.of("evidence-obstacle", "reason", reason, "remedy", remedy);
  }

  boolean isClosed() {
    return link.isClosed();
  }

  void close() {
    if (!isClosed()) {
      heartbeats.ifPresent(Heartbeats::end);
      patience.end();
      link.close();
    }
  }

  @Override
  public void viewChanged(View view, List<DatagramTransport> sockets) {
    heartbeats.ifPresent(Heartbeats::end);
    Heartbeats next = new Heartbeats(context, sockets, view, patience, this::step);
    heartbeats = Optional.of(next);
    witnesses.clear();
    step(new EvidenceEvent.ViewChanged(view));
    link.multicast(next.announcement());
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    heartbeats.ifPresent(beats -> beats.announced(sender, message));
  }

  @Override
  public void received(byte[] datagram) {
    heartbeats.ifPresent(beats -> beats.received(datagram));
  }

  @Override
  public void failed(String reason) {
    context.log().warning("recovery on evidence does not work on this node: " + reason);
    failure = Optional.of(reason);
    close();
  }

  private void step(EvidenceEvent event) {
    if (event instanceof EvidenceEvent.HeartbeatArrived(NodeName node)) {
      pauses.remove(node);
    }
    boolean allAnswered = allAnswer();
    Step<EvidenceState, EvidenceEffect> step = machine.step(state, event);
    state = step.state();
    if (allAnswer() && !allAnswered) {
      context.log().info("heartbeats arrive from all of " + state.peers().keySet());
    }
    for (EvidenceEffect effect : step.effects()) {
      switch (effect) {
        case EvidenceEffect.AskPower(NodeName node) -> ask(node);
        case EvidenceEffect.AskPatience() -> askForPatience();
        case EvidenceEffect.Expel(ImmutableSortedSet<NodeName> lost) -> expel(lost);
      }
    }
  }

  private boolean allAnswer() {
    return !state.peers().isEmpty()
        && state.peers().values().stream().allMatch(EvidenceState.Status.ANSWERING::equals);
  }

  private void ask(NodeName node) {
    context.log().info(node + " is silent; its devices are asked for its power");
    queries.ask(node, devices -> link.post(() -> answered(node, devices)));
  }

  private void answered(NodeName node, List<String> devices) {
    witnesses.put(node, devices);
    Duration pause =
        pauses.merge(
            node, FIRST_PAUSE, (last, _) -> Comparators.min(last.multipliedBy(2), LONGEST_PAUSE));
    after(pause, () -> step(new EvidenceEvent.PauseEnded(node)));
    step(new EvidenceEvent.PowerReported(!devices.isEmpty()));
  }

  private void askForPatience() {
    heartbeats.orElseThrow().askForPatience();
    after(
        PATIENCE_LIMIT,
        () -> {
          if (state.attempt() == EvidenceState.Attempt.ASKING) {
            context
                .log()
                .warning("no node is expelled, since not all other nodes are ready for that");
            step(new EvidenceEvent.ExpulsionEnded());
          }
        });
  }

  private void expel(ImmutableSortedSet<NodeName> lost) {
    Heartbeats beats = heartbeats.orElseThrow();
    for (NodeName node : lost) {
      ImmutableList<String> devices = ImmutableList.copyOf(witnesses.getOrDefault(node, List.of()));
      context
          .log()
          .info(node + " is off, as shown by " + (devices.isEmpty() ? "its fencing" : devices));
      journal.record(
          new ClusterEvent.NodeFoundOff(node.value(), devices, beats.silenceOf(node).toMillis()));
    }
    link.expel(
        beats.view(),
        lost,
        refusal -> {
          refusal.ifPresent(
              reason -> context.log().warning("the engine does not expel " + lost + ": " + reason));
          after(FIRST_PAUSE, () -> step(new EvidenceEvent.ExpulsionEnded()));
        });
  }

  private void after(Duration pause, Runnable handler) {
    var _ = context.loop().after(pause, "evidence", () -> link.post(handler));
  }
}
