package io.systole.admin.attributes;

import com.google.common.collect.ImmutableList;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.configuration.TemporaryChanges;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The place in the CIB where an option or attribute is stored.
 *
 * @param scope Pacemaker's name of the section, such as "crm_config" or "nodes"
 * @param node the name of the attribute's node; empty for an option of the cluster
 * @param sets the element name of the attribute sets
 * @param standardSet the id of the set that is created if there is none
 * @param holder the parent element of the sets; empty if it does not exist
 * @param onlySet the id of the only set to use; empty for any set
 */
public record AttributeLocation(
    String scope,
    String node,
    String nodeId,
    String sets,
    String standardSet,
    Optional<Element> holder,
    String onlySet) {

  private static final String STATUS = "status";

  /** Locates cluster options, resource defaults or operation defaults. Empty for other scopes. */
  public static Optional<AttributeLocation> ofCluster(Element cib, String scope, String only) {
    Optional<Element> holder = cib.at("configuration", scope);
    return switch (scope) {
      case "crm_config" ->
          Optional.of(
              new AttributeLocation(
                  scope, "", "", "cluster_property_set", "cib-bootstrap-options", holder, only));
      case "rsc_defaults", "op_defaults" ->
          Optional.of(
              new AttributeLocation(
                  scope, "", "", "meta_attributes", scope + "-options", holder, only));
      default -> Optional.empty();
    };
  }

  public static AttributeLocation ofNode(Element node, boolean utilization, String only) {
    return new AttributeLocation(
        "nodes",
        node.attribute("uname", ""),
        node.id(),
        utilization ? "utilization" : "instance_attributes",
        "nodes-" + node.id() + (utilization ? "-utilization" : ""),
        Optional.of(node),
        only);
  }

  public static AttributeLocation ofStatus(
      Element cib, Element node, boolean utilization, String only) {
    return new AttributeLocation(
        STATUS,
        node.attribute("uname", ""),
        node.id(),
        utilization ? "utilization" : "instance_attributes",
        STATUS + "-" + node.id(),
        CibFragments.transientSections(cib, node.id()).findFirst(),
        only);
  }

  /** Whether these are transient attributes, which the attribute manager maintains. */
  public boolean isTransient() {
    return scope.equals(STATUS);
  }

  /** The name under which the attribute manager stores the attribute {@code name}. */
  public String transientName(String name) {
    return sets.equals("utilization") ? UtilizationAttributes.attribute(name) : name;
  }

  /** The name-value pairs that match {@code meant}, in document order, except temporary ones. */
  public ImmutableList<Element> pairs(Predicate<Element> meant) {
    return pairs(set -> !TemporaryChanges.isTemporary(set), meant);
  }

  /** The matching {@code <nvpair>} elements. A temporary value replaces the normal one. */
  public ImmutableList<Element> presentPairs(Predicate<Element> meant) {
    ImmutableList<Element> temporary = pairs(TemporaryChanges::isTemporary, meant);
    List<Optional<String>> names = temporary.stream().map(pair -> pair.attribute("name")).toList();
    return ImmutableList.<Element>builder()
        .addAll(temporary)
        .addAll(pairs(meant.and(pair -> !names.contains(pair.attribute("name")))))
        .build();
  }

  private ImmutableList<Element> pairs(Predicate<Element> meantSet, Predicate<Element> meant) {
    return holder.stream()
        .flatMap(h -> h.children(sets).stream())
        .filter(meantSet.and(set -> onlySet.isEmpty() || set.id().equals(onlySet)))
        .flatMap(set -> set.children(NvPair.TAG).stream())
        .filter(meant)
        .collect(ImmutableList.toImmutableList());
  }

  /** The edit that creates an {@code <nvpair>}, and the enclosing attribute set if needed. */
  public Element creation(@Nullable String id, String name, String value) {
    // Skip sets with a rule: the new pair would apply only while the rule matches.
    String first =
        holder.stream()
            .flatMap(h -> h.children(sets).stream())
            .filter(CibFragments::isPlainSet)
            .map(Element::id)
            .findFirst()
            .orElse(standardSet);
    String set = onlySet.isEmpty() ? first : onlySet;
    Element pair = NvPair.of(id == null ? CibFragments.pairId(set, name) : id, name, value);
    Element made = Element.of(sets, "id", set).plus(pair);
    String section = scope.equals("nodes") ? "nodes" : scope;
    Element fragment =
        scope.equals("nodes")
            ? holder.orElseThrow().withChildren(ImmutableList.of(made))
            : Element.of(scope).plus(made);
    return Element.of("modify", "section", section, "create", "true").plus(fragment);
  }
}
