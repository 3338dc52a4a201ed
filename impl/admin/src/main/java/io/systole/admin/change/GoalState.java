package io.systole.admin.change;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.view.AclVisibility;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;

/**
 * A state that an action must reach.
 *
 * @param resource the resource's id; empty for {@link Kind#EMPTY}
 * @param node the node's name; empty for {@link Kind#STOPPED} and {@link Kind#STARTED}
 * @param instances the least number of active primitives for {@link Kind#STARTED}
 */
public record GoalState(Kind kind, String resource, String node, long instances) {

  public enum Kind {
    STOPPED,
    STARTED,
    ON_NODE,
    OFF_NODE,
    EMPTY,
    PROMOTED
  }

  public static GoalState stopped(String resource) {
    return new GoalState(Kind.STOPPED, resource, "", 0);
  }

  public static GoalState started(String resource, long instances) {
    return new GoalState(Kind.STARTED, resource, "", instances);
  }

  public static GoalState on(String resource, String node) {
    return new GoalState(Kind.ON_NODE, resource, node, 0);
  }

  public static GoalState off(String resource, String node) {
    return new GoalState(Kind.OFF_NODE, resource, node, 0);
  }

  public static GoalState promoted(String resource, String node) {
    return new GoalState(Kind.PROMOTED, resource, node, 0);
  }

  public static GoalState empty(String node) {
    return new GoalState(Kind.EMPTY, "", node, 0);
  }

  /** A sentence for each goal that a cluster has not reached. */
  public static ImmutableList<String> missed(List<GoalState> goals, ClusterState cluster) {
    return goals.stream()
        .filter(goal -> !goal.isReached(cluster))
        .map(GoalState::failure)
        .collect(toImmutableList());
  }

  /**
   * Returns a sentence for each goal that the given CIB does not meet. A user with access lists may
   * not see all members of a group, so for such a user the cluster checks its complete CIB.
   */
  public static ImmutableList<String> missed(List<GoalState> goals, Session session, Element read)
      throws AdminException {
    SuccessCriteria expectation =
        new SuccessCriteria(ImmutableSet.of(), ImmutableList.copyOf(goals));
    return session.cib().ask(new Outcome.Reached(expectation), read).missed();
  }

  /** The goals, without those that would reveal where a hidden resource is. */
  static List<GoalState> visible(List<GoalState> goals, AclVisibility visibility) {
    return goals.stream()
        .filter(goal -> visibility.shows(goal.resource) && visibility.shows(goal.node))
        .toList();
  }

  public boolean isReached(ClusterState cluster) {
    return switch (kind) {
      case STOPPED -> ActivePrimitives.places(cluster, resource).isEmpty();
      case STARTED -> ActivePrimitives.count(cluster, resource) >= instances;
      case ON_NODE -> ActivePrimitives.places(cluster, resource).contains(node);
      case OFF_NODE -> !ActivePrimitives.places(cluster, resource).contains(node);
      case PROMOTED -> ActivePrimitives.promoted(cluster, resource).contains(node);
      case EMPTY -> Stream.ofNullable(cluster.node(node)).allMatch(one -> one.running().isEmpty());
    };
  }

  private String failure() {
    return switch (kind) {
      case STOPPED -> resource + " did not stop";
      case STARTED -> resource + " did not start";
      case ON_NODE -> resource + " did not move to " + node;
      case OFF_NODE -> resource + " did not stop on " + node;
      case PROMOTED -> resource + " is not promoted on " + node;
      case EMPTY -> node + " still runs resources";
    };
  }
}
