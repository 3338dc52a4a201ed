package io.systole.scheduler.display;

import io.systole.scheduler.preferences.HealthRule;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Shows the nodes. Nodes without a special state are listed together on one line. */
final class NodesSection {

  private final FilteredClusterState view;

  NodesSection(FilteredClusterState view) {
    this.view = view;
  }

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Node List", apart);
    List<String> online = new ArrayList<>();
    List<String> offline = new ArrayList<>();
    List<String> remoteOnline = new ArrayList<>();
    List<String> remoteOffline = new ArrayList<>();
    List<String> guestOnline = new ArrayList<>();
    for (Node node : view.cluster().nodes()) {
      if (!view.shows(node)) {
        continue;
      }
      list.entry();
      if (special(node)) {
        alone(node, out);
        continue;
      }
      switch (node.kind()) {
        case MEMBER -> (node.online() ? online : offline).add(node.name());
        case REMOTE -> (node.online() ? remoteOnline : remoteOffline).add(node.name());
        case GUEST -> {
          if (node.online()) {
            guestOnline.add(node.name());
          }
        }
      }
    }
    out.row("Online", online);
    out.row("OFFLINE", offline);
    out.row("RemoteOnline", remoteOnline);
    out.row("RemoteOFFLINE", remoteOffline);
    out.row("GuestOnline", guestOnline);
    return list.end();
  }

  private boolean special(Node node) {
    return view.has(DisplayOption.BY_NODE)
        || view.has(DisplayOption.FULL)
        || node.unclean()
        || node.pending()
        || (node.standbyOnFail() && node.online())
        || node.standby()
        || node.maintenance()
        || node.fault().isPresent()
        || health(node) != HealthRule.Color.GREEN;
  }

  private HealthRule.Color health(Node node) {
    return new HealthRule(view.cluster().options()).color(node);
  }

  /** Writes a node on a line of its own; when grouping by node, with its resources. */
  private void alone(Node node, NestedListWriter out) {
    String line = kind(node) + " " + view.name(node) + ": " + condition(node);
    if (view.has(DisplayOption.FULL)) {
      line += FilteredClusterState.features(node).map(set -> ", feature set " + set).orElse("");
    }
    if (!view.has(DisplayOption.BY_NODE)) {
      out.item(line);
      return;
    }
    List<Resource> running =
        node.running().stream().filter(r -> !view.resources().hides(r, true)).toList();
    if (view.has(DisplayOption.BRIEF) && running.isEmpty()) {
      return;
    }
    out.begin(line);
    out.begin("Resources");
    if (view.has(DisplayOption.BRIEF)) {
      new BriefText(running).write(out, false, true);
    } else {
      ResourceText text = new ResourceText(view, out);
      running.forEach(text::writeOnNode);
    }
    out.end();
    out.end();
  }

  static String kind(Node node) {
    return switch (node.kind()) {
      case MEMBER -> "Node";
      case REMOTE -> "RemoteNode";
      case GUEST -> "GuestNode";
    };
  }

  private String condition(Node node) {
    HealthRule.Color health = health(node);
    String state = state(node) + node.fault().map(fault -> " (sick: " + fault + ")").orElse("");
    return health == HealthRule.Color.GREEN ? state : state + " (health is " + health + ")";
  }

  private static String state(Node node) {
    if (node.unclean()) {
      if (node.online()) {
        return "UNCLEAN (online)";
      }
      return node.pending() ? "UNCLEAN (pending)" : "UNCLEAN (offline)";
    }
    if (node.pending()) {
      return "pending";
    }
    if (node.standbyOnFail() && node.online()) {
      return "standby (on-fail)";
    }
    if (node.standby()) {
      if (!node.online()) {
        return "OFFLINE (standby)";
      }
      return node.running().isEmpty() ? "standby" : "standby (with active resources)";
    }
    if (node.maintenance()) {
      return node.online() ? "maintenance" : "OFFLINE (maintenance)";
    }
    return node.online() ? "online" : "OFFLINE";
  }

  Element xml() {
    Element.Builder list = Element.builder("nodes");
    view.cluster().nodes().stream().filter(view::shows).map(this::xml).forEach(list::child);
    return list.build();
  }

  private Element xml(Node node) {
    Element.Builder xml = Element.builder("node").attributes("name", node.name(), "id", node.id());
    ResourceXml.flag(xml, "online", node.online());
    ResourceXml.flag(xml, "standby", node.standby() && !node.pending());
    ResourceXml.flag(xml, "standby_onfail", node.standbyOnFail());
    ResourceXml.flag(xml, "maintenance", node.maintenance());
    ResourceXml.flag(xml, "pending", node.pending());
    ResourceXml.flag(xml, "unclean", node.unclean());
    xml.attribute("health", health(node).name().toLowerCase(Locale.ROOT));
    xml.attribute("feature_set", FilteredClusterState.features(node));
    ResourceXml.flag(xml, "shutdown", node.shutdown());
    ResourceXml.flag(xml, "expected_up", node.expectedUp() && !node.shutdown());
    ResourceXml.flag(xml, "is_dc", node.coordinator());
    xml.attribute("resources_running", node.running().size());
    xml.attribute("type", node.isMember() ? "member" : "remote");
    Resource connection = node.connection();
    if (node.isGuest() && connection != null) {
      Resource container = connection.container();
      xml.attribute("id_as_resource", container == null ? connection.id() : container.id());
    }
    if (view.has(DisplayOption.BY_NODE)) {
      for (Resource resource : node.running()) {
        if (!view.resources().hides(resource, true)) {
          xml.child(ResourceXml.writeOnNode(view, resource));
        }
      }
    }
    return xml.build();
  }
}
