package io.systole.scheduler.display;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.cib.values.Values;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** Shows the attributes of the online nodes, except the cluster's internal attributes. */
final class AttributesSection {

  private static final ImmutableList<String> HIDDEN =
      ImmutableList.of("fail-count", "last-failure", "shutdown", "terminate", "standby", "#");

  private final FilteredClusterState view;

  AttributesSection(FilteredClusterState view) {
    this.view = view;
  }

  boolean write(NestedListWriter out, boolean apart) {
    ListHiddenIfEmpty list = new ListHiddenIfEmpty(out, "Node Attributes", apart);
    for (Node node : view.cluster().nodes()) {
      Map<String, String> attributes = shown(node);
      if (!attributes.isEmpty()) {
        list.entry().begin("Node: " + view.name(node));
        attributes.forEach((name, value) -> out.item(line(node, name, value)));
        out.end();
      }
    }
    return list.end();
  }

  private Map<String, String> shown(Node node) {
    Map<String, String> shown = new TreeMap<>();
    if (node.online() && view.shows(node)) {
      node.attributes()
          .forEach((name, value) -> {
            if (HIDDEN.stream().noneMatch(name::startsWith)) {
              shown.put(name, value);
            }
          });
    }
    return shown;
  }

  private static String line(String name, String value) {
    return String.format(Locale.ROOT, "%-32s\t: %-10s", name, value);
  }

  private String line(Node node, String name, String value) {
    OptionalLong expected = expected(node, name);
    if (expected.isEmpty()) {
      return line(name, value);
    }
    long found = Values.leadingNumber(value).orElse(0);
    if (found <= 0) {
      return line(name, value) + "\t: Connectivity is lost";
    }
    return found < expected.getAsLong()
        ? line(name, value) + "\t: Connectivity is degraded (Expected=" + expected.getAsLong() + ")"
        : line(name, value);
  }

  /** The value that a ping attribute has while the node reaches all its ping targets. */
  private OptionalLong expected(Node node, String attribute) {
    for (Resource resource : node.running()) {
      String type = resource.xml().attribute("type", "");
      if (!type.equals("ping") && !type.equals("pingd")) {
        continue;
      }
      Map<String, String> parameters = Parameters.of(view.cluster(), resource, node);
      if (parameters.getOrDefault("name", "pingd").equals(attribute)) {
        String hosts = parameters.getOrDefault("host_list", "");
        int count = hosts.isEmpty() ? 0 : Splitter.on(' ').splitToList(hosts).size();
        long each = Values.leadingNumber(parameters.getOrDefault("multiplier", "1")).orElse(1);
        return OptionalLong.of(count * each);
      }
    }
    return OptionalLong.empty();
  }

  Optional<Element> xml() {
    Element.Builder list = Element.builder("node_attributes");
    boolean any = false;
    for (Node node : view.cluster().nodes()) {
      Map<String, String> attributes = shown(node);
      if (attributes.isEmpty()) {
        continue;
      }
      any = true;
      Element.Builder xml = Element.builder("node").attribute("name", node.name());
      attributes.forEach((name, value) -> {
        Element attribute = Element.of("attribute", "name", name, "value", value);
        OptionalLong expected = expected(node, name);
        xml.child(
            expected.isPresent()
                ? attribute.with("expected", Long.toString(expected.getAsLong()))
                : attribute);
      });
      list.child(xml.build());
    }
    return any ? Optional.of(list.build()) : Optional.empty();
  }
}
