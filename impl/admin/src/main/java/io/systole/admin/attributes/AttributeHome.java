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
 * Where in the CIB an option or attribute is at home.
 *
 * @param scope as Pacemaker calls it
 * @param node whose attribute it is; empty for an option of the cluster
 * @param nodeId the node's id
 * @param sets the name of the sets
 * @param standardSet the id of the set that is made where there is none
 * @param holder the element that the sets stand in; empty if it is not there
 * @param onlySet the id of the one set that is meant; empty for any
 */
public record AttributeHome(
    String scope,
    String node,
    String nodeId,
    String sets,
    String standardSet,
    Optional<Element> holder,
    String onlySet) {

  private static final String STATUS = "status";

  /** The home of cluster options or defaults; empty if the section has neither. */
  public static Optional<AttributeHome> ofCluster(Element cib, String scope, String only) {
    Optional<Element> holder = cib.at("configuration", scope);
    return switch (scope) {
      case "crm_config" ->
          Optional.of(
              new AttributeHome(
                  scope, "", "", "cluster_property_set", "cib-bootstrap-options", holder, only));
      case "rsc_defaults", "op_defaults" ->
          Optional.of(
              new AttributeHome(
                  scope, "", "", "meta_attributes", scope + "-options", holder, only));
      default -> Optional.empty();
    };
  }

  /** The home of a node's permanent attributes. */
  public static AttributeHome ofNode(Element node, boolean utilization, String only) {
    return new AttributeHome(
        "nodes",
        node.attribute("uname", ""),
        node.id(),
        utilization ? "utilization" : "instance_attributes",
        "nodes-" + node.id() + (utilization ? "-utilization" : ""),
        Optional.of(node),
        only);
  }

  /** The home of the attributes that a node has until it leaves. */
  public static AttributeHome ofStatus(
      Element cib, Element node, boolean utilization, String only) {
    return new AttributeHome(
        STATUS,
        node.attribute("uname", ""),
        node.id(),
        utilization ? "utilization" : "instance_attributes",
        STATUS + "-" + node.id(),
        CibFragments.transientSections(cib, node.id()).findFirst(),
        only);
  }

  /** Whether it is forgotten when the node leaves: the attribute manager has it then. */
  public boolean isTransient() {
    return scope.equals(STATUS);
  }

  /** The name under which the attribute manager has a pair of this home. */
  public String transientName(String name) {
    return sets.equals("utilization") ? UtilizationAttributes.attribute(name) : name;
  }

  /** The lasting pairs that are meant, in the order of the document. */
  public ImmutableList<Element> pairs(Predicate<Element> meant) {
    return pairs(set -> !TemporaryChanges.isTemporary(set), meant);
  }

  /** The same, but the pair of a temporary change stands for all others of its name. */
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

  /** The edit that makes a pair, with the set that it stands in. */
  public Element creation(@Nullable String id, String name, String value) {
    // In a set with a rule it would hold only at times.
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
