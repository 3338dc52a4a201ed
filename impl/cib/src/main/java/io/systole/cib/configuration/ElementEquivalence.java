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
 * Decides whether two elements of a configuration have the same effect. The order of pairs is
 * ignored. So are the ids of pairs, sets, operations and rules, unless an element refers to them.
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

  /**
   * @param configurations the configurations to compare; ids that they refer to are not ignored
   */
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

  /** The element in a normal form: sorted, and without empty sets and ids that have no effect. */
  Element essence(Element element) {
    return essence(element, false);
  }

  /**
   * @param hasSibling whether a sibling has the same tag; ids then matter, as they rank the sets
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

  /**
   * Sorts children by tag, and pairs by name. Where order matters, as among the members of a group,
   * operations, or sets of one kind, the keys are equal and the stable sort moves nothing.
   */
  private static String sortKey(Element parent, Element child) {
    if (parent.is("rule") || isResource(child)) {
      return "";
    }
    return child.is(NvPair.TAG) ? "nvpair " + child.attribute("name", "") : child.name();
  }

  /** Whether the element is an empty set or list of operations that nothing refers to. */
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
