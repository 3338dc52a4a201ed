package io.systole.console.pages;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static io.systole.console.pages.Html.tag;
import static io.systole.console.pages.Html.when;

import io.systole.admin.listing.ConstraintList;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The card with the node attributes that a service's location rules read or its agents set. Only
 * this card shows, for example, that a node has lost its gateway or its data.
 */
final class RelevantNodeAttributesCard {
  private static final int MAX_NAMES = 4;
  private static final int OPEN_ROWS = 8;

  private RelevantNodeAttributesCard() {}

  static Html card(
      ClusterDataForPages now,
      List<ConstraintList.Constraint> constraints,
      List<String> primitives) {
    List<Node> nodes = now.cluster().nodes().stream().filter(node -> !node.isReplica()).toList();
    Stream<String> kept =
        nodes.stream()
            .flatMap(node -> node.attributes().keySet().stream())
            .filter(name ->
                primitives.stream()
                    .anyMatch(id ->
                        name.startsWith(id + "-") || name.equals(PromotionAttributes.score(id))))
            .sorted();
    List<String> names =
        Stream.concat(read(now, constraints), kept).distinct().limit(MAX_NAMES).toList();
    return when(
        !names.isEmpty(),
        Widgets.card(
            "Node attributes",
            Widgets.folded(
                nodes,
                OPEN_ROWS,
                "node",
                some ->
                    Widgets.table(
                        "Node attributes",
                        Stream.concat(Stream.of("Node"), names.stream()).toList(),
                        some.stream()
                            .map(node ->
                                tag(
                                    "tr",
                                    tag("td", Widgets.nodeLink(node.name())),
                                    names.stream().map(name -> tag("td", value(node, name)))))))));
  }

  private static Stream<String> read(
      ClusterDataForPages now, List<ConstraintList.Constraint> constraints) {
    Set<String> ids =
        constraints.stream().map(ConstraintList.Constraint::id).collect(toImmutableSet());
    return now.configuration().at("configuration", "constraints").stream()
        .flatMap(all -> all.children("rsc_location").stream())
        .filter(location -> ids.contains(location.id()))
        .flatMap(Element::descendants)
        .flatMap(part -> part.attribute(part.is("rule") ? "score-attribute" : "attribute").stream())
        .filter(name -> !name.startsWith("#"));
  }

  private static Html value(Node node, String name) {
    return node.attribute(name)
        .map(value -> tag("code", SecretRedaction.STANDARD.value(name, value)))
        .orElse(tag("span.quiet", "not set"));
  }
}
