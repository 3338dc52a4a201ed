package io.systole.daemons.controller;

import com.google.common.base.Strings;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.values.Values;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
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
import java.util.List;
import java.util.Set;

/**
 * Records views, operations and fencings in the node's journal of events. The event loop only hands
 * over immutable values; the journal's thread builds the events from them.
 */
final class EventRecorder implements AutoCloseable {

  /** The most running notifications whose type, such as {@code pre-start}, is remembered. */
  private static final int MAX_ROUNDS = 1000;

  /** The number of nodes that copy other nodes' operation results into their own event journal. */
  private static final int COPYING_NODES = 2;

  /**
   * Fencings older than this are not recorded. A returning node receives such fencings from its
   * peers, which have recorded them already.
   */
  private static final int MAX_FENCING_AGE_SECONDS = 60;

  private final RoleContext context;
  private final EventJournal journal;
  private final NodeStartRecorder run;
  private final Cache<String, String> rounds =
      CacheBuilder.newBuilder().maximumSize(MAX_ROUNDS).build();
  private Cib cib = Cib.empty();
  private ImmutableSortedSet<NodeName> nodes = ImmutableSortedSet.of();
  private long epoch;
  private boolean copiesAll;

  // Only the journal's thread uses these two fields.
  private final InterruptedServices interruptions = new InterruptedServices();
  private final OperationEventBuilder operations;

  EventRecorder(RoleContext context, EventJournal journal) {
    this.context = context;
    this.journal = journal;
    this.operations = new OperationEventBuilder(context.node().value(), interruptions);
    this.run = new NodeStartRecorder(context, journal, operations);
  }

  /** Records an event. Call it before the machine's step, so that causes precede their effects. */
  void received(ControllerEvent event) {
    switch (event) {
      case ControllerEvent.CibChanged changed -> {
        Cib before = cib;
        boolean all = copiesAll;
        cib = changed.cib();
        run.cibChanged(cib);
        journal.recordAll(
            () -> operations.copied(before, changed.cib(), changed.nowSeconds(), all));
      }
      case ControllerEvent.CibStateChanged state -> {
        run.termKnown(state.held().summary().term().number());
        epoch = Math.max(epoch, state.seen().number());
      }
      case ControllerEvent.EpochSeen seen -> epoch = Math.max(epoch, seen.epoch().number());
      case ControllerEvent.ViewChanged(View view) -> {
        Cib known = cib;
        ImmutableSortedSet<NodeName> before = nodes;
        long during = epoch;
        nodes = view.nodes();
        copiesAll = view.members().headSet(context.node()).size() < COPYING_NODES;
        journal.recordAll(() -> List.of(viewChanged(before, view)));
        journal.recordAll(
            () -> nodesLeft(known, names(Sets.difference(before, view.nodes())), view, during));
      }
      case ControllerEvent.LeaveRequested _ -> {
        journal.record(new ClusterEvent.NodeStopping(context.node().value()));
        run.stopping();
      }
      default -> {}
    }
  }

  void performed(ControllerEffect effect) {
    switch (effect) {
      case ControllerEffect.Fence fence ->
          journal.record(new ClusterEvent.FencingRequested(fence.target().value(), fence.action()));
      case ControllerEffect.FenceEarly early -> performed(early.fence());
      case ControllerEffect.Execute execute -> noteRound(execute);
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

  void executed(Element result) {
    Cib known = cib;
    String round = rounds.asMap().remove(result.attribute("transition-key", ""));
    journal.recordAll(() -> operations.executed(known, result, Strings.nullToEmpty(round)));
  }

  void hiccup(Element hiccup) {
    Cib known = cib;
    journal.recordAll(() -> operations.tolerated(known, hiccup));
  }

  void fenced(Element result) {
    Cib known = cib;
    long now = context.platform().nowMillis() / 1000;
    long finished = Values.strictNumber(result.attribute("finished", "")).orElse(now);
    if (now - finished <= MAX_FENCING_AGE_SECONDS) {
      journal.recordAll(() -> List.of(fencing(known, result)));
    }
  }

  @Override
  public void close() {
    run.close();
  }

  /** Remembers a notification's kind, such as {@code pre-start}, since its result lacks that. */
  private void noteRound(ControllerEffect.Execute execute) {
    execute
        .operation()
        .child("attributes")
        .filter(meta -> meta.has("CRM_meta_notify_type"))
        .ifPresent(meta ->
            rounds.put(
                execute.key().toString(),
                meta.attribute("CRM_meta_notify_type", "")
                    + "-"
                    + meta.attribute("CRM_meta_notify_operation", "")));
  }

  private static ClusterEvent viewChanged(Set<NodeName> before, View view) {
    return new ClusterEvent.ViewChanged(
        view.id().toString(),
        names(view.nodes()),
        names(view.members()),
        before.isEmpty() ? ImmutableList.of() : names(Sets.difference(view.nodes(), before)),
        view.quorate());
  }

  private List<ClusterEvent> nodesLeft(Cib known, List<String> gone, View view, long during) {
    if (gone.isEmpty()) {
      return List.of();
    }
    ClusterState cluster = Services.present(known.root());
    long detection = context.configuration().engine().quorum().times().stall().toMillis();
    List<ClusterEvent> events = new ArrayList<>();
    for (String node : gone) {
      InterruptedServices.Loss loss = InterruptedServices.ofNode(cluster, node, gone::contains);
      events.add(
          new ClusterEvent.NodeLeft(
              view.id().toString(),
              node,
              loss.expected(),
              view.quorate(),
              detection,
              operations.follow(loss.interrupted()),
              during));
    }
    return List.copyOf(events);
  }

  private ClusterEvent fencing(Cib known, Element result) {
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
            ? operations.follow(
                InterruptedServices.ofNode(Services.present(known.root()), target, target::equals)
                    .interrupted())
            : ImmutableList.of());
  }

  private static ImmutableList<String> names(Collection<NodeName> nodes) {
    return nodes.stream().map(NodeName::value).collect(ImmutableList.toImmutableList());
  }
}
