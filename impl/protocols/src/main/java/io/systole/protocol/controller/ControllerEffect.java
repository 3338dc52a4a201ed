package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.SendingEffect;
import io.systole.kernel.ViewId;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.leadership.Votes;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The commands of a node's controller to its shell. */
public sealed interface ControllerEffect {

  /** Send a message to all members of the group {@code controller}, this node included. */
  record Multicast(ControllerMessage message) implements ControllerEffect, SendingEffect {}

  /** Announce the epoch to all executors and fencers, so that they refuse a replaced DC. */
  record AnnounceEpoch(Epoch epoch) implements ControllerEffect, SendingEffect {}

  /** Join the engine's message groups named "controller" and "epoch". A view follows. */
  record EnterGroups() implements ControllerEffect {}

  /** Leave the controller's groups, so that the other controllers go on without this node. */
  record LeaveGroups(String reason) implements ControllerEffect {}

  record StartTimer(Timer timer, Duration after) implements ControllerEffect {}

  record CancelTimer(Timer timer) implements ControllerEffect {}

  /**
   * Propose edits, all or none, to this node's CIB manager. The answer is {@link
   * ControllerEvent.EditsAccepted} or {@link ControllerEvent.EditsRefused}; no answer comes if the
   * CIB manager is lost meanwhile.
   *
   * @param number the id of the proposal
   * @param epoch the proposing DC's epoch. Replicas that were synchronised under a greater epoch
   *     refuse the edits. Empty for a node's edits of its own status.
   */
  record ProposeEdits(long number, Optional<Epoch> epoch, ImmutableList<CibEdit> edits)
      implements ControllerEffect {}

  /**
   * Copy the CIB of the node {@code source} to all replicas under this epoch.
   *
   * @param replicas the view of the CIB managers in which {@code source} was chosen. The request
   *     must fail in any other view, because the choice may be wrong there.
   * @param decision whether this epoch begins a term, in which the configuration can be changed
   */
  record SynchroniseCib(Epoch epoch, NodeName source, ViewId replicas, TermDecision decision)
      implements ControllerEffect {

    public boolean quorate() {
      return decision.leads();
    }
  }

  /**
   * Write to disk which node holds whose vote in a term. The answer is {@link
   * ControllerEvent.VotesStored} or {@link ControllerEvent.VotesNotStored}.
   */
  record StoreVotes(Votes votes) implements ControllerEffect {}

  /** Ask the scheduler for a plan. The answer carries the same number. */
  record AskScheduler(long number, Element cib) implements ControllerEffect {}

  /**
   * Make this node's executor run an operation. Two orders with the same {@code key} run only once.
   * The operation {@code delete} removes the resource's history, and its answer is {@link
   * ControllerEvent.ResourceForgotten}.
   *
   * @param operation the graph's {@code <rsc_op>}, with {@code key} as its {@code transition-key}
   */
  record Execute(Epoch epoch, TransitionKey key, Element operation) implements ControllerEffect {}

  /**
   * Make this node's executor cancel a recurring operation. The answer is {@link
   * ControllerEvent.OperationCancelled}, even if no such operation was running.
   *
   * @param operation an {@code <rsc_op>} with {@code CRM_meta_operation} and {@code
   *     CRM_meta_interval}
   */
  record CancelOperation(Epoch epoch, TransitionKey key, Element operation)
      implements ControllerEffect {}

  /**
   * Make this node's executor forget a failure that was cleaned up. There is no answer.
   *
   * @param node this node, or a remote node whose connection this node holds
   * @param failure the {@code <lrm_rsc_op>} that the CIB had
   */
  record ForgetFailure(NodeName node, String resource, Element failure)
      implements ControllerEffect {}

  /**
   * Ask this node's executor for its history; the answer is {@link ControllerEvent.HistoryTold}.
   */
  record AskHistory(Epoch epoch) implements ControllerEffect {}

  /**
   * Send this node's fence devices to its fencer.
   *
   * @param devices the body of the fencer's request {@code devices}, without the epoch
   */
  record PushDevices(Epoch epoch, Element devices) implements ControllerEffect {}

  /**
   * Ask this node's fencer to fence a node. The answer is {@link ControllerEvent.FenceEnded}.
   *
   * @param timeout the timeout of each device that has no timeout of its own
   * @param delay the wait before fencing. If two nodes fence each other, the node that waits longer
   *     is fenced first.
   */
  record Fence(Epoch epoch, NodeName target, String action, Duration timeout, Duration delay)
      implements ControllerEffect {

    public Fence(Epoch epoch, NodeName target, String action, Duration timeout) {
      this(epoch, target, action, timeout, Duration.ZERO);
    }
  }

  /**
   * Set a node attribute.
   *
   * @param value the new value, {@code value++} to add one, or empty to remove the attribute
   */
  record UpdateAttribute(NodeName node, String name, Optional<String> value)
      implements ControllerEffect {}

  record PurgeAttributes(NodeName node) implements ControllerEffect {}

  /**
   * This node counts as fenced but still runs: end its resources and its daemons at once.
   *
   * @param panic whether to reboot the host at once
   */
  record StopAtOnce(boolean panic, String reason) implements ControllerEffect {}

  /** End the daemons: this node is misconfigured, can't take part, and holds no resource. */
  record EndMisconfigured(String reason) implements ControllerEffect {}

  /** This node may leave: nothing runs on it, or it has waited long enough. */
  record LeaveCompleted(String reason) implements ControllerEffect {}

  /**
   * Fence a lost node before there is a plan. The fencer declines if another fencing of that node
   * is pending, or has succeeded since the previous epoch. The answer is then {@link
   * ControllerEvent.EarlyFencingDeclined}.
   */
  record FenceEarly(Fence fence) implements ControllerEffect {}

  /** Log a problem that only an administrator can solve. */
  record Warn(String text) implements ControllerEffect {}
}
