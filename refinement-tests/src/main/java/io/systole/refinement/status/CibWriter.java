package io.systole.refinement.status;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Multimaps;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Writes the specification's values as XML. It shares no code with the controller's writers. */
final class CibWriter {

  private CibWriter() {}

  static Cib cib(SpecCib cib) {
    Element.Builder configuration =
        Element.builder("configuration")
            .child(section("crm_config", cib.options(), CibWriter::options))
            .child(section("nodes", cib.nodes(), CibWriter::listed))
            .child(section("resources", cib.resources(), CibWriter::configured))
            .child(constraints(cib));
    if (!cib.levels().isEmpty()) {
      configuration.child(numbered("fencing-topology", "fencing-level", cib.levels()));
    }
    Element status =
        LedgerSection.with(section("status", cib.states(), CibWriter::state), cib.ledger());
    status = DutySection.with(status, cib.duties());
    if (cib.granted()) {
      status = status.plus(Element.of("tickets").plus(Element.of("ticket_state", "id", "site")));
    }
    Element root = Cib.empty().root().toBuilder().attributes(cib.root()).build();
    try {
      return Cib.of(root.withChildren(List.of(configuration.build(), status)));
    } catch (CibException e) {
      throw new IllegalArgumentException(cib + " is no CIB", e);
    }
  }

  /** The CIB after a DC has written that there are no claims. */
  static Cib withClaimsOf(Cib cib, NodeName dc, long epoch) {
    Element ledger =
        Element.of("ledger")
            .plus(Element.of("claims", "dc", dc.value(), "epoch", Long.toString(epoch)));
    CibEdit edit = new CibEdit.Modify("status", Element.of("status").plus(ledger), true);
    return ((EditResult.Applied) CibEdits.apply(cib, ImmutableList.of(edit))).cib();
  }

  private static <T> Element section(
      String name, Map<String, T> children, BiFunction<String, T, Element> write) {
    Element.Builder section = Element.builder(name);
    children.forEach((id, child) -> section.child(write.apply(id, child)));
    return section.build();
  }

  private static Element numbered(String name, String childName, List<Map<String, String>> all) {
    Element.Builder section = Element.builder(name);
    for (int i = 0; i < all.size(); i++) {
      section.child(
          Element.builder(childName).attribute("id", childName + i).attributes(all.get(i)).build());
    }
    return section.build();
  }

  private static Element options(String id, Map<String, String> values) {
    return set("cluster_property_set", id, values).getFirst();
  }

  /** No set for no values. */
  private static List<Element> set(String name, String id, Map<String, String> values) {
    Element set =
        section(
            name,
            values,
            (key, value) ->
                Element.of("nvpair", "id", id + "-" + key, "name", key, "value", value));
    return values.isEmpty() ? List.of() : List.of(set.with("id", id));
  }

  private static Element listed(String id, SpecCib.Listed entry) {
    return Element.builder("node")
        .attributes("id", id, "uname", entry.node().value())
        .attribute("type", Optional.of(entry.kind()).filter(kind -> !kind.isEmpty()))
        .children(set("instance_attributes", "nodes-" + id, entry.values()))
        .build();
  }

  private static Element configured(String id, SpecCib.Configured resource) {
    return withAgent("primitive", id)
        .children(set("meta_attributes", id + "-meta", resource.meta()))
        .children(set("instance_attributes", id + "-parameters", resource.parameters()))
        .build();
  }

  static Element.Builder withAgent(String name, String id) {
    Element.Builder element = Element.builder(name).attribute("id", id);
    return switch (id) {
      case "fence" -> element.attributes("class", "stonith", "type", "fence_test");
      case "r" -> element.attributes("class", "ocf", "provider", "pacemaker", "type", "remote");
      default -> element.attributes("class", "ocf", "provider", "test", "type", "Dummy");
    };
  }

  private static Element constraints(SpecCib cib) {
    Element constraints = numbered("constraints", "rsc_location", cib.locations());
    Element condition =
        switch (cib.ban()) {
          case "date" ->
              Element.of("date_expression", "operation", "gt", "start", "1970-01-01 00:01:40Z");
          case "attribute" -> Element.of("expression", "attribute", "away", "operation", "defined");
          default ->
              Element.of("expression", "attribute", "#is_dc", "operation", "eq", "value", "true");
        };
    Element rule = Element.of("rule", "id", "rule", "score", "-INFINITY").plus(condition);
    return cib.ban().isEmpty()
        ? constraints
        : constraints.plus(Element.of("rsc_location", "id", "ban", "rsc", "fence").plus(rule));
  }

  private static Element state(String id, SpecCib.State state) {
    Element.Builder element =
        Element.builder("node_state")
            .attributes("id", id, "uname", state.node().value())
            .attributes(state.facts());
    if (!state.history().isEmpty() || !state.places().isEmpty()) {
      Element history = history("lrm_resources", state.node(), state.history());
      element.child(
          Element.of("lrm", "id", id).plus(history.toBuilder().attributes(state.places()).build()));
    }
    if (!state.values().isEmpty()) {
      element.child(transients(id, state.values()));
    }
    return element.build();
  }

  /** The pairs have other ids than the controller gives them, as after an edit by a command. */
  private static Element transients(String id, Map<String, String> values) {
    Element.Builder all = Element.builder("transient_attributes").attribute("id", id);
    Multimaps.index(values.keySet(), UtilizationAttributes::set)
        .asMap()
        .forEach((kind, names) -> {
          Map<String, String> own = new TreeMap<>();
          names.forEach(name -> own.put(UtilizationAttributes.nameInSet(name), values.get(name)));
          String setId = UtilizationAttributes.setId(id, names.iterator().next());
          all.child(set(kind, kind + id, own).getFirst().with("id", setId));
        });
    return all.build();
  }

  static Element history(String name, NodeName node, Map<String, SpecCib.Resource> resources) {
    return section(name, resources, (id, resource) -> resource(node, id, resource));
  }

  static Element resource(NodeName node, String id, SpecCib.Resource resource) {
    Element.Builder element = withAgent("lrm_resource", id);
    if (!resource.lock().isEmpty()) {
      element.attribute(LedgerEntry.LOCK, resource.lock());
    }
    if (resource.notified() != 0) {
      element.attribute(
          LedgerSection.LAST_NOTIFICATION, SpecCib.key(resource.notified(), 0).toString());
    }
    resource
        .entries()
        .forEach(
            (slot, entry) -> element.child(entry(node, id, entry).with("id", id + "_" + slot)));
    return element.build();
  }

  private static Element entry(NodeName node, String resource, SpecCib.Entry entry) {
    TransitionKey key = SpecCib.key(entry.key(), entry.expects());
    return Element.builder(OperationRecord.TAG)
        .attribute("operation_key", resource + "_" + entry.op() + "_" + entry.every())
        .attribute("operation", entry.op())
        .attribute("transition-key", key.toString())
        .attribute("transition-magic", entry.status() + ":" + entry.rc() + ";" + key)
        .attribute("on_node", node.value())
        .attribute("call-id", entry.call())
        .attributes(OperationRecord.result(entry.rc(), entry.status()))
        .attribute("interval", entry.every())
        .attribute(
            "migrate_target", Optional.of("n1").filter(_ -> entry.op().startsWith("migrate")))
        .attribute(
            "last-rc-change", Optional.of(entry.at()).filter(at -> at != 0).map(String::valueOf))
        .build();
  }
}
