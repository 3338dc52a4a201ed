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
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.status.CibManagerWarnings;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/** The inputs of a node's controller. */
public sealed interface ControllerEvent {

  sealed interface OfCib extends ControllerEvent {}

  sealed interface OfExecutor extends ControllerEvent {}

  sealed interface OfFencer extends ControllerEvent {}

  // From the engine.

  /** The engine has delivered a new view of the group {@code controller}. */
  record ViewChanged(View view) implements ControllerEvent {}

  /** A message has arrived in the group {@code controller}, possibly from this node. */
  record MessageDelivered(NodeName sender, ControllerMessage message) implements ControllerEvent {}

  /** A DC has announced its epoch to all nodes. */
  record EpochSeen(Epoch epoch) implements ControllerEvent {}

  /** Another controller is in the view, and has sent no sign of life for a long time. */
  record MemberSilent(NodeName member) implements ControllerEvent {}

  record TimerFired(Timer timer) implements ControllerEvent {}

  // From the daemons of this node.

  /** A daemon of this node answers, for the first time or again. */
  record Connected(LocalDaemon service) implements ControllerEvent {}

  /** A daemon of this node has refused a request, because the daemon knows a greater epoch. */
  record EpochRefused(Epoch refused, Epoch known) implements ControllerEvent {}

  /** A daemon of this node is gone. Pending requests to the daemon get no answer. */
  record Disconnected(LocalDaemon service) implements ControllerEvent {}

  /**
   * This node has a new version of the CIB.
   *
   * @param nowSeconds the time since 1970, for the CIB's rules that depend on the time
   */
  record CibChanged(Cib cib, long nowSeconds) implements OfCib {}

  /**
   * This node's CIB manager reports the state of its CIB.
   *
   * @param seen the greatest epoch that the CIB manager has seen, also before a restart
   * @param synchronised whether changes are accepted; false after a CIB manager joins or leaves
   */
  record CibStateChanged(
      HeldCib held, Epoch seen, boolean synchronised, Optional<Survivors> survivors)
      implements OfCib {}

  /** All replicas now have the CIB that was chosen under {@code epoch}. */
  record CibSynchronised(Epoch epoch) implements OfCib {}

  record CibSynchroniseFailed(Epoch epoch, String reason) implements OfCib {}

  /** This node's replica refuses a round, because it has already taken part in that round. */
  record CibRoundRefused(Epoch epoch) implements OfCib {}

  /** The disk has begun or ceased to fail at storing the CIB. An empty fault means it works. */
  record DiskChanged(Optional<String> fault) implements OfCib {}

  /** The engine's list of nodes was read again. */
  record NodesListed(NodeList list) implements ControllerEvent {}

  /** The votes of {@link ControllerEffect.StoreVotes} are on stable storage. */
  record VotesStored(Votes votes) implements ControllerEvent {}

  /** {@link ControllerEffect.StoreVotes} has failed. The disk may have the old or the new votes. */
  record VotesNotStored() implements ControllerEvent {}

  /**
   * The queue of configuration changes that wait for a node's fencing has changed.
   *
   * @param cib the configuration with the queued changes applied; empty if the queue is empty
   */
  record ChangesHeld(Optional<Cib> cib) implements OfCib {}

  /**
   * The edits of {@link ControllerEffect.ProposeEdits} with this number are in the CIB.
   *
   * @param version the version of the CIB that has the edits
   */
  record EditsAccepted(long number, CibVersion version) implements OfCib {}

  /**
   * The edits of {@link ControllerEffect.ProposeEdits} with this number are not in the CIB.
   *
   * @param again whether a retry may succeed, for example once the replicas are synchronised
   */
  record EditsRefused(long number, boolean again, String reason) implements OfCib {}

  /**
   * The scheduler has answered an {@link ControllerEffect.AskScheduler} request with a plan.
   *
   * @param nowSeconds the time that was sent with the request, since 1970
   */
  record Scheduled(long number, Element graph, long nowSeconds) implements ControllerEvent {}

  record ScheduleFailed(long number, String reason) implements ControllerEvent {}

  /**
   * An operation has ended on this node's executor, or a recurring one has a new result.
   *
   * @param key the key of the order
   * @param rc the exit status
   * @param result an {@code <lrm_resource>} with the entries for the CIB; a notification has none
   */
  record Executed(TransitionKey key, int rc, Element result) implements OfExecutor {}

  record ExecuteRefused(TransitionKey key, String reason) implements OfExecutor {}

  /** The executor has refused the order, because the order's transition is outdated. */
  record OrderOutdated(TransitionKey key) implements OfExecutor {}

  record OperationCancelled(TransitionKey key) implements OfExecutor {}

  record ResourceForgotten(TransitionKey key, String resource) implements OfExecutor {}

  /**
   * The whole history of this node's executor. Running operations are listed as pending.
   *
   * @param history an {@code <lrm_resources>}
   */
  record HistoryTold(Element history) implements OfExecutor {}

  /**
   * The answer to {@link ControllerEffect.Fence}.
   *
   * @param nowSeconds the time since 1970, for the attribute that records when a node was unfenced
   */
  record FenceEnded(
      Epoch epoch,
      NodeName target,
      String action,
      boolean succeeded,
      String reason,
      long nowSeconds)
      implements OfFencer {

    /** Creates the event with a dummy time, for callers that do not need {@code nowSeconds}. */
    public FenceEnded(
        Epoch epoch, NodeName target, String action, boolean succeeded, String reason) {
      this(epoch, target, action, succeeded, reason, 1);
    }
  }

  /**
   * This node's fencer has received the result of a fencing, whoever requested it.
   *
   * @param asOf the requesting node's newest epoch when the fencing was requested, if known
   * @param own whether this controller requested the fencing, so that {@link FenceEnded} follows
   * @param ofThisBoot true if the fencing was aimed at this node since its last boot, false if
   *     before that boot. Empty if that is unknown, or if another node was fenced.
   */
  record FencingHeard(
      NodeName target,
      String action,
      boolean succeeded,
      Optional<Epoch> asOf,
      boolean own,
      @OmittedIfEmpty Optional<Boolean> ofThisBoot)
      implements OfFencer {

    /** Creates the event without knowing which boot of the target the fencing was meant for. */
    public FencingHeard(
        NodeName target, String action, boolean succeeded, Optional<Epoch> asOf, boolean own) {
      this(target, action, succeeded, asOf, own, Optional.empty());
    }

    /** Creates the event for a fencing that this controller has requested itself. */
    public FencingHeard(NodeName target, String action, boolean succeeded, Optional<Epoch> asOf) {
      this(target, action, succeeded, asOf, true);
    }
  }

  /**
   * A node was just fenced, and the fencers report its past fencings.
   *
   * @param ago the time since each successful fencing, except those that an administrator requested
   * @param inARow how many fencings were needed since the node last worked, the latest included
   */
  record FencingsRemembered(
      NodeName target, ImmutableList<Duration> ago, @OmittedIfEmpty long inARow)
      implements OfFencer {

    public FencingsRemembered(NodeName target, ImmutableList<Duration> ago) {
      this(target, ago, 0);
    }
  }

  /** A node attribute was set or removed. */
  record AttributeChanged(NodeName node, String name, Optional<String> value)
      implements ControllerEvent {}

  /** All node attributes that this node's attribute manager knows, by node and name. */
  record AttributesTold(ImmutableSortedMap<NodeName, ImmutableSortedMap<String, String>> values)
      implements ControllerEvent {}

  // From the administrator.

  /**
   * This node is asked to shut down cleanly.
   *
   * @param nowSeconds the time since 1970, which becomes the value of the shutdown attribute
   */
  record LeaveRequested(long nowSeconds) implements ControllerEvent {}

  /** The fencer has skipped a {@link ControllerEffect.FenceEarly} because of another fencing. */
  record EarlyFencingDeclined(Epoch epoch, NodeName target) implements OfFencer {}

  /** An administrator has confirmed that the node is off. A {@link FencingHeard} event follows. */
  record ConfirmedOff(NodeName node) implements OfFencer {}

  /** This node's replica has new notices for the status, such as "changes wait for a term". */
  record NoticesChanged(CibManagerWarnings notices) implements OfCib {}
}
