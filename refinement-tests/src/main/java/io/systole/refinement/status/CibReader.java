package io.systole.refinement.status;

import com.google.common.base.Preconditions;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.history.DutySection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Reads a CIB that the controller has edited as the specification's value. It throws if an id or a
 * name occurs twice, or if an entry names another node or resource than the one that has it.
 */
final class CibReader {

  private CibReader() {}

  /** The controller never edits the parts that are taken from {@code before}. */
  static SpecCib read(Cib cib, SpecCib before) {
    Map<String, String> root =
        Maps.filterKeys(cib.root().attributes(), name -> !Cib.empty().root().has(name));
    return new SpecCib(
        root,
        byId(cib.section(CibSection.CRM_CONFIG).children(), CibReader::values),
        byId(cib.nodes(), CibReader::listed),
        before.resources(),
        before.locations(),
        before.ban(),
        before.levels(),
        byId(cib.status().children("node_state"), CibReader::state),
        LedgerSection.read(cib.status()),
        DutySection.read(cib.status()),
        before.granted());
  }

  private static <T> Map<String, T> byId(List<Element> elements, Function<Element, T> read) {
    return ImmutableMap.copyOf(
        Maps.transformValues(Maps.uniqueIndex(elements, Element::id), read::apply));
  }

  private static Map<String, String> values(Element holder) {
    ImmutableMap.Builder<String, String> values = ImmutableMap.builder();
    for (Element set : holder.descendants().toList()) {
      for (Element pair : set.children("nvpair")) {
        Preconditions.checkState(pair.id().matches("[\\w.-]+"), "%s has no valid id", pair);
        values.put(
            UtilizationAttributes.inSet(set.name(), pair.attribute("name", "")),
            pair.attribute("value", ""));
      }
    }
    return values.buildOrThrow();
  }

  private static SpecCib.Listed listed(Element entry) {
    return new SpecCib.Listed(node(entry), entry.attribute("type", ""), values(entry));
  }

  private static NodeName node(Element element) {
    return new NodeName(element.attribute("uname").orElseThrow());
  }

  private static SpecCib.State state(Element state) {
    Preconditions.checkState(
        state.children().stream().allMatch(part -> part.id().equals(state.id()))
            && state.children("lrm").size() <= 1,
        "%s has a part with another id",
        state);
    Element history = state.at("lrm", "lrm_resources").orElse(Element.of("lrm_resources"));
    return new SpecCib.State(
        node(state),
        state.without("id").without("uname").attributes(),
        byId(history.children(), resource -> resource(node(state), resource)),
        history.attributes(),
        values(state));
  }

  private static SpecCib.Resource resource(NodeName node, Element resource) {
    Preconditions.checkState(
        ResourceHistoryElements.agentOf(resource)
                .equals(
                    ResourceHistoryElements.agentOf(
                        CibWriter.withAgent("any", resource.id()).build()))
            && resource.children().stream()
                .allMatch(entry -> entry.attribute("on_node", "").equals(node.value())),
        "%s has another agent or node",
        resource);
    ImmutableMap.Builder<String, SpecCib.Entry> entries = ImmutableMap.builder();
    for (OperationRecord entry : OperationRecord.in(resource)) {
      entries.put(slot(resource.id(), entry.element()), entry(entry));
    }
    return new SpecCib.Resource(
        entries.buildOrThrow(),
        resource.attribute(LedgerEntry.LOCK, ""),
        resource
            .attribute(LedgerSection.LAST_NOTIFICATION)
            .flatMap(TransitionKey::parse)
            .map(TransitionKey::action)
            .orElse(0));
  }

  static String slot(String resource, Element entry) {
    return entry.id().replaceFirst("^" + resource + "_", "");
  }

  private static SpecCib.Entry entry(OperationRecord entry) {
    TransitionKey key = entry.key().orElseThrow();
    return new SpecCib.Entry(
        entry.operation(),
        entry.intervalMillis(),
        entry.rc(),
        entry.status(),
        entry.callId(),
        key.action(),
        key.targetRc(),
        Integer.parseInt(entry.element().attribute("last-rc-change", "0")));
  }
}
