package io.systole.simulation;

import com.google.common.collect.Iterables;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Service.Trait;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** Writes the constraints of a layout. */
record LayoutConstraints(Layout layout) {

  static final String TICKET = "site";

  Element section() {
    List<Element> all = new ArrayList<>();
    Set<String> done = new TreeSet<>();
    for (Service service : layout.services()) {
      if (done.add(top(service))) {
        all.addAll(locations(service));
        if (service.is(Trait.TICKETED)) {
          all.add(ticket(service));
        }
        service.first().map(layout::service).ifPresent(first -> all.addAll(ties(first, service)));
      }
    }
    layout.remoteNodes().stream()
        .filter(Layout.REMOTES::contains)
        .forEach(node -> all.add(location(node, "home", layout.host(node), "100")));
    return Element.of("constraints").withChildren(all);
  }

  /** Prefers one node ({@code eq}) or all others ({@code ne}). */
  Element preference(Service service, String comparison, String node) {
    String id = top(service) + "-move";
    Element rule =
        Element.of("rule", "id", id + "-rule", "score", "10000")
            .plus(
                Element.of("expression", "id", id + "-node", "attribute", "#uname")
                    .with("operation", comparison)
                    .with("value", node));
    return Element.of("rsc_location", "id", id, "rsc", top(service))
        .plus(inRole(service, "role", rule));
  }

  private List<Element> locations(Service service) {
    String id = top(service);
    List<Element> all = new ArrayList<>();
    all.add(inRole(service, "role", location(id, "home", layout.home(service), "100")));
    for (String node : Iterables.concat(layout.nodes(), layout.remoteNodes())) {
      if (layout.places(service).contains(node)) {
        if (layout.isOfApp(service)) {
          all.add(location(id, node, node, score(node)).with("resource-discovery", discovery()));
        }
      } else if (!node.equals(Layout.BUNDLE_NODE)) {
        all.add(
            location(id, node, node, "-INFINITY")
                .with("resource-discovery", layout.nodes().contains(node) ? "always" : "never"));
      }
    }
    if (layout.isOfApp(service) && service.is(Trait.CLONED)) {
      String second = service.is(Trait.PROMOTABLE) ? layout.target() : layout.bystander();
      all.add(location(id, "first", layout.source(), "20"));
      all.add(location(id, "second", second, "10"));
    }
    return all;
  }

  private String score(String node) {
    boolean bystander = node.equals(layout.bystander());
    return switch (layout.feature(Dimension.SCORE)) {
      case SCORE_POSITIVE -> "50";
      case SCORE_NEGATIVE -> bystander ? "-50" : "0";
      case SCORE_BAN -> bystander ? "-INFINITY" : "0";
      default -> "0";
    };
  }

  private String discovery() {
    return switch (layout.feature(Dimension.DISCOVERY)) {
      case NEVER_PROBED -> "never";
      case EXCLUSIVE -> "exclusive";
      default -> "always";
    };
  }

  private Element ticket(Service service) {
    String id = top(service);
    Feature policy =
        layout.isOfApp(service) ? layout.feature(Dimension.TICKET) : Feature.TICKET_STOP;
    Element ticket =
        Element.of("rsc_ticket", "id", id + "-ticket", "rsc", id, "ticket", TICKET)
            .with("loss-policy", policy.word().replace("ticket-", ""));
    return service.is(Trait.TICKET_DEMOTES) ? ticket.with("rsc-role", "Promoted") : ticket;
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

  private static Element location(String resource, String name, String node, String score) {
    return Element.of("rsc_location", "id", resource + "-" + name, "rsc", resource)
        .with("node", node)
        .with("score", score);
  }

  private String top(Service service) {
    return new LayoutCib(layout).top(service);
  }
}
