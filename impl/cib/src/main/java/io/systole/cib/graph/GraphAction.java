package io.systole.cib.graph;

import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/**
 * One action of a transition graph.
 *
 * @param id a number that is unique in the graph
 * @param operation the task: {@code start}, {@code stonith}, ...
 * @param key Pacemaker's name for the action, such as {@code web_start_0}
 * @param node the target node
 * @param router the node that runs the action on behalf of the target, such as a remote node's host
 * @param timeout the time limit for the agent; zero if no limit is set
 * @param targetRc the exit status that counts as success
 * @param noWait whether the action counts as complete as soon as it begins
 * @param element the action's XML in the graph
 */
public record GraphAction(
    int id,
    ActionKind kind,
    String operation,
    String key,
    Optional<NodeName> node,
    Optional<NodeName> router,
    Duration timeout,
    int targetRc,
    boolean noWait,
    Element element) {

  /** The exit code of an action for which no agent ran. No agent returns it. */
  public static final int RC_NOT_DONE = -1;

  public Task task() {
    return Task.of(operation);
  }

  /** The node that runs the action. For example, a host runs the actions of its remote node. */
  public Optional<NodeName> performer() {
    return router.or(() -> node);
  }

  /** Reads a meta-attribute or parameter from the action's {@code <attributes>} element. */
  public Optional<String> attribute(String name) {
    return element.child("attributes").flatMap(attributes -> attributes.attribute(name));
  }

  /** Whether the action is part of a live migration. Migrations are limited per node. */
  public boolean migrates() {
    return task().migrates();
  }

  /** Whether the action is complete as soon as it begins. */
  public boolean endsAtOnce() {
    return kind == ActionKind.PSEUDO || noWait;
  }

  /** Whether the action fences a node. False for an unfencing. */
  public boolean fences() {
    return task() == Task.FENCE
        && attribute("CRM_meta_stonith_action").filter("on"::equals).isEmpty();
  }
}
