package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibEdit;
import io.systole.cib.CibSection;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.resources.AttributeSets;
import io.systole.cib.resources.SetKind;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.controller.ProposalQueue.Purpose;
import io.systole.protocol.join.JoinEffect;
import io.systole.protocol.operations.LedgerEvent;
import io.systole.protocol.transition.TransitionEvent;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The beginning and the end of a node's time as the DC of a complete round. */
final class DcLifecycle {

  private static final String BOOTSTRAP = "cib-bootstrap-options";

  private DcLifecycle() {}

  /** Returns the option {@code have-watchdog}, which Pacemaker's tools expect in every cluster. */
  static Element haveWatchdog(boolean any) {
    return inSet(BOOTSTRAP, ClusterOption.HAVE_WATCHDOG, Boolean.toString(any));
  }

  /** Where the cluster's own options go. No set is added while one without a rule exists. */
  private static String ownSet(Cib cib) {
    ImmutableList<String> sets =
        AttributeSets.unconditional(cib.section(CibSection.CRM_CONFIG), SetKind.CLUSTER_OPTIONS);
    return sets.isEmpty() || sets.contains(BOOTSTRAP) ? BOOTSTRAP : sets.getFirst();
  }

  private static Element inSet(String set, ClusterOption option, String value) {
    return Element.of("cluster_property_set", "id", set)
        .plus(
            Element.of(
                "nvpair", "id", set + "-" + option.word(), "name", option.word(), "value", value));
  }

  /** The edit that makes an option true. A name that the cluster has is the administrator's. */
  private static Optional<CibEdit> fact(Cib cib, ClusterOption option, String value) {
    Optional<Element> pair =
        cib.section(CibSection.CRM_CONFIG)
            .descendants()
            .filter(
                element -> element.has("id") && element.attribute("name", "").equals(option.word()))
            .findFirst();
    if (pair.isEmpty()) {
      return Optional.of(new CibEdit.Modify("crm_config", inSet(ownSet(cib), option, value), true));
    }
    return pair.filter(old ->
            option != ClusterOption.CLUSTER_NAME && !old.attribute("value", "").equals(value))
        .map(old -> new CibEdit.Modify("crm_config", old.with("value", value), true));
  }

  /** This node decides nothing any more, at once. */
  static void stop(StepContext step) {
    if (step.state().dc().isEmpty()) {
      return;
    }
    step.stepLedger(new LedgerEvent.LedgerClosed());
    FencingEffectHandler.forgetAll(step);
    step.set(step.state().withoutDc());
    step.stepTransition(new TransitionEvent.TransitionDropped());
    CibProposer.dropOfDc(step);
    step.cancel(Timer.Kind.RETURN_HOLD);
    step.cancel(Timer.Kind.FENCING_RETRY);
    step.cancel(Timer.Kind.SCHEDULE_RETRY);
    step.cancel(Timer.Kind.RECHECK);
    step.cancel(Timer.Kind.TRANSITION_DELAY);
  }

  /** All members have confirmed the join. Records that in the CIB, and then asks the scheduler. */
  static void begin(StepContext step, JoinEffect.CompleteJoin complete) {
    View view = step.state().join().view().orElseThrow();
    // A confirmation may have come while there was no DC.
    for (NodeName off :
        Sets.difference(step.state().leadership().part().confirmedOff(), view.nodes())) {
      step.set(step.state().withNodes(step.state().nodes().fenced(off, complete.epoch().number())));
    }
    MissingControllers.roundCompleted(step, view);
    ImmutableSortedSet<NodeName> returning = step.state().nodes().awaited();
    boolean held = !returning.isEmpty() && !anyToFence(step, view);
    if (held) {
      step.startTimer(Timer.Kind.RETURN_HOLD);
    }
    step.set(
        step.state()
            .withDc(DcState.begin(complete.epoch(), complete.confirmed(), view.quorate(), held)));
    step.state().dc().ifPresent(dc -> RestlessNodes.holdBack(step, dc));
    if (LeadershipRules.mayLead(step)) {
      CibProposer.want(step, Purpose.CONFIGURATION, newNodes(step, complete.confirmed()));
    }
    CibProposer.want(step, Purpose.STATES, states(step, view, complete.confirmed()));
  }

  /** Whether a node that should be a member can't be reached and may still run something. */
  static boolean anyToFence(StepContext step, View view) {
    return step.state().daemons().cib().status().children("node_state").stream()
        .map(NodeState::new)
        .filter(NodeState::isExpectedUp)
        .flatMap(state -> state.name().stream())
        .anyMatch(node -> !view.nodes().contains(node) && !step.state().nodes().isFenced(node));
  }

  /**
   * The nodes that the CIB does not know yet, and the set that Pacemaker's tools put options in.
   */
  private static ImmutableList<CibEdit> newNodes(
      StepContext step, ImmutableSortedSet<NodeName> members) {
    Cib cib = step.state().daemons().cib();
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.addAll(NodeListing.entries(cib, step.constants(), members));
    if (cib.root()
        .at("configuration", "crm_config")
        .filter(e -> !e.children().isEmpty())
        .isEmpty()) {
      edits.add(new CibEdit.Modify("crm_config", haveWatchdog(false), true));
    }
    step.constants()
        .facts()
        .forEach((option, value) -> fact(cib, option, value).ifPresent(edits::add));
    return edits.build();
  }

  private static ImmutableList<CibEdit> states(
      StepContext step, View view, ImmutableSortedSet<NodeName> confirmed) {
    Cib cib = step.state().daemons().cib();
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    edits.add(
        new CibEdit.Modify(
            "",
            Element.of(
                "cib",
                "have-quorum",
                view.quorate() ? "1" : "0",
                "dc-uuid",
                NodeIds.of(step, step.self())),
            false));
    Set<String> taken = new TreeSet<>();
    for (NodeName node : view.members()) {
      String id = NodeIds.of(step, node);
      taken.add(id);
      edits.addAll(NodeListing.withoutOtherStates(cib, node, id));
      if (confirmed.contains(node)) {
        edits.add(NodeStates.member(id, node));
      } else if (step.bars(node) && step.state().nodes().isFenced(node)) {
        edits.addAll(NodeStates.fenced(id, node));
      } else {
        edits.add(NodeStates.leftBehind(id, node));
        // The scheduler does not fence a node that is shutting down, and this one takes no orders.
        edits.add(NodeStates.forgetAttributes(id));
        NodeStates.presumedMember(cib, id, node).ifPresent(edits::add);
      }
    }
    for (Element state : cib.status().children("node_state")) {
      NodeStates.name(state)
          // A member may have taken the state over, under its own name.
          .filter(_ -> !taken.contains(state.id()))
          .filter(node -> !view.members().contains(node) && !new NodeState(state).isRemote())
          .ifPresent(node -> gone(step, view, state, node, edits));
    }
    NodeStates.obstacle(
            cib, NodeIds.of(step, step.self()), step.self(), step.state().leadership().obstacle())
        .ifPresent(edits::add);
    // A node that was never seen has no state. Without one it would be fenced again.
    NodeTracker presence = step.state().nodes();
    for (NodeName node : presence.fencings().keySet()) {
      if (presence.isFenced(node)
          && !view.members().contains(node)
          && cib.nodeState(node).isEmpty()
          && NodeIds.isListed(cib, node)
          && !RemoteFencing.isRemote(step, node)) {
        edits.addAll(NodeStates.fenced(NodeIds.of(step, node), node));
      }
    }
    return edits.build();
  }

  private static void gone(
      StepContext step,
      View view,
      Element state,
      NodeName node,
      ImmutableList.Builder<CibEdit> edits) {
    Cib cib = step.state().daemons().cib();
    if (step.state().nodes().isFenced(node)) {
      edits.addAll(NodeStates.fenced(state.id(), node));
      step.emit(new ControllerEffect.PurgeAttributes(node));
      return;
    }
    boolean unreachable = !view.nodes().contains(node) || NodeStates.isExpectedDown(cib, node);
    if (!unreachable && !step.state().nodes().givenUp().contains(node)) {
      return;
    }
    edits.add(
        unreachable
            ? NodeStates.lost(state.id(), node)
            : NodeStates.withoutController(state.id(), node));
    NodeStates.presumedMember(cib, state.id(), node).ifPresent(edits::add);
    // A node that was about to leave has set the shutdown attribute. It is unknown whether it would
    // have completed an orderly shutdown, so the attribute must not count while it is away.
    edits.add(NodeStates.forgetAttributes(state.id()));
    if (NodeStates.isOnline(state) && isDownWithoutFencing(step, view, node)) {
      step.emit(new ControllerEffect.PurgeAttributes(node));
    }
  }

  /**
   * Any other node that is lost may work on beyond a split. A purge would reach it when the parts
   * meet again.
   */
  private static boolean isDownWithoutFencing(StepContext step, View view, NodeName node) {
    LocalDaemons daemons = step.state().daemons();
    return NodeStates.isExpectedDown(daemons.cib(), node)
        || (view.quorate() && !daemons.options().flag(ClusterOption.FENCING_ENABLED));
  }

  /** The members' states are in the CIB. */
  static void settled(StepContext step) {
    Optional<DcState> dc =
        step.state().dc().filter(coordination -> coordination.stage() == DcState.Stage.SETTLING);
    if (dc.isPresent()) {
      step.set(step.state().withDc(dc.get().at(DcState.Stage.IDLE)));
      FailureCounter.catchUp(step);
    }
  }

  /** Controllers that are being restarted have had their time before scheduling. */
  static void released(StepContext step) {
    Optional<DcState> dc = step.state().dc().filter(DcState::held);
    if (dc.isEmpty()) {
      step.refuse(ControllerRefusal.TIMER_OVER);
      return;
    }
    step.set(step.state().withDc(dc.get().released()));
  }
}
