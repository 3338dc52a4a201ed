package io.systole.tools.pacemaker.attribute;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.cib.UtilizationAttributes;
import io.systole.kernel.NodeName;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.ToolException;
import io.systole.tools.pacemaker.LocalNode;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.commons.cli.CommandLine;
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
record AttributeHome(
    String scope,
    String node,
    String nodeId,
    String sets,
    String standardSet,
    Optional<Element> holder,
    String onlySet) {

  private static final String STATUS = "status";
  private static final String NODES = "nodes";

  /** The home that the options name. An attribute without a node is one of the local node. */
  static AttributeHome of(Context context, CommandLine line, Element cib) throws AdminException {
    String node = line.getOptionValue("node", "");
    String only = line.getOptionValue("set-name", "");
    String type = section(line.getOptionValue("type", ""));
    String lifetime = section(line.getOptionValue("lifetime", ""));
    boolean lasts = lifetime.equals(NODES) || type.equals(NODES);
    if ((line.hasOption("promotion") && !lasts) || lifetime.equals(STATUS) || type.equals(STATUS)) {
      return ofStatus(line, cib, known(cib, LocalNode.orNamed(context, node)));
    }
    if (!node.isEmpty()
        || line.hasOption("utilization")
        || type.equals(NODES)
        || (lasts && type.isEmpty())) {
      return ofNode(line, known(cib, LocalNode.orNamed(context, node)), only);
    }
    String scope = type.isEmpty() ? "crm_config" : type;
    Optional<Element> holder = cib.at("configuration", scope);
    return switch (scope) {
      case "crm_config" ->
          new AttributeHome(
              scope, "", "", "cluster_property_set", "cib-bootstrap-options", holder, only);
      case "rsc_defaults", "op_defaults" ->
          new AttributeHome(scope, "", "", "meta_attributes", scope + "-options", holder, only);
      default ->
          throw ToolException.terse(
              ExitCode.NO_SUCH,
              lenientFormat("--type '%s' is no place of options", scope),
              "There are: crm_config, rsc_defaults, op_defaults, nodes, status.");
    };
  }

  /** Both {@code --type} and {@code --lifetime} take a section or a lifetime. */
  private static String section(String word) {
    return switch (Ascii.toLowerCase(word)) {
      case "reboot" -> STATUS;
      case "forever" -> NODES;
      default -> word;
    };
  }

  private static Element known(Element cib, String name) throws AdminException {
    return CibFragments.nodes(cib)
        .filter(node -> NodeName.same(node.attribute("uname", ""), name) || node.id().equals(name))
        .findFirst()
        .orElseThrow(() ->
            ToolException.terse(
                ExitCode.NO_SUCH,
                lenientFormat("Could not map name=%s to a UUID", name),
                "There is no such node. Name a node by --node."));
  }

  private static AttributeHome ofNode(CommandLine line, Element node, String only) {
    boolean utilization = line.hasOption("utilization");
    return new AttributeHome(
        "nodes",
        node.attribute("uname", ""),
        node.id(),
        utilization ? "utilization" : "instance_attributes",
        "nodes-" + node.id() + (utilization ? "-utilization" : ""),
        Optional.of(node),
        only);
  }

  private static AttributeHome ofStatus(CommandLine line, Element cib, Element node) {
    return new AttributeHome(
        STATUS,
        node.attribute("uname", ""),
        node.id(),
        line.hasOption("utilization") ? "utilization" : "instance_attributes",
        STATUS + "-" + node.id(),
        cib.child(STATUS).stream()
            .flatMap(status -> status.children("node_state").stream())
            .filter(state -> state.id().equals(node.id()))
            .flatMap(state -> state.children("transient_attributes").stream())
            .findFirst(),
        line.getOptionValue("set-name", ""));
  }

  /** Whether it is forgotten when the node leaves: the attribute manager has it then. */
  boolean isTransient() {
    return scope.equals(STATUS);
  }

  /** The name under which the attribute manager has a pair of this home. */
  String transientName(String name) {
    return sets.equals("utilization") ? UtilizationAttributes.attribute(name) : name;
  }

  /** The pairs that are meant, in the order of the document. */
  ImmutableList<Element> pairs(Predicate<Element> meant) {
    return holder.stream()
        .flatMap(h -> h.children(sets).stream())
        .filter(set -> onlySet.isEmpty() || set.id().equals(onlySet))
        .flatMap(set -> set.children("nvpair").stream())
        .filter(meant)
        .collect(ImmutableList.toImmutableList());
  }

  /** The edit that makes a pair, with the set that it stands in. */
  Element creation(@Nullable String id, String name, String value) {
    // In a set with a rule it would hold only at times.
    String first =
        holder.stream()
            .flatMap(h -> h.children(sets).stream())
            .filter(CibFragments::isPlainSet)
            .map(Element::id)
            .findFirst()
            .orElse(standardSet);
    String set = onlySet.isEmpty() ? first : onlySet;
    Element pair =
        Element.of(
            "nvpair",
            "id",
            id == null ? CibFragments.pairId(set, name) : id,
            "name",
            name,
            "value",
            value);
    Element made = Element.of(sets, "id", set).plus(pair);
    String section = scope.equals("nodes") ? "nodes" : scope;
    Element fragment =
        scope.equals("nodes")
            ? holder.orElseThrow().withChildren(ImmutableList.of(made))
            : Element.of(scope).plus(made);
    return Element.of("modify", "section", section, "create", "true").plus(fragment);
  }
}
