package io.systole.protocol.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.lineage.Survivors;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.kernel.OmittedIfEmpty;
import io.systole.kernel.View;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.leadership.NodeList;
import io.systole.protocol.leadership.Votes;
import io.systole.protocol.nodes.Service;
import io.systole.protocol.status.ReplicaNotices;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The inputs of a node's controller. */
public sealed interface ControllerEvent {

  /** An event from this node's CIB manager. */
  sealed interface OfCib extends ControllerEvent {}

  /** An event from this node's executor. */
  sealed interface OfExecutor extends ControllerEvent {}

  /** An event from this node's fencer. */
  sealed interface OfFencer extends ControllerEvent {}

  // From the engine.

  /** The engine gave a view of the group {@code controller}. */
  record ViewChanged(View view) implements ControllerEvent {}

  /** A message arrived in the group {@code controller}, maybe one's own. */
  record MessageDelivered(NodeName sender, ControllerMessage message) implements ControllerEvent {}

  /** An epoch became known in the group {@code epoch}. */
  record EpochSeen(Epoch epoch) implements ControllerEvent {}

  /** Another controller is in the view, and has sent no sign of life for a long time. */
  record MemberSilent(NodeName member) implements ControllerEvent {}

  record TimerFired(Timer timer) implements ControllerEvent {}

  // From the daemons of this node.

  /** A daemon of this node answers, for the first time or again. */
  record Connected(Service service) implements ControllerEvent {}

  /** A daemon of this node has refused an order of an epoch, since it knows a greater one. */
  record EpochRefused(Epoch refused, Epoch known) implements ControllerEvent {}

  /** A daemon of this node is gone; what was asked of it will not be answered. */
  record Disconnected(Service service) implements ControllerEvent {}

  /**
   * The CIB of this node is now this.
   *
   * @param nowSeconds the time, since 1970, for rules in the CIB that depend on it
   */
  record CibChanged(Cib cib, long nowSeconds) implements OfCib {}

  /**
   * This node's CIB manager reports the state of its CIB.
   *
   * @param seen the greatest epoch that it has seen, in this run or an earlier one
   * @param synchronised whether it accepts changes; false after each change of the replicas' view
   */
  record CibStateChanged(
      HeldCib held, Epoch seen, boolean synchronised, Optional<Survivors> survivors)
      implements OfCib {}

  /** All replicas now have the CIB that was chosen under {@code epoch}. */
  record CibSynchronised(Epoch epoch) implements OfCib {}

  record CibSynchroniseFailed(Epoch epoch, String reason) implements OfCib {}

  /** This node's replica does not take part in a round, since it has done so before. */
  record CibRoundRefused(Epoch epoch) implements OfCib {}

  /** This node's replica can't store the CIB; without a fault, it stores the CIB again. */
  record DiskChanged(Optional<String> fault) implements OfCib {}

  /** The engine's list of nodes was read anew. */
  record NodesListed(NodeList list) implements ControllerEvent {}

  /** The votes of {@link ControllerEffect.StoreVotes} are on stable storage. */
  record VotesStored(Votes votes) implements ControllerEvent {}

  /** The votes of {@link ControllerEffect.StoreVotes} may be on stable storage or not. */
  record VotesNotStored() implements ControllerEvent {}

  /**
   * The changes that wait for a fencing are other ones now.
   *
   * @param cib the configuration as it would be after them; empty if none waits
   */
  record ChangesHeld(Optional<Cib> cib) implements OfCib {}

  /**
   * The edits of {@link ControllerEffect.ProposeEdits} with this number are in the CIB.
   *
   * @param version of the CIB that has them
   */
  record EditsAccepted(long number, CibVersion version) implements OfCib {}

  /**
   * The edits of {@link ControllerEffect.ProposeEdits} with this number are not in the CIB.
   *
   * @param again whether the same edits may be accepted later, as when replicas are not in step
   */
  record EditsRefused(long number, boolean again, String reason) implements OfCib {}

  /**
   * The scheduler answered {@link ControllerEffect.AskScheduler} with this number.
   *
   * @param nowSeconds the time that was sent with the request, since 1970
   */
  record Scheduled(long number, Element graph, long nowSeconds) implements ControllerEvent {}

  record ScheduleFailed(long number, String reason) implements ControllerEvent {}

  /**
   * An operation has ended on this node's executor, or a recurring one has a new result.
   *
   * @param key of the order
   * @param rc the exit status
   * @param result an {@code <lrm_resource>} around the entries for the CIB; none for a notification
   */
  record Executed(TransitionKey key, int rc, Element result) implements OfExecutor {}

  /** The executor did not take an order. */
  record ExecuteRefused(TransitionKey key, String reason) implements OfExecutor {}

  /** The executor does not have an order, and takes none of that transition any more. */
  record OrderOutdated(TransitionKey key) implements OfExecutor {}

  /** The executor no longer repeats the operation that the order was about. */
  record OperationCancelled(TransitionKey key) implements OfExecutor {}

  /** The executor has forgotten the resource that the order was about. */
  record ResourceForgotten(TransitionKey key, String resource) implements OfExecutor {}

  /**
   * All that this node's executor knows, with what is under way as pending.
   *
   * @param history {@code <lrm_resources>}
   */
  record HistoryTold(Element history) implements OfExecutor {}

  /**
   * The answer to {@link ControllerEffect.Fence}.
   *
   * @param nowSeconds since 1970, for the attribute that records when a node was unfenced
   */
  record FenceEnded(
      Epoch epoch,
      NodeName target,
      String action,
      boolean succeeded,
      String reason,
      long nowSeconds)
      implements OfFencer {

    /** An end whose time does not matter. */
    public FenceEnded(
        Epoch epoch, NodeName target, String action, boolean succeeded, String reason) {
      this(epoch, target, action, succeeded, reason, 1);
    }
  }

  /**
   * This node's fencer has received the result of a fencing, whoever requested it.
   *
   * @param asOf the greatest epoch that its originator had seen when it was asked for, if known
   * @param own whether this controller has asked for it, so that {@link FenceEnded} follows
   * @param ofThisBoot if this node is the target and a boot is named, whether that is its present
   *     one
   */
  record FencingHeard(
      NodeName target,
      String action,
      boolean succeeded,
      Optional<Epoch> asOf,
      boolean own,
      @OmittedIfEmpty Optional<Boolean> ofThisBoot)
      implements OfFencer {

    /** A fencing that names no boot of this node. */
    public FencingHeard(
        NodeName target, String action, boolean succeeded, Optional<Epoch> asOf, boolean own) {
      this(target, action, succeeded, asOf, own, Optional.empty());
    }

    /** A fencing that may be this controller's own. */
    public FencingHeard(NodeName target, String action, boolean succeeded, Optional<Epoch> asOf) {
      this(target, action, succeeded, asOf, true);
    }
  }

  /**
   * The fencers' history of a node that was just fenced.
   *
   * @param ago how long ago each fencing has succeeded that the cluster had asked for, not an
   *     administrator
   * @param inARow how many fencings were needed since the node last worked, this one included
   */
  record FencingsRemembered(
      NodeName target, ImmutableList<Duration> ago, @OmittedIfEmpty long inARow)
      implements OfFencer {

    public FencingsRemembered(NodeName target, ImmutableList<Duration> ago) {
      this(target, ago, 0);
    }
  }

  /** A node attribute has a new value, or none. */
  record AttributeChanged(NodeName node, String name, Optional<String> value)
      implements ControllerEvent {}

  /** All node attributes that this node's attribute manager knows, by node and name. */
  record AttributesTold(ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values)
      implements ControllerEvent {}

  // From the administrator.

  /**
   * This node is to leave the cluster in order.
   *
   * @param nowSeconds since 1970, the value of the shutdown attribute
   */
  record LeaveRequested(long nowSeconds) implements ControllerEvent {}

  /** The fencer has not begun a {@link ControllerEffect.FenceEarly}. */
  record EarlyFencingDeclined(Epoch epoch, NodeName target) implements OfFencer {}

  /** An administrator has confirmed that the node is off. Its {@link FencingHeard} follows. */
  record ConfirmedOff(NodeName node) implements OfFencer {}

  /** This node's replica has other notices for the status. */
  record NoticesChanged(ReplicaNotices notices) implements OfCib {}
}
