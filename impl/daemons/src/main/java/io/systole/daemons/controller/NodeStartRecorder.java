package io.systole.daemons.controller;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.node.journal.NodeRunningMarker;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongConsumer;

/**
 * Records in the event journal that this node has started, and whether it had crashed before. The
 * node reports its own crash, because all peers might have been down too. Only the event loop may
 * use this.
 */
final class NodeStartRecorder implements AutoCloseable {

  /** How often the marker file is renewed. Its last renewal gives the time of a power loss. */
  private static final Duration RENEWAL = Duration.ofSeconds(30);

  private final RoleContext context;
  private final EventJournal journal;
  private final OperationEventBuilder operations;
  private final Instant since;
  private final Optional<EventLoop.Timer> renewal;
  private Cib cib = Cib.empty();

  /** This node's last crash, kept until the CIB shows which services and nodes it affected. */
  private Optional<ClusterEvent.LastRun> lost = Optional.empty();

  private boolean namedServices;

  /** The term of this node's stored CIB. The event {@code NodeStarted} waits for this value. */
  private OptionalLong term = OptionalLong.empty();

  private LongConsumer withTerm = _ -> {};

  NodeStartRecorder(RoleContext context, EventJournal journal, OperationEventBuilder operations) {
    this.operations = operations;
    this.context = context;
    this.journal = journal;
    this.since = Instant.ofEpochMilli(context.platform().nowMillis());
    this.renewal = journal.mark().map(this::begin);
  }

  void termKnown(long number) {
    if (term.isEmpty()) {
      term = OptionalLong.of(number);
      withTerm.accept(number);
    }
  }

  /**
   * If this node had crashed, records {@code NodeStarted} again once the CIB is known. The second
   * event adds the interrupted services and the nodes that kept running.
   */
  void cibChanged(Cib changed) {
    cib = changed;
    if (lost.isEmpty()) {
      return;
    }
    boolean configured =
        cib.configuration().child("resources").filter(all -> !all.children().isEmpty()).isPresent();
    boolean hasHistories = cib.status().descendants().anyMatch(one -> one.is("lrm_rsc_op"));
    if (hasHistories || (configured && !namedServices)) {
      Optional<ClusterEvent.LastRun> run = lost;
      journal.recordAll(() ->
          List.of(
              new ClusterEvent.NodeStarted(
                  context.node().value(),
                  since,
                  run,
                  survivors(changed),
                  operations.follow(
                      InterruptedServices.ofCluster(Services.present(changed.root()))))));
      namedServices = true;
      lost = lost.filter(_ -> !hasHistories);
    }
  }

  /**
   * Removes the marker file as the shutdown begins, so that the next start reports no crash. A
   * crash during the shutdown goes unreported, since no service depends on a leaving node.
   */
  void stopping() {
    journal.mark().ifPresent(NodeRunningMarker::remove);
  }

  @Override
  public void close() {
    renewal.ifPresent(EventLoop.Timer::cancel);
  }

  private EventLoop.Timer begin(NodeRunningMarker mark) {
    String boot = context.platform().runId();
    mark.set(
        boot,
        left -> {
          // If the old marker file is from this boot, only the controller restarted, not the node.
          if (left.filter(one -> one.boot().equals(boot)).isEmpty()) {
            context.loop().post("last run", () -> found(left));
          }
        });
    return context.loop().every(RENEWAL, "renew the mark", mark::renew);
  }

  private void found(Optional<NodeRunningMarker.Left> left) {
    withTerm = number -> started(left.map(one -> new ClusterEvent.LastRun(one.lastSign(), number)));
    term.ifPresent(withTerm);
  }

  private void started(Optional<ClusterEvent.LastRun> run) {
    lost = run;
    journal.record(
        new ClusterEvent.NodeStarted(
            context.node().value(), since, run, ImmutableList.of(), ImmutableList.of()));
    cibChanged(cib);
  }

  /**
   * The nodes that kept running while this node was down. The CIB's status still has their
   * operation results from before this node started. The status is kept only in memory, so those
   * results would be gone if all nodes had rebooted.
   */
  private ImmutableList<String> survivors(Cib found) {
    return NodeState.in(found.status()).stream()
        .filter(state -> state.element().descendants().anyMatch(this::isEarlierResult))
        .map(NodeState::uname)
        .collect(toImmutableList());
  }

  private boolean isEarlierResult(Element entry) {
    return entry.is("lrm_rsc_op")
        && Values.strictNumber(entry.attribute("last-rc-change", ""))
            .filter(seconds -> seconds < since.getEpochSecond())
            .isPresent();
  }
}
