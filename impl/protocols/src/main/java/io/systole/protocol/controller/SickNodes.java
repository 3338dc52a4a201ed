package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibEdit;
import io.systole.cib.NodeState;
import io.systole.kernel.NodeName;
import io.systole.kernel.SortedCollections;
import io.systole.kernel.View;
import java.util.Optional;

/**
 * Makes the faults of nodes known. A node reports its own faults as transient attributes, which
 * travel without the group of the controllers. The CIB has the attributes of members only, so the
 * DC writes the fault of any other node into its {@code <node_state>}.
 */
final class SickNodes {
  /** Why a controller stands aside. */
  private static final String DAEMON_FAULT = "#sick-daemon";

  private static final ImmutableSet<String> REPORTED =
      ImmutableSet.of(
          NodeState.DISK_FAULT, DAEMON_FAULT, NodeState.WAITING_CHANGES, NodeState.SET_ASIDE);

  private SickNodes() {}

  static void diskChanged(StepContext step, Optional<String> fault) {
    if (!fault.equals(step.state().health().disk())) {
      step.set(step.state().withHealth(step.state().health().withDisk(fault)));
      report(step);
    }
  }

  static void noticesChanged(StepContext step, ReplicaNotices notices) {
    if (!notices.equals(step.state().health().notices())) {
      step.set(step.state().withHealth(step.state().health().with(notices)));
      report(step);
    }
  }

  /** Makes this node's attributes agree with its faults. */
  static void report(StepContext step) {
    if (step.state().daemons().attributes().isPresent()) {
      report(step, NodeState.DISK_FAULT, step.state().health().disk());
      report(step, DAEMON_FAULT, step.state().health().daemonFault());
      report(step, NodeState.WAITING_CHANGES, step.state().health().notices().waiting());
      report(step, NodeState.SET_ASIDE, step.state().health().notices().setAside());
    }
  }

  private static void report(StepContext step, String name, Optional<String> fault) {
    if (!reported(step, step.self(), name).equals(fault)) {
      step.emit(new ControllerEffect.UpdateAttribute(step.self(), name, fault));
    }
  }

  /** The DC purges the attributes of a node that it takes for down, so a node repeats its own. */
  static void attributeChanged(StepContext step, ControllerEvent.AttributeChanged changed) {
    boolean ofDisk = changed.name().equals(NodeState.DISK_FAULT);
    if (changed.node().equals(step.self()) && REPORTED.contains(changed.name())) {
      report(step);
    }
    if (ofDisk && changed.value().isPresent() && step.state().join().round().isPresent()) {
      step.startTimer(Timer.Kind.DISK_GRACE);
    }
  }

  /** The nodes of a view whose replicas can't store the CIB. */
  static ImmutableSortedSet<NodeName> withoutDisk(StepContext step, View view) {
    return SortedCollections.only(
        view.nodes(), node -> reported(step, node, NodeState.DISK_FAULT).isPresent());
  }

  /** As the DC, names the fault of each node that takes no orders. It stays until a join. */
  static void record(StepContext step) {
    ControllerState state = step.state();
    Optional<DcState> dc = state.dc().filter(c -> c.stage() != DcState.Stage.SETTLING && !c.held());
    if (dc.isEmpty() || state.proposals().owesOfDc() || !SchedulerRequests.isSeen(state)) {
      return;
    }
    View view = state.join().view().orElseThrow();
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    for (NodeName node : view.nodes()) {
      state
          .daemons()
          .cib()
          .nodeState(node)
          .ifPresent(element -> {
            String written = new NodeState(element).fault();
            String fault =
                dc.get().members().contains(node) ? "" : fault(step, view, node, written);
            if (!fault.equals(written)) {
              edits.add(NodeStates.fault(element.id(), fault));
            }
          });
    }
    CibProposer.want(step, ProposalQueue.Purpose.UPKEEP, edits.build());
  }

  /** A node's own report is more exact than anything that the DC can see. */
  private static String fault(StepContext step, View view, NodeName node, String written) {
    NodeTracker presence = step.state().nodes();
    Optional<String> own = reported(step, node, DAEMON_FAULT);
    if (own.isPresent() || !written.isEmpty() || presence.isFenced(node)) {
      return own.orElse(written);
    }
    if (view.members().contains(node)) {
      return step.bars(node) ? Admission.REASON : "its controller did not complete the join";
    }
    return presence.isMissing(node) ? "its controller is missing" : "";
  }

  private static Optional<String> reported(StepContext step, NodeName node, String name) {
    return Optional.ofNullable(step.state().daemons().attributesOf(node).get(name));
  }
}
