package io.systole.node.journal;

import com.google.common.collect.ImmutableList;
import io.systole.cib.configuration.ConfigurationDiff;
import io.systole.kernel.Task;
import java.time.Instant;
import java.util.Optional;

/**
 * An event that a daemon records. A "service" is a resource that is not part of another resource.
 * Unknown text values are empty.
 */
public sealed interface ClusterEvent {

  /** The id of a primitive, given the id of an instance such as {@code db:1}. */
  static String primitive(String instance) {
    int colon = instance.lastIndexOf(':');
    return colon < 0 ? instance : instance.substring(0, colon);
  }

  /**
   * The configuration has a new version.
   *
   * @param origin the node that received the change; empty if the whole CIB was copied from a peer
   * @param automatic whether all changed values are ones that the cluster or its agents set
   * @param omitted the number of changed objects and settings that {@code difference} leaves out
   */
  record ConfigurationChanged(
      String version,
      String user,
      String origin,
      boolean automatic,
      ConfigurationDiff difference,
      int omitted)
      implements ClusterEvent {}

  /**
   * The membership has changed.
   *
   * @param nodes the reachable nodes
   * @param members the reachable nodes whose controller takes part
   * @param joined the reachable nodes that were not reachable before
   */
  record ViewChanged(
      String view,
      ImmutableList<String> nodes,
      ImmutableList<String> members,
      ImmutableList<String> joined,
      boolean quorate)
      implements ClusterEvent {}

  /**
   * The engine is asked to expel a node, because there is evidence that the node has no power.
   *
   * @param devices the fence devices that report the node as off; empty if the node was fenced
   * @param silentMillis the time since the node's last heartbeat
   */
  record NodeFoundOff(String node, ImmutableList<String> devices, long silentMillis)
      implements ClusterEvent {}

  /**
   * A node takes part in the cluster again, after a boot or an orderly stop. After an orderly stop,
   * the last three components are empty.
   *
   * @param lastRun the node's previous run
   * @param survivors the nodes that ran while this node was down
   * @param needed all primitives that the cluster's services need. If the whole cluster had
   *     crashed, the timeline lists these primitives as interrupted
   */
  record NodeStarted(
      String node,
      Instant since,
      Optional<LastRun> lastRun,
      ImmutableList<String> survivors,
      ImmutableList<Interruption> needed)
      implements ClusterEvent {}

  /**
   * All running nodes were lost. No node could record this event, so it is derived from the events
   * of the nodes' next starts.
   *
   * @param lastSign the last time at which a node is known to have run
   */
  record AllNodesLost(Instant lastSign, ImmutableList<Interruption> interrupted)
      implements ClusterEvent {}

  /** A node has begun its orderly shutdown. */
  record NodeStopping(String node) implements ClusterEvent {}

  /**
   * A node has become unreachable.
   *
   * @param expected whether the node was shut down or fenced before
   * @param quorate whether the remaining nodes have quorum
   * @param detectionMillis the longest time that the engine needs to notice a lost node
   * @param epoch the epoch in which the node left; 0 if unknown. The event's id includes the epoch,
   *     because view ids repeat after a restart of the whole cluster
   */
  record NodeLeft(
      String view,
      String node,
      boolean expected,
      boolean quorate,
      long detectionMillis,
      ImmutableList<Interruption> interrupted,
      long epoch)
      implements ClusterEvent {}

  /**
   * The scheduler plans to change a resource or to fence a node.
   *
   * @param subject the resource or the node
   * @param service the resource's service; empty for a node
   * @param text the action and its reason, as {@code systole plan} prints them
   * @param basis the facts behind the decision; empty if an older version has recorded the event
   */
  record Decided(String subject, String service, String text, Optional<Basis> basis)
      implements ClusterEvent {}

  /**
   * An operation has ended, or the result of a recurring operation has changed.
   *
   * @param interrupted names the resource if this result interrupts a service; otherwise empty
   */
  record OperationEnded(
      String resource,
      String service,
      String node,
      String operation,
      long intervalMillis,
      Result result,
      ImmutableList<Interruption> interrupted,
      Call call)
      implements ClusterEvent {

    public boolean isProbe() {
      return Task.of(operation) == Task.MONITOR && intervalMillis == 0;
    }
  }

  /**
   * An operation has failed, and is tried again without a recovery.
   *
   * @param failures the number of consecutive failures
   * @param limit the number of consecutive failures that are tolerated
   */
  record FailureTolerated(OperationEnded failure, long failures, long limit)
      implements ClusterEvent {}

  /** The failure of a resource was cleaned up, or has expired. */
  record FailureCleared(String resource, String service, String node) implements ClusterEvent {}

  /** The DC has requested a fencing. */
  record FencingRequested(String target, String action) implements ClusterEvent {}

  /**
   * A fencing has ended.
   *
   * @param client the program and the node that asked, as {@code PROGRAM@NODE}
   * @param started the start of the fencing, in whole seconds
   */
  record FencingEnded(
      String fencing,
      String target,
      String action,
      boolean succeeded,
      String executor,
      String client,
      Instant started,
      String reason,
      ImmutableList<Interruption> interrupted)
      implements ClusterEvent {}

  /**
   * The result of a health check of the recording node has changed.
   *
   * @param color green, yellow or red
   */
  record HealthChanged(String check, String color, String reason) implements ClusterEvent {}

  /**
   * The cluster has decided whether to undo a change of {@code apply --revert-unless-healthy}.
   *
   * @param down the services that did not work at the change's deadline
   */
  record RevertDecided(RevertOutcome outcome, ImmutableList<String> down) implements ClusterEvent {}

  /** A daemon has logged a warning or an error. */
  record ProblemLogged(boolean severe, String message) implements ClusterEvent {}

  /** The journal lacks {@code count} earlier events, because the disk failed or was too slow. */
  record EventsDropped(long count) implements ClusterEvent {}

  /**
   * A primitive resource has stopped working, although the service that contains it needs it.
   *
   * @param promoted whether the service needs a promoted instance
   */
  record Interruption(String service, String resource, boolean promoted) {}

  /**
   * The result of an operation.
   *
   * @param code the agent's exit code
   * @param status the CIB's {@code op-status}
   * @param output the last lines that the agent of a failed operation printed
   */
  record Result(
      boolean failed, int code, int status, long tookMillis, String reason, String output) {}

  /**
   * Identifies the agent call that produced an operation's result.
   *
   * @param id the call's id, equal on all nodes; empty if an older version has recorded the result
   * @param round the notification round, such as {@code pre-promote}, if the call is a notification
   * @param copied whether the recording node learned the result only later, from the CIB
   */
  record Call(String id, String round, boolean copied) {

    public static final Call UNKNOWN = new Call("", "", false);
  }

  /**
   * The facts on which the scheduler based a decision about a resource or a node.
   *
   * @param planned when the plan was made
   * @param family identifies the resource's family by one resource id; empty for a node
   * @param owed whether the ledger still had duties for that family from an earlier plan
   * @param steps the decision's operations that have not begun yet
   * @param news the changes since the previous plan; empty if duties alone caused the decision
   */
  record Basis(
      Instant planned, String family, boolean owed, ImmutableList<Step> steps, News news) {}

  record Step(String operation, String node) {}

  /**
   * The changes in the cluster since the previous plan. Each list names the affected nodes.
   *
   * @param earlierVersion the configuration's version at the previous plan; empty if there was none
   * @param cleared the nodes on which a fail count was cleared
   */
  record News(
      String earlierVersion,
      String version,
      ImmutableList<String> joined,
      ImmutableList<String> left,
      ImmutableList<String> stopping,
      ImmutableList<String> health,
      ImmutableList<String> cleared) {

    public static final News NONE =
        new News(
            "",
            "",
            ImmutableList.of(),
            ImmutableList.of(),
            ImmutableList.of(),
            ImmutableList.of(),
            ImmutableList.of());
  }

  /**
   * A node's previous run, which ended without an orderly stop.
   *
   * @param lastSign the last time at which the node is known to have run
   * @param epoch the number of the term that is stored with the CIB on the node's disk
   */
  record LastRun(Instant lastSign, long epoch) {}

  /** The fate of a change that was made with {@code systole apply --revert-unless-healthy}. */
  enum RevertOutcome {
    /** The change is kept, because all services worked at the deadline that the command set. */
    KEPT,
    REVERTED,
    /** The change is not reverted, because a later change has modified the configuration. */
    SUPERSEDED,
    /** The change is not reverted, because no node still has the previous configuration. */
    NO_HISTORY
  }
}
