package io.systole.protocol.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.NodeState;
import io.systole.cib.edit.CibEdit;
import io.systole.kernel.NodeName;
import io.systole.kernel.View;
import io.systole.protocol.nodes.Admission;
import io.systole.protocol.nodes.NodeTracker;
import io.systole.protocol.nodes.Office;
import io.systole.protocol.status.ProposalQueue.Purpose;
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

  static void replicaChanged(StatusStep step, StatusState.Replica next) {
    StatusState.Replica old = step.state().replica();
    step.set(step.state().with(next));
    if (!next.disk().equals(old.disk()) || !next.notices().equals(old.notices())) {
      report(step);
    }
  }

  /** Makes this node's attributes agree with its faults. */
  static void report(StatusStep step) {
    if (step.state().attributes().isPresent()) {
      report(step, NodeState.DISK_FAULT, step.state().replica().disk());
      report(step, DAEMON_FAULT, step.scope().participation().daemonFault());
      report(step, NodeState.WAITING_CHANGES, step.state().replica().notices().waiting());
      report(step, NodeState.SET_ASIDE, step.state().replica().notices().setAside());
    }
  }

  private static void report(StatusStep step, String name, Optional<String> fault) {
    if (!reported(step, step.self(), name).equals(fault)) {
      step.setAttribute(step.self(), name, fault);
    }
  }

  /** The DC purges the attributes of a node that it takes for down, so a node repeats its own. */
  static void attributeChanged(StatusStep step, StatusEvent.AttributeChanged changed) {
    boolean ofDisk = changed.name().equals(NodeState.DISK_FAULT);
    if (changed.node().equals(step.self()) && REPORTED.contains(changed.name())) {
      report(step);
    }
    if (ofDisk && changed.value().isPresent() && step.scope().join().round().isPresent()) {
      step.emit(new StatusEffect.StartDiskGrace());
    }
  }

  /** As the DC, names the fault of each node that takes no orders. It stays until a join. */
  static void record(StatusStep step) {
    Optional<Office> dc = step.office().filter(office -> !office.held());
    if (dc.isEmpty() || !step.scope().planner().isSettled() || !step.view().isCurrent()) {
      return;
    }
    View view = step.scope().join().view().orElseThrow();
    ImmutableList.Builder<CibEdit> edits = ImmutableList.builder();
    for (NodeName node : view.nodes()) {
      step.cib()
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
    step.propose(Purpose.UPKEEP, edits.build());
  }

  /** A node's own report is more exact than anything that the DC can see. */
  private static String fault(StatusStep step, View view, NodeName node, String written) {
    NodeTracker tracker = step.scope().nodes().tracker();
    Optional<String> own = reported(step, node, DAEMON_FAULT);
    if (own.isPresent() || !written.isEmpty() || tracker.isFenced(node)) {
      return own.orElse(written);
    }
    if (view.members().contains(node)) {
      return step.scope().nodes().bars(node)
          ? Admission.REASON
          : "its controller did not complete the join";
    }
    return tracker.isMissing(node) ? "its controller is missing" : "";
  }

  private static Optional<String> reported(StatusStep step, NodeName node, String name) {
    return Optional.ofNullable(step.state().attributesOf(node).get(name));
  }
}
