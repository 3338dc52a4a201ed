package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.alerts.AlertEvent;
import io.systole.cib.alerts.AlertEvents;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.View;
import io.systole.node.journal.ClusterEvent;
import io.systole.node.journal.EventJournal;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Records views, operations and fencings. The event loop only passes immutable values on; the
 * events are computed on the journal's thread.
 */
final class EventRecorder {

  private static final int MAX_FAILING = 10_000;

  /** A node that returns receives older results. The other nodes have recorded them. */
  private static final int MAX_FENCING_AGE_SECONDS = 60;

  private final RoleContext context;
  private final EventJournal journal;
  private Cib cib = Cib.empty();
  private ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.of();

  // For the journal's thread alone.
  private final Interruptions interruptions = new Interruptions();

  /** Resources and nodes whose last operation failed. Their next good monitor is no routine. */
  private final Set<List<String>> failing = new HashSet<>();

  EventRecorder(RoleContext context, EventJournal journal) {
    this.context = context;
    this.journal = journal;
  }

  /** Called before the controller takes its step, so that causes precede their effects. */
  void received(ControllerEvent event) {
    switch (event) {
      case ControllerEvent.CibChanged changed -> cib = changed.cib();
      case ControllerEvent.ViewChanged(View view) -> {
        Cib known = cib;
        ImmutableSortedSet<NodeName> before = nodes;
        nodes = view.nodes();
        journal.recordAll(() -> List.of(viewChanged(before, view)));
        journal.recordAll(
            () -> nodesLeft(known, names(Sets.difference(before, view.nodes())), view));
      }
      case ControllerEvent.LeaveRequested _ ->
          journal.record(new ClusterEvent.NodeStopping(context.node().value()));
      default -> {}
    }
  }

  void performed(ControllerEffect effect) {
    switch (effect) {
      case ControllerEffect.Fence fence ->
          journal.record(new ClusterEvent.FencingRequested(fence.target().value(), fence.action()));
      case ControllerEffect.FenceEarly early -> performed(early.fence());
      case ControllerEffect.ForgetFailure forget -> {
        Cib known = cib;
        String resource = forget.resource();
        journal.recordAll(() ->
            List.of(
                new ClusterEvent.FailureCleared(
                    resource, interruptions.service(known, resource), forget.node().value())));
      }
      default -> {}
    }
  }

  /** The executor reports the end of an operation. */
  void executed(Element result) {
    Cib known = cib;
    journal.recordAll(() ->
        AlertEvents.operation(result, context.node().value()).stream()
            .map(AlertEvent.OperationEnded.class::cast)
            .flatMap(ended -> operation(known, ended, result).stream())
            .toList());
  }

  /** The fencer reports the end of a fencing. */
  void fenced(Element result) {
    Cib known = cib;
    long now = context.platform().nowMillis() / 1000;
    long finished = Values.strictNumber(result.attribute("finished", "")).orElse(now);
    if (now - finished <= MAX_FENCING_AGE_SECONDS) {
      journal.recordAll(() -> List.of(fencing(known, result)));
    }
  }

  private static ClusterEvent viewChanged(Set<NodeName> before, View view) {
    return new ClusterEvent.ViewChanged(
        view.id().toString(),
        names(view.nodes()),
        names(view.members()),
        before.isEmpty() ? ImmutableList.of() : names(Sets.difference(view.nodes(), before)),
        view.quorate());
  }

  private List<ClusterEvent> nodesLeft(Cib known, List<String> gone, View view) {
    if (gone.isEmpty()) {
      return List.of();
    }
    ClusterState cluster = Services.present(known.root());
    long detection = context.configuration().engine().quorum().times().stall().toMillis();
    List<ClusterEvent> events = new ArrayList<>();
    for (String node : gone) {
      Interruptions.Loss loss = Interruptions.ofNode(cluster, node, gone::contains);
      events.add(
          new ClusterEvent.NodeLeft(
              view.id().toString(),
              node,
              loss.expected(),
              view.quorate(),
              detection,
              loss.interrupted()));
    }
    return events;
  }

  private Optional<ClusterEvent> operation(
      Cib known, AlertEvent.OperationEnded ended, Element result) {
    String task = ended.operation();
    boolean probe = task.equals("monitor") && ended.intervalMillis() == 0;
    int code = OcfResult.withoutDegradation(ended.rc());
    boolean found =
        probe
            && (code == OcfResult.OK
                || code == OcfResult.PROMOTED
                || code == OcfResult.NOT_RUNNING);
    boolean failed = ended.status() != 0 || (code != ended.expected() && !found);
    List<String> key = List.of(ended.resource(), ended.node());
    boolean recovers = !failed && failing.remove(key);
    if (failed && failing.size() < MAX_FAILING) {
      failing.add(key);
    }
    boolean routine = task.equals("notify") || (ended.intervalMillis() > 0 && code == ended.rc());
    if (!failed && !recovers && routine) {
      return Optional.empty();
    }
    boolean interrupts =
        failed ? !probe && !task.equals("notify") : task.equals("stop") || task.equals("demote");
    Interruptions.OperationOutcome outcome =
        new Interruptions.OperationOutcome(ended.resource(), ended.node(), task, failed);
    return Optional.of(
        new ClusterEvent.OperationEnded(
            ended.resource(),
            interruptions.service(known, ended.resource()),
            ended.node(),
            task,
            ended.intervalMillis(),
            new ClusterEvent.Result(
                failed,
                ended.rc(),
                ended.status(),
                ended.tookMillis(),
                result.attribute("exit-reason", ""),
                failed ? lastOutput(result) : ""),
            interrupts ? interruptions.ofOperation(known, outcome) : ImmutableList.of()));
  }

  /** The executor bounds standard error and hides its secrets. It hides none in standard output. */
  private static String lastOutput(Element result) {
    return result
        .child("errors")
        .map(errors -> {
          long dropped = Values.strictNumber(errors.attribute("dropped", "")).orElse(0L);
          return (dropped == 0 ? "" : "[" + dropped + " earlier characters are left out]\n")
              + errors.text().strip();
        })
        .orElse("");
  }

  private static ClusterEvent fencing(Cib known, Element result) {
    String target = result.attribute("target", "");
    String action = result.attribute("action", "");
    boolean succeeded = result.attribute("status", "").equals("ok");
    return new ClusterEvent.FencingEnded(
        result.id(),
        target,
        action,
        succeeded,
        result.attribute("executor", ""),
        result.attribute("client", "") + "@" + result.attribute("client-node", ""),
        Instant.ofEpochSecond(Values.strictNumber(result.attribute("started", "")).orElse(0L)),
        result.attribute("reason", ""),
        succeeded && !action.equals("on")
            ? Interruptions.ofNode(Services.present(known.root()), target, target::equals)
                .interrupted()
            : ImmutableList.of());
  }

  private static ImmutableList<String> names(Collection<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(ImmutableList.toImmutableList());
  }
}
