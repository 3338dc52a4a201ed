package io.systole.admin.cib;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.NodeState;
import io.systole.cib.UtilizationAttributes;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.cib.options.NvPair;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.xpath.CibXPath;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds elements in a CIB and makes the fragments by which they are changed. */
public final class CibFragments {

  private CibFragments() {}

  public static ImmutableList<String> resourceIds(Element cib) {
    return resources(cib)
        .descendants()
        .filter(CibFragments::isResource)
        .map(Element::id)
        .collect(ImmutableList.toImmutableList());
  }

  public static ImmutableList<String> nodeNames(Element cib) {
    return nodes(cib)
        .map(node -> node.attribute("uname", node.id()))
        .collect(ImmutableList.toImmutableList());
  }

  /**
   * The {@code <node>} of each node. A remote node has no such element until it gets an attribute,
   * so a substitute is returned.
   */
  public static Stream<Element> nodes(Element cib) {
    return cib.child("configuration").stream()
        .flatMap(configuration -> NodeDefinition.all(configuration).stream())
        .map(node ->
            node.listed()
                .orElseGet(() ->
                    Element.of("node", "id", node.id(), "uname", node.name(), "type", "remote")));
  }

  /** The node with the given name, ignoring case. */
  public static Optional<Element> node(Element cib, String name) {
    return nodes(cib)
        .filter(node -> NodeName.same(node.attribute("uname", node.id()), name))
        .findFirst();
  }

  /** A node's name as the CIB spells it, or as it is given if the CIB has no such node. */
  public static String spelling(Element cib, String name) {
    return node(cib, name).map(node -> node.attribute("uname", node.id())).orElse(name);
  }

  /** A node's name as the CIB spells it. Fails if the CIB has no such node. */
  public static String knownNode(Element cib, String name) throws AdminException {
    if (node(cib, name).isEmpty()) {
      throw AdminException.noSuch("node", name, nodeNames(cib));
    }
    return spelling(cib, name);
  }

  /** Whether a node has this transient attribute, which overrides a permanent one. */
  public static boolean isSetUntilReboot(Element cib, String nodeId, String attribute) {
    return transientSections(cib, nodeId)
        .flatMap(Element::descendants)
        .anyMatch(
            element -> element.is(NvPair.TAG) && element.attribute("name", "").equals(attribute));
  }

  public static Stream<Element> locations(Element cib) {
    return cib.at("configuration", "constraints").stream()
        .flatMap(all -> all.children("rsc_location").stream());
  }

  public static Optional<Element> resource(Element cib, String id) {
    return resources(cib)
        .descendants()
        .filter(CibFragments::isResource)
        .filter(element -> element.id().equals(id))
        .findFirst();
  }

  /** A resource and the collective resources around it, outermost first; empty if unknown. */
  public static List<Element> path(Element cib, String id) {
    List<Element> path = new ArrayList<>();
    for (Element top : resources(cib).children()) {
      if (descend(top, id, path)) {
        break;
      }
    }
    return path;
  }

  public static boolean isResource(Element element) {
    return switch (element.name()) {
      case "primitive", "group", "clone", "master", "bundle" -> true;
      default -> false;
    };
  }

  /** A fragment that sets a value in an attribute set of {@code owner}. It reuses existing ids. */
  public static Element attribute(Element owner, String setName, String name, String value) {
    ImmutableList<Element> sets = owner.children(setName);
    for (Element set : sets) {
      Optional<NvPair> pair = NvPair.named(set, name);
      if (pair.isPresent()) {
        return bare(set).plus(NvPair.of(pair.get().element().id(), name, value));
      }
    }
    String setId = sets.isEmpty() ? owner.id() + "-" + setName : sets.getFirst().id();
    return Element.of(setName, "id", setId).plus(NvPair.of(pairId(setId, name), name, value));
  }

  /** The {@code <nvpair>} with this name in a set of {@code owner}, if there is one. */
  public static Optional<Element> pair(Element owner, String setName, String name) {
    return owner.children(setName).stream()
        .flatMap(set -> NvPair.named(set, name).stream())
        .map(NvPair::element)
        .findFirst();
  }

  /** An id for a new {@code <nvpair>}. Characters that ids cannot have become dots. */
  public static String pairId(String set, String name) {
    return set + "-" + name.replaceAll("[^\\p{L}0-9_.-]", ".");
  }

  /** The edit that sets a transient attribute of a node, or deletes it if the value is empty. */
  public static Element transientAttribute(
      Element cib, String node, String attribute, Optional<String> value) {
    String kind = UtilizationAttributes.set(attribute);
    String name = UtilizationAttributes.nameInSet(attribute);
    if (value.isEmpty()) {
      String pair = "//" + kind + "/nvpair[@name=" + CibXPath.quoted(name) + "]";
      return Element.of("delete", "xpath", CibXPath.nodeState(node) + pair);
    }
    String id = node(cib, node).map(Element::id).orElse(node);
    Element known =
        transientSections(cib, id).findFirst().orElse(Element.of("transient_attributes", "id", id));
    Element set =
        attribute(
            known.plus(Element.of(kind, "id", UtilizationAttributes.setId(id, attribute))),
            kind,
            name,
            value.get());
    return Element.of("modify", "section", "status", "create", "true")
        .plus(Element.of(NodeState.TAG, "id", id, "uname", node).plus(bare(known).plus(set)));
  }

  public static Stream<Element> transientSections(Element cib, String nodeId) {
    return NodeState.all(cib).stream()
        .map(NodeState::element)
        .filter(state -> state.id().equals(nodeId))
        .flatMap(state -> state.children(NodeState.TRANSIENT).stream());
  }

  private static Element resources(Element cib) {
    return cib.at("configuration", "resources").orElse(Element.of("resources"));
  }

  private static Element bare(Element element) {
    return Element.of(element.name(), "id", element.id());
  }

  private static boolean descend(Element here, String id, List<Element> path) {
    path.add(here);
    if (here.id().equals(id)) {
      return true;
    }
    for (Element child : here.children()) {
      if (isResource(child) && descend(child, id, path)) {
        return true;
      }
    }
    path.removeLast();
    return false;
  }

  /** Whether an attribute set has no rule and no id-ref, and is not written by the cluster. */
  public static boolean isPlainSet(Element set) {
    return set.has("id") && set.child("rule").isEmpty() && !ConfigurationFile.isSetOfCluster(set);
  }

  /** A copy of a CIB with a fragment merged into a section. */
  public static Element merged(Element cib, String section, Element fragment)
      throws AdminException {
    try {
      return switch (CibEdits.apply(
          Cib.of(cib), ImmutableList.of(new CibEdit.Modify(section, fragment, true)))) {
        case EditResult.Applied applied -> applied.cib().root();
        case EditResult.Refused refused ->
            throw new AdminException(Kind.DATA, refused.reason(), refused.remedy());
      };
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, e.getMessage(), "Mend the CIB first.");
    }
  }
}
