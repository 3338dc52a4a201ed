package io.systole.cib.configuration;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Decides whether two elements of a configuration have the same effect. The comparison ignores the
 * order of {@code <nvpair>} elements. It also ignores the ids of pairs, sets of pairs, operations
 * and rules, unless another element refers to the id.
 */
public final class ElementEquivalence {

  private static final ImmutableSet<String> SETS =
      Stream.of(SetKind.values()).map(SetKind::tag).collect(ImmutableSet.toImmutableSet());

  private static final ImmutableSet<String> ANONYMOUS =
      ImmutableSet.of(
          NvPair.TAG,
          "op",
          "operations",
          "rule",
          "expression",
          "date_expression",
          "date_spec",
          "duration",
          "rsc_expression",
          "op_expression",
          "resource_set",
          "recipient",
          "node");

  private static final ImmutableSet<String> RESOURCES =
      ImmutableSet.of("primitive", "group", "clone", "master", "bundle", "template");

  private final Set<String> referenced = new TreeSet<>();

  /** Collects the ids that these configurations refer to; such ids matter in a comparison. */
  public ElementEquivalence(Element... configurations) {
    Stream.of(configurations)
        .flatMap(Element::descendants)
        .flatMap(element ->
            element.attribute("id-ref").or(() -> element.attribute("reference")).stream())
        .forEach(referenced::add);
  }

  boolean isReferenced(Element element) {
    return referenced.contains(element.id());
  }

  public boolean same(Element one, Element other) {
    return one.equals(other) || essence(one).equals(essence(other));
  }

  /** A normal form for comparisons: children are sorted, empty sets and unused ids removed. */
  Element essence(Element element) {
    return essence(element, false);
  }

  /**
   * Builds the normal form. A set of {@code <nvpair>} elements keeps its id if a sibling has the
   * same tag, because the ids can decide which set takes precedence.
   */
  private Element essence(Element element, boolean hasSibling) {
    List<Element> children = element.children().stream().filter(child -> !isEmpty(child)).toList();
    Set<String> kinds = new TreeSet<>();
    Set<String> repeated = new TreeSet<>();
    children.stream().map(Element::name).filter(kind -> !kinds.add(kind)).forEach(repeated::add);
    boolean anonymous =
        ANONYMOUS.contains(element.name())
            ? !element.is("node") || element.has("uname")
            : isSet(element) && !hasSibling;
    Element bare =
        anonymous && !referenced.contains(element.id()) ? element.without("id") : element;
    return bare.withChildren(
        children.stream()
            .map(child -> essence(child, repeated.contains(child.name())))
            .sorted(Comparator.comparing(child -> sortKey(element, child)))
            .toList());
  }

  /** Returns "" for resources and within rules, so that sorting keeps their original order. */
  private static String sortKey(Element parent, Element child) {
    if (parent.is("rule") || isResource(child)) {
      return "";
    }
    return child.is(NvPair.TAG) ? "nvpair " + child.attribute("name", "") : child.name();
  }

  boolean isEmpty(Element element) {
    return (isSet(element) || element.is("operations"))
        && element.children().isEmpty()
        && !element.has("id-ref")
        && !referenced.contains(element.id());
  }

  static boolean isSet(Element element) {
    return SETS.contains(element.name());
  }

  static boolean isResource(Element element) {
    return RESOURCES.contains(element.name());
  }
}
