package io.systole.cluster.group;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.group.GroupMessage.Announced;
import io.systole.cluster.group.GroupMessage.Joined;
import io.systole.cluster.group.GroupMessage.Left;
import io.systole.cluster.group.GroupMessage.Said;
import io.systole.cluster.group.ProcessGroupEffect.Deliver;
import io.systole.cluster.group.ProcessGroupEffect.Multicast;
import io.systole.cluster.group.ProcessGroupEffect.TellDisconnected;
import io.systole.cluster.group.ProcessGroupEffect.TellView;
import io.systole.cluster.group.ProcessGroupEvent.EngineLost;
import io.systole.cluster.group.ProcessGroupEvent.JoinRequested;
import io.systole.cluster.group.ProcessGroupEvent.LeaveRequested;
import io.systole.cluster.group.ProcessGroupEvent.NodesChanged;
import io.systole.cluster.group.ProcessGroupEvent.Received;
import io.systole.cluster.group.ProcessGroupEvent.SendRequested;
import io.systole.cluster.group.ProcessGroupEvent.TransferOverdue;
import io.systole.cluster.group.ProcessGroupState.Phase;
import io.systole.cluster.group.ProcessGroupState.Phase.Agreed;
import io.systole.cluster.group.ProcessGroupState.Phase.Lost;
import io.systole.cluster.group.ProcessGroupState.Phase.Starting;
import io.systole.cluster.group.ProcessGroupState.Phase.Transferring;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.kernel.ViewId;
import io.systole.xml.Element;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps track of the process groups. Every node computes the same groups, because all receive the
 * messages in the same order. A node view lists the nodes that reach each other; a group view also
 * lists the members of one group.
 *
 * <p>A new node view begins with a <i>state transfer</i>. Every node announces its engine's id, its
 * quorum settings, and the groups of its processes. Until all announcements have arrived, nothing
 * is delivered and outgoing messages wait. Then each node reports the first group view to its
 * processes. Each later join or leave creates a new view of that group. A group view's number is
 * the node view's number times {@link #MAX_CHANGES_A_VIEW}, plus a count of such changes.
 *
 * <p>A message is delivered in the node view in which it was sent, or not at all. Senders receive
 * their own messages too. Suppose that a sender enters the next node view, and its message has not
 * come back. Then no node of the new view will receive that message any more. Only a node left
 * behind in the old view, perhaps paused, still might.
 *
 * <p>A node or process can restart so quickly that two successive views both list it. To make the
 * restart visible, this machine inserts a view without that node or process. A restarted node does
 * not count for that view's quorum.
 *
 * <p>The guarantees are specified in {@code spec/messaging/Messaging.tla}, and this machine
 * implements {@code spec/messaging/MessagingNode.tla}.
 */
public final class ProcessGroupMachine
    implements Machine<ProcessGroupState, ProcessGroupEvent, ProcessGroupEffect> {

  /** The limit on the number of joins and leaves of processes during one view of the nodes. */
  public static final int MAX_CHANGES_A_VIEW = 1_000_000;

  public static final int MAX_GROUPS = 64;

  /** How many outgoing messages may wait while the nodes of a new view exchange their state. */
  public static final int MAX_WAITING = 10_000;

  @Override
  public Step<ProcessGroupState, ProcessGroupEffect> step(
      ProcessGroupState state, ProcessGroupEvent event) {
    if (state.phase() instanceof Lost) {
      return Step.refuse(state, ProcessGroupRefusal.LOST);
    }
    return switch (event) {
      case NodesChanged changed -> nodesChanged(state, changed.view());
      case Received received -> received(state, received.sender(), received.message());
      case JoinRequested join -> joinRequested(state, join.group());
      case LeaveRequested leave -> leaveRequested(state, leave.group());
      case SendRequested send -> sendRequested(state, send.group(), send.payload());
      case TransferOverdue _ -> transferOverdue(state);
      case EngineLost lost -> engineLost(state, lost.reason());
    };
  }

  /** Enters a new view, and sends this node's state to all nodes. Spec: Messaging!NodesChanged. */
  private static Step<ProcessGroupState, ProcessGroupEffect> nodesChanged(
      ProcessGroupState state, NodeView view) {
    if (!view.nodes().contains(state.self())) {
      return Step.refuse(state, ProcessGroupRefusal.NOT_OUR_VIEW);
    }
    NodeView before = present(state.phase());
    if (before != null && view.id().number() <= before.id().number()) {
      return Step.refuse(state, ProcessGroupRefusal.OLD_VIEW);
    }
    ProcessGroupState entered =
        state
            .withWaiting(stillSent(state))
            .withPhase(new Transferring(view, ImmutableSortedMap.of()));
    return Step.to(entered, new Multicast(new NodeMessage(view.id(), state.announcement())));
  }

  /**
   * Returns the queued messages to send in a new view. Queued joins and leaves are not needed,
   * because this node announces all its groups at the start of each view.
   */
  private static ImmutableList<GroupMessage> stillSent(ProcessGroupState state) {
    return state.waiting().stream()
        .filter(message ->
            message instanceof Said said
                && Long.valueOf(said.serial()).equals(state.local().get(said.group())))
        .collect(ImmutableList.toImmutableList());
  }

  /** Handles a message, unless it was sent in another view. Spec: Messaging!Received. */
  private static Step<ProcessGroupState, ProcessGroupEffect> received(
      ProcessGroupState state, NodeName sender, NodeMessage message) {
    NodeView view = present(state.phase());
    if (view == null || !message.view().equals(view.id())) {
      return Step.refuse(state, ProcessGroupRefusal.OTHER_VIEW);
    }
    if (!view.nodes().contains(sender)) {
      return Step.refuse(state, ProcessGroupRefusal.UNKNOWN_SENDER);
    }
    return switch (state.phase()) {
      case Transferring transferring -> duringTransfer(state, transferring, sender, message.body());
      case Agreed agreed -> inAgreement(state, agreed, sender, message.body());
      case Starting _, Lost _ -> Step.refuse(state, ProcessGroupRefusal.OTHER_VIEW);
    };
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> duringTransfer(
      ProcessGroupState state, Transferring transferring, NodeName sender, GroupMessage message) {
    if (!(message instanceof Announced announcement)) {
      return Step.refuse(state, ProcessGroupRefusal.TOO_EARLY);
    }
    if (transferring.announced().containsKey(sender)) {
      return Step.refuse(state, ProcessGroupRefusal.ANNOUNCED_ALREADY);
    }
    var announced = with(transferring.announced(), sender, announcement);
    NodeView view = transferring.view();
    if (announced.size() < view.nodes().size()) {
      return Step.to(state.withPhase(new Transferring(view, announced)));
    }
    return StateTransfer.complete(state, view, announced);
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> inAgreement(
      ProcessGroupState state, Agreed agreed, NodeName sender, GroupMessage message) {
    return switch (message) {
      case Announced _ -> Step.refuse(state, ProcessGroupRefusal.ANNOUNCED_ALREADY);
      case Joined joined -> joined(state, agreed, sender, joined);
      case Left left -> left(state, agreed, sender, left);
      case Said said -> said(state, sender, said);
    };
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> joined(
      ProcessGroupState state, Agreed agreed, NodeName sender, Joined joined) {
    MembershipId membership = new MembershipId(incarnation(state, sender), joined.serial());
    var group = with(state.members(joined.group()), sender, membership);
    return changed(state, agreed, joined.group(), group);
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> left(
      ProcessGroupState state, Agreed agreed, NodeName sender, Left left) {
    MembershipId membership = new MembershipId(incarnation(state, sender), left.serial());
    if (!membership.equals(state.members(left.group()).get(sender))) {
      return Step.refuse(state, ProcessGroupRefusal.SENDER_NOT_IN_GROUP);
    }
    var group = without(state.members(left.group()), sender);
    return changed(state, agreed, left.group(), group);
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> changed(
      ProcessGroupState state,
      Agreed agreed,
      String group,
      ImmutableSortedMap<NodeName, MembershipId> members) {
    Agreed next = new Agreed(agreed.view(), agreed.changes() + 1);
    var all =
        members.isEmpty() ? without(state.members(), group) : with(state.members(), group, members);
    ProcessGroupState after = state.withMembers(all).withPhase(next);
    return after.isIn(group)
        ? Step.to(after, new TellView(group, view(after, next, group)))
        : Step.to(after);
  }

  static View view(ProcessGroupState state, Agreed agreed, String group) {
    ImmutableSortedSet<NodeName> nodes = agreed.view().nodes();
    return new View(
        ProcessGroupState.groupView(agreed.view(), agreed.changes()),
        nodes,
        ImmutableSortedSet.copyOf(state.members(group).keySet()),
        state.quorum().quorum(),
        state.quorum().quorate(nodes.size()));
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> said(
      ProcessGroupState state, NodeName sender, Said said) {
    MembershipId membership = new MembershipId(incarnation(state, sender), said.serial());
    if (!membership.equals(state.members(said.group()).get(sender))) {
      return Step.refuse(state, ProcessGroupRefusal.SENDER_NOT_IN_GROUP);
    }
    return state.isIn(said.group())
        ? Step.to(state, new Deliver(said.group(), sender, said.payload()))
        : Step.to(state);
  }

  /** Informs all nodes that a local process joins a group. Spec: Messaging!JoinRequested. */
  private static Step<ProcessGroupState, ProcessGroupEffect> joinRequested(
      ProcessGroupState state, String group) {
    if (state.local().containsKey(group)) {
      return Step.refuse(state, ProcessGroupRefusal.ALREADY_JOINED);
    }
    if (state.local().size() >= MAX_GROUPS) {
      return Step.refuse(state, ProcessGroupRefusal.TOO_MANY_GROUPS);
    }
    long serial = state.nextSerial();
    ProcessGroupState after = state.withLocal(with(state.local(), group, serial), serial + 1);
    return send(after, new Joined(group, serial));
  }

  /** Informs all nodes that a local process leaves a group. Spec: Messaging!LeaveRequested. */
  private static Step<ProcessGroupState, ProcessGroupEffect> leaveRequested(
      ProcessGroupState state, String group) {
    Long serial = state.local().get(group);
    if (serial == null) {
      return Step.refuse(state, ProcessGroupRefusal.NOT_JOINED);
    }
    ProcessGroupState after = state.withLocal(without(state.local(), group), state.nextSerial());
    return send(after, new Left(group, serial));
  }

  /** Sends a message, or queues it during a change of view. Spec: Messaging!SendRequested. */
  private static Step<ProcessGroupState, ProcessGroupEffect> sendRequested(
      ProcessGroupState state, String group, Element payload) {
    Long serial = state.local().get(group);
    if (serial == null) {
      return Step.refuse(state, ProcessGroupRefusal.NOT_JOINED);
    }
    if (state.waiting().size() >= MAX_WAITING) {
      return endOf(state, group, "more than " + MAX_WAITING + " messages wait for a view");
    }
    return send(state, new Said(group, serial, payload));
  }

  /** Disconnects the local process after a failed send, so that the failure is not silent. */
  private static Step<ProcessGroupState, ProcessGroupEffect> endOf(
      ProcessGroupState state, String group, String reason) {
    Step<ProcessGroupState, ProcessGroupEffect> left = leaveRequested(state, group);
    return Step.to(
        left.state(),
        ImmutableList.<ProcessGroupEffect>builder()
            .addAll(left.effects())
            .add(new TellDisconnected(group, reason))
            .build());
  }

  private static Step<ProcessGroupState, ProcessGroupEffect> send(
      ProcessGroupState state, GroupMessage message) {
    return switch (state.phase()) {
      case Agreed agreed ->
          Step.to(state, new Multicast(new NodeMessage(agreed.view().id(), message)));
      case Starting _, Transferring _ ->
          Step.to(
              state.withWaiting(
                  ImmutableList.<GroupMessage>builderWithExpectedSize(state.waiting().size() + 1)
                      .addAll(state.waiting())
                      .add(message)
                      .build()));
      case Lost _ -> Step.refuse(state, ProcessGroupRefusal.LOST);
    };
  }

  /** Sends this node's state again, in case it was lost. Spec: Messaging!TransferOverdue. */
  private static Step<ProcessGroupState, ProcessGroupEffect> transferOverdue(
      ProcessGroupState state) {
    if (!(state.phase() instanceof Transferring transferring)) {
      return Step.refuse(state, ProcessGroupRefusal.NOT_TRANSFERRING);
    }
    ViewId view = transferring.view().id();
    return Step.to(state, new Multicast(new NodeMessage(view, state.announcement())));
  }

  /** Disconnects this node's processes from all groups. Spec: Messaging!EngineLost. */
  private static Step<ProcessGroupState, ProcessGroupEffect> engineLost(
      ProcessGroupState state, String reason) {
    ImmutableList<ProcessGroupEffect> told =
        state.local().keySet().stream()
            .map(group -> (ProcessGroupEffect) new TellDisconnected(group, reason))
            .collect(ImmutableList.toImmutableList());
    ProcessGroupState lost =
        state
            .withLocal(ImmutableSortedMap.of(), state.nextSerial())
            .withWaiting(ImmutableList.of())
            .withPhase(new Lost());
    return Step.to(lost, told);
  }

  private static @Nullable NodeView present(Phase phase) {
    return switch (phase) {
      case Starting _, Lost _ -> null;
      case Transferring transferring -> transferring.view();
      case Agreed agreed -> agreed.view();
    };
  }

  private static long incarnation(ProcessGroupState state, NodeName node) {
    Long incarnation = state.incarnations().get(node);
    if (incarnation == null) {
      throw new IllegalStateException("no incarnation of " + node + " in a view that holds it");
    }
    return incarnation;
  }

  static <K extends Comparable<K>, V> ImmutableSortedMap<K, V> with(
      ImmutableSortedMap<K, V> map, K key, V value) {
    TreeMap<K, V> copy = new TreeMap<>(map);
    copy.put(key, value);
    return ImmutableSortedMap.copyOfSorted(copy);
  }

  static <K extends Comparable<K>, V> ImmutableSortedMap<K, V> without(
      ImmutableSortedMap<K, V> map, K key) {
    TreeMap<K, V> copy = new TreeMap<>(map);
    copy.remove(key);
    return ImmutableSortedMap.copyOfSorted(copy);
  }
}
