package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.Sends;
import io.systole.kernel.ViewId;
import io.systole.protocol.leadership.Mandate;
import io.systole.protocol.leadership.Votes;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The commands of a node's controller to its shell. */
public sealed interface ControllerEffect {

  /** Send to all members of the group {@code controller}, this one included. */
  record Multicast(ControllerMessage message) implements ControllerEffect, Sends {}

  /** Make this epoch known in the group {@code epoch}. */
  record AnnounceEpoch(Epoch epoch) implements ControllerEffect, Sends {}

  /** Join the groups {@code controller} and {@code epoch}; a view follows. */
  record EnterGroups() implements ControllerEffect {}

  /** Leave these groups, so that the other controllers go on without this one. */
  record LeaveGroups(String reason) implements ControllerEffect {}

  record StartTimer(Timer timer, Duration after) implements ControllerEffect {}

  record CancelTimer(Timer timer) implements ControllerEffect {}

  /**
   * Propose edits, all or none, to this node's CIB manager. The answer is {@link
   * ControllerEvent.EditsAccepted} or {@link ControllerEvent.EditsRefused}; there is none if the
   * CIB manager is lost meanwhile.
   *
   * @param number names the proposal
   * @param epoch under which a DC proposes; replicas that were synchronised under a greater one
   *     refuse. Empty for a node's edits of its own status.
   */
  record ProposeEdits(long number, Optional<Epoch> epoch, ImmutableList<CibEdit> edits)
      implements ControllerEffect {}

  /**
   * Make {@code source}'s CIB everybody's under this epoch.
   *
   * @param replicas the view of the CIB managers for which the source was chosen; in another one
   *     the choice may be wrong, and the request is to fail
   * @param mandate whether it is for the whole cluster, so that the CIB's term becomes this epoch
   */
  record SynchroniseCib(Epoch epoch, NodeName source, ViewId replicas, Mandate mandate)
      implements ControllerEffect {

    public boolean quorate() {
      return mandate.leads();
    }
  }

  /**
   * Put the votes on stable storage. The answer is {@link ControllerEvent.VotesStored} or {@link
   * ControllerEvent.VotesNotStored}.
   */
  record StoreVotes(Votes votes) implements ControllerEffect {}

  /** Ask the scheduler what to do; it answers with the number. */
  record AskScheduler(long number, Element cib) implements ControllerEffect {}

  /**
   * Have this node's executor do an {@code <rsc_op>} of the graph. It may be sent again with the
   * same key, and is then the same order. One with the operation {@code delete} asks to forget the
   * resource; the answer is {@link ControllerEvent.ResourceForgotten}.
   *
   * @param operation with the key as its {@code transition-key}
   */
  record Execute(Epoch epoch, TransitionKey key, Element operation) implements ControllerEffect {}

  /**
   * Have this node's executor no longer repeat what the {@code <rsc_op>} names; the answer is
   * {@link ControllerEvent.OperationCancelled}, also if nothing was repeated.
   *
   * @param operation with {@code CRM_meta_operation} and {@code CRM_meta_interval}
   */
  record CancelOperation(Epoch epoch, TransitionKey key, Element operation)
      implements ControllerEffect {}

  /**
   * Have this node's executor forget a failure that was cleaned up. There is no answer.
   *
   * @param node this one, or a remote node that it holds
   * @param failure the {@code <lrm_rsc_op>} that the CIB had
   */
  record ForgetFailure(NodeName node, String resource, Element failure)
      implements ControllerEffect {}

  /**
   * Ask this node's executor for its history; the answer is {@link ControllerEvent.HistoryTold}.
   */
  record AskHistory(Epoch epoch) implements ControllerEffect {}

  /**
   * Send this node's devices to its fencer.
   *
   * @param devices the body of the fencer's request of that name, without the epoch
   */
  record PushDevices(Epoch epoch, Element devices) implements ControllerEffect {}

  /**
   * Ask this node's fencer to fence; the answer is {@link ControllerEvent.FenceEnded}.
   *
   * @param timeout of each device that is configured with none
   * @param delay how long to wait first, so that the target can win if it fences this node
   */
  record Fence(Epoch epoch, NodeName target, String action, Duration timeout, Duration delay)
      implements ControllerEffect {

    /** Without a delay. */
    public Fence(Epoch epoch, NodeName target, String action, Duration timeout) {
      this(epoch, target, action, timeout, Duration.ZERO);
    }
  }

  /**
   * Set a node attribute.
   *
   * @param value may be {@code value++} to add one; empty to remove it
   */
  record UpdateAttribute(NodeName node, String name, Optional<String> value)
      implements ControllerEffect {}

  /** Forget all attributes of a node. */
  record PurgeAttributes(NodeName node) implements ControllerEffect {}

  /**
   * This node counts as fenced and yet runs: end all that it runs, and its daemons, at once.
   *
   * @param panic whether the machine is to be restarted at once
   */
  record StopAtOnce(boolean panic, String reason) implements ControllerEffect {}

  /**
   * This node holds nothing and can't take part as it is configured: end its daemons until that is
   * corrected.
   */
  record EndMisconfigured(String reason) implements ControllerEffect {}

  /** This node may leave: nothing runs on it, or it has waited long enough. */
  record LeaveCompleted(String reason) implements ControllerEffect {}

  /**
   * As {@link Fence}, unless another fencing of the target is pending or has succeeded since the
   * epoch before. The answer is {@link ControllerEvent.EarlyFencingDeclined} then.
   */
  record FenceEarly(Fence fence) implements ControllerEffect {}

  /** Log a condition that only an administrator can end. */
  record Warn(String text) implements ControllerEffect {}
}
