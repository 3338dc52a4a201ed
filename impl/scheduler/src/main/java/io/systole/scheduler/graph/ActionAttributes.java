package io.systole.scheduler.graph;

import io.systole.cib.options.SetKind;
import io.systole.kernel.Task;
import io.systole.scheduler.actions.Action;
import io.systole.scheduler.ordering.OrderedActions;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.ContainerHost;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.OperationOptionResolver;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import io.systole.xml.XmlNames;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Builds the attributes of an action: parameters, options, and the structure of the resource. */
final class ActionAttributes {

  private static final String META = "CRM_meta_";
  static final String ON_NODE = META + "on_node";
  static final String ON_NODE_UUID = META + "on_node_uuid";

  private final OrderedActions ordered;
  private final RemoteRouting routing;
  private final ClusterState cluster;
  private final OperationOptionResolver metas;
  private final Map<String, String> metaNames = new LinkedHashMap<>();

  /** Caches the attributes that are the same on all nodes, by resource index. */
  private final @Nullable List<Common>[] common;

  /** The attributes written last. Consecutive probes of a resource can reuse them. */
  private @Nullable Written last;

  @SuppressWarnings({"unchecked", "rawtypes"})
  ActionAttributes(OrderedActions ordered, RemoteRouting routing) {
    this.ordered = ordered;
    this.routing = routing;
    this.cluster = ordered.actions().cluster();
    this.metas = new OperationOptionResolver(cluster);
    this.common = new List[cluster.resources().size()];
  }

  /**
   * The parameters and options of one task of a resource.
   *
   * @param configured the configured operation that provides the options
   * @param all the options, and the parameters that can be written as XML attributes
   * @param others the parameters whose names are not valid XML names
   */
  private record Common(
      String operation,
      long interval,
      String configured,
      SortedMap<String, String> all,
      SortedMap<String, String> others) {

    boolean isFor(Action action) {
      return interval == action.interval()
          && action.operation().equals(operation)
          && configured.equals(action.configuredOperation());
    }
  }

  private record Written(Common common, Map<String, String> meta, Element element) {
    @SuppressWarnings("ReferenceEquality") // another resource may have equal ones
    boolean fits(Common other, Action action) {
      return common == other && meta.equals(action.meta());
    }
  }

  Element of(Action action, boolean pseudo) {
    Node node = action.node();
    if (node == null || pseudo || !node.isMember() || !ordered.told(action).isEmpty()) {
      return write(action, common(action), pseudo);
    }
    Common shared = common(action);
    Written like = last;
    if (like != null && like.fits(shared, action)) {
      return like.element.with(ON_NODE, node.name()).with(ON_NODE_UUID, node.id());
    }
    Element element = write(action, shared, false);
    last = new Written(shared, action.meta(), element);
    return element;
  }

  private Element write(Action action, Common shared, boolean pseudo) {
    SortedMap<String, String> all = new TreeMap<>(shared.all);
    action.meta().forEach((k, v) -> all.put(meta(k), v));
    ordered.told(action).forEach((k, v) -> all.put(meta(k), v));
    if (action.node() != null && (!pseudo || action.is(Task.FENCE))) {
      all.put(ON_NODE, action.node().name());
      all.put(ON_NODE_UUID, action.node().id());
    }
    Node host = routing.host(action);
    if (host != null) {
      all.put(META + "physical_host", host.name());
    }
    addGuestOptions(action, all);
    for (Resource r = action.resource(); r != null; r = r.parent()) {
      addNature(r, all);
    }
    Element.Builder element = Element.builder("attributes").attributes(all);
    shared.others.forEach((k, v) -> element.child(Element.of("param", "name", k, "value", v)));
    return element.build();
  }

  private static void addGuestOptions(Action action, SortedMap<String, String> into) {
    Node node = action.node();
    Resource resource = action.resource();
    boolean runsThere = node != null && node.isGuest() && !action.is(Task.CANCEL);
    if (runsThere && resource != null) {
      resource
          .meta("container-attribute-target")
          .ifPresent(target -> into.put(META + "container_attribute_target", target));
    }
  }

  private Common common(Action action) {
    Resource resource = action.resource();
    if (resource == null || !sameOnAllNodes(action, resource)) {
      return read(action);
    }
    List<Common> known = common[resource.index()];
    if (known == null) {
      known = new ArrayList<>(4);
      common[resource.index()] = known;
    }
    for (Common each : known) {
      if (each.isFor(action)) {
        return each;
      }
    }
    Common read = read(action);
    known.add(read);
    return read;
  }

  private boolean sameOnAllNodes(Action action, Resource resource) {
    Operation operation =
        OperationOptionResolver.find(resource, action.operation(), action.interval(), true);
    boolean own = operation != null && operation.xml().child(SetKind.PARAMETERS.tag()).isPresent();
    return !own && Parameters.fixed(cluster, resource);
  }

  private Common read(Action action) {
    Resource resource = action.resource();
    SortedMap<String, String> all = new TreeMap<>();
    SortedMap<String, String> others = new TreeMap<>();
    if (resource != null && resource.isPrimitive()) {
      parameters(action, resource)
          .forEach((k, v) -> (XmlNames.isAttributeName(k) ? all : others).put(k, v));
    }
    String configured = action.configuredOperation();
    if (resource != null && !configured.isEmpty()) {
      metas
          .of(resource, configured, action.interval())
          .forEach((k, v) -> all.put(meta(k), value(k, v)));
    }
    return new Common(action.operation(), action.interval(), configured, all, others);
  }

  /** Returns a cached {@code CRM_meta_*} name, so that a graph holds each name only once. */
  private String meta(String name) {
    return metaNames.computeIfAbsent(name, _ -> META + name.replace('-', '_'));
  }

  private static String value(String name, String value) {
    return name.equals("role") ? Role.parse(value).map(Role::text).orElse(value) : value;
  }

  private Map<String, String> parameters(Action action, Resource resource) {
    Map<String, String> found =
        new LinkedHashMap<>(Parameters.of(cluster, resource, action.node()));
    ContainerHost.resolve(found, resource, ordered.actions().assignment()::node);
    Operation operation =
        OperationOptionResolver.find(resource, action.operation(), action.interval(), true);
    Node node = action.node();
    if (operation != null && node != null) {
      found.putAll(ownParameters(cluster, operation, node));
    }
    return found;
  }

  static Map<String, String> ownParameters(ClusterState cluster, Operation operation, Node node) {
    Map<String, String> own = new LinkedHashMap<>();
    cluster
        .sets()
        .read(
            operation.xml(),
            SetKind.PARAMETERS,
            cluster.ruleInput().withNode(node.attributes()),
            own);
    return own;
  }

  /** Adds the meta-attributes that describe the structure of a resource to its agent. */
  static void addNature(Resource resource, Map<String, String> into) {
    if (resource.instance() >= 0 && resource.isPrimitive()) {
      into.put(META + "clone", Integer.toString(resource.instance()));
    }
    Resource container = resource.container();
    if (container != null) {
      into.putIfAbsent(META + "container", container.id());
    }
    resource.meta("remote-node").ifPresent(node -> into.putIfAbsent(META + "remote_node", node));
    if (!resource.isClone()) {
      return;
    }
    into.put(META + "clone_max", Integer.toString(resource.cloneMax()));
    into.put(META + "clone_node_max", Integer.toString(resource.cloneNodeMax()));
    into.put(META + "globally_unique", Boolean.toString(resource.unique()));
    into.put(META + "notify", Boolean.toString(resource.notifies()));
    if (resource.promotable()) {
      String most = Integer.toString(resource.promotedMax());
      String perNode = Integer.toString(resource.promotedNodeMax());
      into.put(META + "promoted_max", most);
      into.put(META + "promoted_node_max", perNode);
      into.put(META + "master_max", most);
      into.put(META + "master_node_max", perNode);
    }
  }
}
