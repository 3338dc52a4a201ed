package io.systole.simulation;

import static io.systole.simulation.NameValues.meta;
import static io.systole.simulation.NameValues.pair;
import static io.systole.simulation.NameValues.pairs;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Service.Trait;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes a layout as a CIB. The resource {@code app} is disabled at first. */
record LayoutCib(Layout layout) {

  /** This agent can reload one of its two parameters. */
  static final String AGENT = "Slow";

  /** One device switches all machines. */
  static final String SWITCH = "fence-all";

  static final String DISABLED = "target-role=Stopped";

  private static final String PLAIN_AGENT = "Plain";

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
            "start-failure-is-fatal=" + layout.has(Feature.FATAL_STARTS),
            "placement-strategy=" + (layout.has(Feature.UTILIZATION) ? "utilization" : "default"));
    Element configuration =
        Element.of("configuration")
            .plus(Element.of("crm_config").plus(options))
            .plus(Element.of("nodes").withChildren(nodes().map(this::node).toList()))
            .plus(resources())
            .plus(new LayoutConstraints(layout).section())
            .plus(Element.of("rsc_defaults").plus(defaults()))
            .plus(
                Element.of("op_defaults")
                    .withChildren(
                        Stream.of(AGENT, PLAIN_AGENT, "podman")
                            .map(LayoutCib::timeoutOf)
                            .toList()));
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

  /** The id of the outermost element of a resource. */
  String top(Service service) {
    if (service.is(Trait.CONTAINER) || service.is(Trait.BUNDLED)) {
      return Layout.BUNDLE;
    }
    String inner = isInGroup(service) ? "stack" : service.primitive();
    return service.is(Trait.CLONED) ? inner + "-clone" : inner;
  }

  /** That element without its content. */
  Element outline(Service service) {
    String id = top(service);
    if (id.equals(Layout.BUNDLE)) {
      return Element.of("bundle", "id", id);
    }
    if (service.is(Trait.CLONED)) {
      return Element.of("clone", "id", id);
    }
    return Element.of(isInGroup(service) ? "group" : "primitive", "id", id);
  }

  /** The resources that share their outermost element with this one. */
  List<Service> collective(Service service) {
    return layout.services().stream().filter(one -> top(one).equals(top(service))).toList();
  }

  /** A set for one meta-attribute, which an administrator adds and removes as a whole. */
  static Element override(String owner, String setting) {
    return meta(owner + "-" + setting.replace('=', '-'), setting);
  }

  private boolean isInGroup(Service service) {
    return layout.isOfApp(service) && layout.has(Feature.GROUP);
  }

  private Stream<String> nodes() {
    return Stream.concat(
        layout.nodes().stream().sorted(),
        layout.remoteNodes().stream().filter(node -> !node.equals(Layout.BUNDLE_NODE)));
  }

  private Element node(String name) {
    Stream<String> scores =
        layout.services().stream()
            .filter(one -> one.is(Trait.PROMOTABLE))
            .map(one -> "master-" + one.id() + "=5");
    Element node =
        layout.nodes().contains(name)
            ? Element.of("node", "id", name.substring(1))
            : Element.of("node", "id", name, "type", "remote");
    return node.with("uname", name)
        .plus(
            pairs(
                "instance_attributes",
                name + "-attributes",
                Stream.concat(Stream.of("rack=0", "standby=false", "maintenance=false"), scores)
                    .toArray(String[]::new)))
        .plus(pairs("utilization", name + "-capacity", "memory=1"));
  }

  private Element resources() {
    Map<String, Element> tops = new LinkedHashMap<>();
    for (Service service : layout.services()) {
      tops.computeIfAbsent(
          top(service),
          id ->
              layout.isOfApp(service)
                  ? outermost(service).plus(override(id, DISABLED))
                  : outermost(service));
    }
    List<Element> all = new ArrayList<>(tops.values());
    String hosts =
        nodes().filter(node -> !Layout.GUESTS.contains(node)).collect(Collectors.joining(" "));
    all.add(
        Element.of("primitive", "id", SWITCH, "class", "stonith", "type", "fence_simulated")
            .plus(pairs("instance_attributes", SWITCH + "-parameters", "pcmk_host_list=" + hosts)));
    nodes()
        .filter(Layout.REMOTES::contains)
        .map(node ->
            ocf(node, "pacemaker", "remote")
                .plus(Element.of("operations").plus(monitor(node, Service.MONITOR_MILLIS))))
        .forEach(all::add);
    return Element.of("resources").withChildren(all);
  }

  private Element outermost(Service service) {
    if (service.is(Trait.CONTAINER)) {
      return outline(service)
          .plus(Element.of("podman", "image", "app", "replicas", "1"))
          .plus(Element.of("network", "control-port", "3121"))
          .plus(primitive(layout.service(Layout.APP)));
    }
    Element inner =
        isInGroup(service)
            ? Element.of("group", "id", "stack")
                .withChildren(collective(service).stream().map(this::primitive).distinct().toList())
            : primitive(service);
    if (!service.is(Trait.CLONED)) {
      return inner;
    }
    Element settings =
        meta(
            top(service),
            "notify=" + service.is(Trait.NOTIFIES),
            "promotable=" + service.is(Trait.PROMOTABLE),
            "hold-failed-primary=" + service.is(Trait.HOLDS_PRIMARY),
            "globally-unique=" + service.is(Trait.UNIQUE),
            "clone-node-max=1",
            "clone-max=" + layout.cloneMax(service));
    // A group would inherit ordered=false from its clone.
    return outline(service)
        .plus(
            has(service, Feature.ORDERED)
                ? settings.plus(pair(settings.id(), "ordered=true"))
                : settings)
        .plus(inner);
  }

  private Element primitive(Service service) {
    String id = service.primitive();
    List<String> settings = new ArrayList<>(List.of("allow-migrate=" + service.is(Trait.MIGRATES)));
    if (service.is(Trait.GUEST)) {
      settings.add("remote-node=" + Layout.guestOf(service));
    }
    if (has(service, Feature.FAILURE_TIMEOUT)) {
      settings.add("failure-timeout=25s");
    }
    // Unrelated resources are placed first, so their recovery can change the plan for the others.
    if (id.equals(Layout.unrelatedOn(service.family())) || has(service, Feature.UTILIZATION)) {
      settings.add("priority=1");
    }
    Element primitive =
        ocf(id, "systole", has(service, Feature.RESTARTS) ? PLAIN_AGENT : AGENT)
            .plus(operations(service))
            .plus(
                pairs(
                    "instance_attributes",
                    id + "-parameters",
                    Service.RELOADABLE + "=0",
                    Service.NOT_RELOADABLE + "=0"))
            .plus(meta(id, settings.toArray(String[]::new)));
    return service.is(Trait.HEAVY)
        ? primitive.plus(pairs("utilization", id + "-load", "memory=1"))
        : primitive;
  }

  private Element operations(Service service) {
    String id = service.primitive();
    List<Element> all = new ArrayList<>(List.of(monitor(id, Service.MONITOR_MILLIS)));
    if (service.is(Trait.PROMOTABLE)) {
      all.add(monitor(id, Service.MONITOR_MILLIS - 1000).with("role", "Promoted"));
    }
    if (layout.isOfApp(service)) {
      String onFail = layout.feature(Dimension.ON_FAIL).word().replace("on-fail-", "");
      all.replaceAll(
          op -> op.has("role") || !onFail.equals("demote") ? op.with("on-fail", onFail) : op);
    }
    boolean tolerant = has(service, Feature.TOLERANT) || has(service, Feature.ESCALATES);
    if (service.is(Trait.DELAYED) || tolerant) {
      all.add(once(id, "start"));
    }
    if (service.is(Trait.DELAYED)) {
      all.replaceAll(op -> op.with("start-delay", Service.DELAY_MILLIS + "ms"));
    }
    if (tolerant) {
      Stream.of("stop", "promote", "demote").forEach(task -> all.add(once(id, task)));
      all.replaceAll(op -> tolerating(op, has(service, Feature.ESCALATES)));
    }
    return Element.of("operations").withChildren(all);
  }

  private static Element once(String id, String task) {
    return Element.of("op", "id", id + "-" + task, "name", task, "interval", "0");
  }

  private static Element tolerating(Element op, boolean escalates) {
    if (!op.attribute("name", "").equals("monitor")) {
      return op.with("max-fail-restart", "2");
    }
    Element ignoring = op.with("max-fail-ignore", "2");
    return escalates
        ? ignoring.with("max-fail-restart", "1").with("fail-escalation", "ban")
        : ignoring;
  }

  private boolean has(Service service, Feature feature) {
    return layout.isOfApp(service) && layout.has(feature);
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
    return layout.has(Feature.WATCHED)
        ? meta("defaults", "resource-stickiness=200", "monitor-on-evidence=true")
        : meta("defaults", "resource-stickiness=200");
  }
}
