package io.systole.simulation;

import io.systole.cib.Cib;
import io.systole.cib.CibEdit;
import io.systole.cib.CibException;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Service.Trait;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a layout as a CIB, and the edits that administrators make to it. */
record LayoutCib(Layout layout) {

  /** This agent can reload one of its two parameters. */
  static final String AGENT = "Slow";

  static final String RELOADABLE = "level";
  static final String NOT_RELOADABLE = "port";

  /** One device switches all machines. */
  static final String SWITCH = "fence-all";

  private static final String TICKET = "site";

  /** Longer than the slowest operation. */
  private static final String TIMEOUT = "11min";

  Cib cib() {
    Element options =
        pairs(
            "cluster_property_set",
            "cib-bootstrap-options",
            "dc-deadtime=5s",
            "fencing-enabled=true",
            "fencing-timeout=" + TIMEOUT,
            "start-failure-is-fatal=false",
            "placement-strategy=" + (layout.lead().is(Trait.HEAVY) ? "utilization" : "default"));
    Element configuration =
        Element.of("configuration")
            .plus(Element.of("crm_config").plus(options))
            .plus(Element.of("nodes").withChildren(machines().map(this::node).toList()))
            .plus(resources())
            .plus(constraints())
            .plus(Element.of("rsc_defaults").plus(defaults()))
            .plus(Element.of("op_defaults").plus(timeoutOf(AGENT)).plus(timeoutOf("podman")));
    try {
      return Cib.of(
          Element.of("cib", "validate-with", "pacemaker-4.0", "admin_epoch", "0")
              .with("epoch", "1")
              .with("num_updates", "0")
              .plus(configuration)
              .plus(Element.of("status")));
    } catch (CibException e) {
      throw new IllegalStateException("the drawn configuration is wrong: " + layout, e);
    }
  }

  /** Prefers one node ({@code eq}) or all others ({@code ne}), in place of the former move. */
  CibEdit move(Service service, String comparison, String node) {
    String id = top(service) + "-move";
    Element rule =
        Element.of("rule", "id", id + "-rule", "score", "10000")
            .plus(
                Element.of("expression", "id", id + "-node", "attribute", "#uname")
                    .with("operation", comparison)
                    .with("value", node));
    return new CibEdit.Modify(
        "constraints",
        Element.of("rsc_location", "id", id, "rsc", top(service))
            .plus(inRole(service, "role", rule)),
        true);
  }

  static CibEdit parameter(Service service, String name, long value) {
    return new CibEdit.Modify(
        "resources", pair(service.id() + "-parameters", name + "=" + value), false);
  }

  static CibEdit ticket(boolean granted) {
    Element state = Element.of("ticket_state", "id", TICKET, "granted", Boolean.toString(granted));
    return new CibEdit.Modify("status", Element.of("tickets").plus(state), true);
  }

  /** Sets a node attribute that no rule reads. */
  static CibEdit attribute(long value) {
    return new CibEdit.Modify("nodes", pair("n1-attributes", "rack=" + value), false);
  }

  /** The edit of {@code crm_resource --refresh}. */
  static CibEdit refresh(Service service) {
    return removal("//lrm_resource[@id='" + service.id() + "']");
  }

  /** Deletes the resource with its group, clone or bundle, and their constraints. */
  CibEdit deletion(Service service) {
    return removal(
        ("//resources/*[@id='ID'] | //constraints/*"
                + "[@rsc='ID' or @with-rsc='ID' or @first='ID' or @then='ID']")
            .replace("ID", top(service)));
  }

  /** The id of the outermost element of a resource. */
  String top(Service service) {
    if (service.is(Trait.CONTAINER) || service.is(Trait.BUNDLED)) {
      return Layout.BUNDLE;
    }
    if (layout.subject() == Layout.Subject.GROUP && service.family().equals(Layout.APP)) {
      return "stack";
    }
    return service.is(Trait.CLONED) ? service.id() + "-clone" : service.id();
  }

  private static CibEdit removal(String path) {
    return new CibEdit.At(path, CibEdit.At.Way.DELETE, Optional.empty(), true);
  }

  private Stream<String> machines() {
    return Stream.concat(
        layout.nodes().stream().sorted(),
        layout.remoteNode().filter(Layout.REMOTE::equals).stream());
  }

  private Element node(String name) {
    Stream<String> scores =
        layout.services().stream()
            .filter(one -> one.is(Trait.PROMOTABLE))
            .map(one -> "master-" + one.id() + "=5");
    Element node =
        name.equals(Layout.REMOTE)
            ? Element.of("node", "id", name, "type", "remote")
            : Element.of("node", "id", name.substring(1));
    return node.with("uname", name)
        .plus(
            pairs(
                "instance_attributes",
                name + "-attributes",
                Stream.concat(Stream.of("rack=0"), scores).toArray(String[]::new)))
        .plus(pairs("utilization", name + "-capacity", "memory=1"));
  }

  private Element resources() {
    Map<String, Element> tops = new LinkedHashMap<>();
    for (Service service : layout.services()) {
      tops.compute(
          top(service),
          (_, known) -> known == null ? outermost(service) : known.plus(primitive(service)));
    }
    String hosts = machines().collect(Collectors.joining(" "));
    Element all =
        Element.of("resources")
            .withChildren(tops.values())
            .plus(
                Element.of("primitive", "id", SWITCH, "class", "stonith", "type", "fence_simulated")
                    .plus(
                        pairs(
                            "instance_attributes",
                            SWITCH + "-parameters",
                            "pcmk_host_list=" + hosts)));
    return layout.lead().is(Trait.REMOTE)
        ? all.plus(
            ocf(Layout.REMOTE, "pacemaker", "remote")
                .plus(
                    Element.of("operations").plus(monitor(Layout.REMOTE, Service.MONITOR_MILLIS))))
        : all;
  }

  private Element outermost(Service service) {
    String id = top(service);
    if (service.is(Trait.CONTAINER)) {
      return Element.of("bundle", "id", id)
          .plus(Element.of("podman", "image", "app", "replicas", "1"))
          .plus(Element.of("network", "control-port", "3121"));
    }
    if (service.is(Trait.CLONED)) {
      return Element.of("clone", "id", id)
          .plus(
              meta(
                  id,
                  "notify=" + service.is(Trait.NOTIFIES),
                  "promotable=" + service.is(Trait.PROMOTABLE),
                  "clone-max=" + layout.cloneMax(service)))
          .plus(primitive(service));
    }
    return id.equals(service.id())
        ? primitive(service)
        : Element.of("group", "id", id).plus(primitive(service));
  }

  private static Element primitive(Service service) {
    String id = service.id();
    Element operations = Element.of("operations").plus(monitor(id, Service.MONITOR_MILLIS));
    if (service.is(Trait.PROMOTABLE)) {
      operations =
          operations.plus(monitor(id, Service.MONITOR_MILLIS - 1000).with("role", "Promoted"));
    }
    Element primitive =
        ocf(id, "systole", AGENT)
            .plus(operations)
            .plus(
                pairs(
                    "instance_attributes",
                    id + "-parameters",
                    RELOADABLE + "=0",
                    NOT_RELOADABLE + "=0"));
    if (service.is(Trait.MIGRATES)) {
      primitive = primitive.plus(meta(id, "allow-migrate=true"));
    }
    if (service.is(Trait.GUEST)) {
      primitive = primitive.plus(meta(id + "-guest", "remote-node=" + Layout.GUEST));
    }
    if (service.is(Trait.HEAVY)) {
      primitive = primitive.plus(pairs("utilization", id + "-load", "memory=1"));
    }
    // Unrelated resources are placed first, so their recovery can change the plan for the others.
    boolean first =
        id.equals(Layout.unrelatedOn(service.family()))
            || (service.is(Trait.HEAVY) && id.equals(Layout.APP));
    return first ? primitive.plus(meta(id + "-rank", "priority=1")) : primitive;
  }

  private Element constraints() {
    List<Element> all = new ArrayList<>();
    for (Service service : layout.services()) {
      if (service.is(Trait.GROUPED) || service.is(Trait.BUNDLED)) {
        continue;
      }
      String id = top(service);
      all.add(inRole(service, "role", location(id, "home", layout.home(service), "100")));
      if (service.is(Trait.TICKETED)) {
        all.add(Element.of("rsc_ticket", "id", id + "-ticket", "rsc", id, "ticket", TICKET));
      }
      if (service.is(Trait.UNPROBED)) {
        machines().forEach(node -> all.add(unprobed(id, node, "0")));
      }
      layout
          .remoteNode()
          .filter(node -> !service.is(Trait.REMOTE) && !node.equals(Layout.BUNDLE_NODE))
          .ifPresent(node -> all.add(unprobed(id, node, "-INFINITY")));
      if (service.is(Trait.REMOTE) && layout.hasGuest()) {
        all.add(location(id, "inside", Layout.GUEST, "1000"));
      }
      service.first().map(layout::service).ifPresent(first -> all.addAll(ties(first, service)));
    }
    if (layout.lead().is(Trait.REMOTE)) {
      all.add(location(Layout.REMOTE, "home", layout.nodes().getFirst(), "100"));
    }
    return Element.of("constraints").withChildren(all);
  }

  private List<Element> ties(Service first, Service then) {
    String id = top(then);
    Element order =
        Element.of("rsc_order", "id", id + "-order", "first", top(first), "then", id)
            .with("first-action", first.is(Trait.PROMOTABLE) ? "promote" : "start")
            .with("then-action", "start");
    Element colocation =
        Element.of("rsc_colocation", "id", id + "-with", "rsc", id, "with-rsc", top(first))
            .with("score", "INFINITY");
    return then.is(Trait.COLOCATED)
        ? List.of(order, inRole(first, "with-rsc-role", colocation))
        : List.of(order);
  }

  private static Element inRole(Service service, String attribute, Element element) {
    return service.is(Trait.PROMOTABLE) ? element.with(attribute, "Promoted") : element;
  }

  private static Element unprobed(String resource, String node, String score) {
    return location(resource, node, node, score).with("resource-discovery", "never");
  }

  private static Element location(String resource, String name, String node, String score) {
    return Element.of("rsc_location", "id", resource + "-" + name, "rsc", resource)
        .with("node", node)
        .with("score", score);
  }

  private static Element timeoutOf(String agent) {
    Element rule =
        Element.of("rule", "id", agent + "-rule", "score", "INFINITY")
            .plus(Element.of("rsc_expression", "id", agent + "-type", "type", agent));
    return meta(agent).plus(rule).plus(pair(agent, "timeout=" + TIMEOUT));
  }

  private static Element ocf(String id, String provider, String type) {
    return Element.of("primitive", "id", id, "class", "ocf", "provider", provider, "type", type);
  }

  private static Element monitor(String resource, long millis) {
    return Element.of("op", "id", resource + "-" + millis, "name", "monitor")
        .with("interval", millis + "ms");
  }

  private Element defaults() {
    return layout.services().stream().anyMatch(one -> one.is(Trait.WATCHED))
        ? meta("defaults", "resource-stickiness=200", "monitor-on-evidence=true")
        : meta("defaults", "resource-stickiness=200");
  }

  private static Element meta(String owner, String... settings) {
    return pairs("meta_attributes", owner + "-meta", settings);
  }

  private static Element pairs(String kind, String id, String... settings) {
    return Element.of(kind, "id", id)
        .withChildren(Stream.of(settings).map(one -> pair(id, one)).toList());
  }

  /** A setting has the form {@code name=value}. */
  private static Element pair(String set, String setting) {
    String name = setting.substring(0, setting.indexOf('='));
    return Element.of("nvpair", "id", set + "-" + name, "name", name)
        .with("value", setting.substring(name.length() + 1));
  }
}
