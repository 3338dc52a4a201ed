package io.systole.cib.graph;

import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/**
 * One action of a graph.
 *
 * @param id unique in the graph
 * @param operation what to do: {@code start}, {@code stonith}, ...
 * @param key Pacemaker's name for it, such as {@code web_start_0}
 * @param node on or to which it is done
 * @param router the node whose executor does it, if it is another one
 * @param timeout for the agent; zero if none is set
 * @param targetRc the exit status that counts as success
 * @param noWait whether it is done as soon as it is begun
 * @param element the action as it stands in the graph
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

  /** The node that does it: the router, if there is one. */
  public Optional<NodeName> performer() {
    return router.or(() -> node);
  }

  /** The graph's {@code <attributes>} of this action: its meta-attributes and parameters. */
  public Optional<String> attribute(String name) {
    return element.child("attributes").flatMap(attributes -> attributes.attribute(name));
  }

  /** Whether it is part of a live migration, of which only so many may run on a node. */
  public boolean migrates() {
    return task().migrates();
  }

  /** Whether there is anything to wait for once it is begun. */
  public boolean endsAtOnce() {
    return kind == ActionKind.PSEUDO || noWait;
  }

  /** Whether it cuts a node off. An unfencing does not. */
  public boolean fences() {
    return task() == Task.FENCE
        && attribute("CRM_meta_stonith_action").filter("on"::equals).isEmpty();
  }
}
