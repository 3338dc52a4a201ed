package io.systole.scheduler.graph;

import com.google.common.collect.ImmutableList;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import org.jspecify.annotations.Nullable;

/** Writes an action as an XML element of the transition graph. */
final class ActionWriter {

  private final RemoteRouting routing;
  private final ExpectedDownNodes downed;
  private final ActionAttributes attributes;
  private final @Nullable Element[] primitives;

  ActionWriter(OrderedActions ordered) {

    this.routing = new RemoteRouting(ordered);
    this.downed = new ExpectedDownNodes(ordered);
    this.attributes = new ActionAttributes(ordered, routing);
    this.primitives = new Element[ordered.actions().cluster().resources().size()];
  }

  Element write(Action action, int id, boolean pseudo) {
    Resource resource = action.resource();
    // A fencing names its node even if it is a pseudo-action.
    Node node = pseudo && !action.is(Task.FENCE) ? null : action.node();
    Element.Builder element = Element.builder(tag(action, pseudo)).attribute("id", id);
    element.attribute("operation", action.operation());
    element.attribute("operation_key", key(action));
    if (!key(action).equals(action.key())) {
      element.attribute("internal_operation_key", action.key());
    }
    if (node != null) {
      element.attribute("on_node", node.name()).attribute("on_node_uuid", node.id());
      Node router = routing.router(action);
      if (router != null) {
        element.attribute("router_node", router.name());
      }
    }
    if (action.is(Task.DELETE_HISTORY)) {
      element.attribute("mode", "cib");
    }
    if (resource != null && !pseudo && isLocked(action, resource)) {
      element.attribute("shutdown-lock", resource.status().lockTime());
    }
    if (resource != null && !pseudo && resource.isPrimitive()) {
      element.child(primitive(resource));
    }
    element.child(attributes.of(action, pseudo));
    ImmutableList<String> gone =
        pseudo && !action.is(Task.FENCE) ? ImmutableList.of() : downed.by(action);
    if (!gone.isEmpty()) {
      element.child(ExpectedDownNodes.element(gone));
    }
    return element.build();
  }

  /** Whether the action carries a shutdown lock, which reserves the resource for its node. */
  private static boolean isLocked(Action action, Resource resource) {
    Node locked = resource.status().lockNode();
    return locked != null
        && locked == action.node()
        && (action.is(Task.START) || action.is(Task.STOP));
  }

  private static String tag(Action action, boolean pseudo) {
    if (pseudo) {
      return "pseudo_event";
    }
    return action.isClusterEvent() ? "crm_event" : "rsc_op";
  }

  /** The operation's key, with the name that an anonymous instance has in its node's history. */
  private String key(Action action) {
    Resource resource = action.resource();
    if (resource == null || !resource.isPrimitive() || !resource.anonymousInstance()) {
      return action.key();
    }
    String name = resource.status().historyName();
    if (name.isEmpty()) {
      return action.key();
    }
    return switch (action.task()) {
      case NOTIFY ->
          name
              + "_"
              + action.meta().getOrDefault("notify_type", "")
              + "_notify_"
              + action.meta().getOrDefault("notify_operation", "")
              + "_0";
      case NOTIFIED -> name + "_notified_0";
      default -> name + action.key().substring(resource.id().length());
    };
  }

  private Element primitive(Resource resource) {
    Element known = primitives[resource.index()];
    if (known == null) {
      known = describe(resource);
      primitives[resource.index()] = known;
    }
    return known;
  }

  private static Element describe(Resource resource) {
    Element.Builder element = Element.builder("primitive");
    String history = resource.status().historyName();
    if (!resource.anonymousInstance()) {
      element.attribute("id", resource.id());
    } else if (resource.orphan() && !history.isEmpty()) {
      element.attribute("id", history).attribute("long-id", resource.id());
    } else {
      boolean renamed = !history.isEmpty() && !history.equals(resource.configId());
      element
          .attribute("id", resource.configId())
          .attribute("long-id", renamed ? history : resource.id());
    }
    for (String name : new String[] {"class", "provider", "type"}) {
      element.attribute(name, resource.xml().attribute(name));
    }
    return element.build();
  }
}
