package io.systole.cib.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Indexes the <i>parts</i> of a configuration: the elements whose author is recorded. Parts are
 * {@code <nvpair>}s, constraints, and elements that a command adds temporarily. All other elements
 * belong to the administrators.
 */
final class ElementsWithAuthor {

  static final String PROPERTIES = "crm_config";

  static final String CONSTRAINTS = "constraints";

  /**
   * An {@code <nvpair>}, a constraint, or an element that a command has added temporarily.
   *
   * @param holder the tag and id of the element that it belongs to, such as {@code primitive/web}
   * @param parent its parent element; for an {@code <nvpair>}, that is the attribute set
   */
  record Part(String holder, Element parent, Element element) {

    boolean isPair() {
      return element.is(NvPair.TAG);
    }

    boolean isOfNode() {
      return holder.startsWith("node/");
    }

    String name() {
      return isPair() ? element.attribute("name", "") : element.id();
    }

    /** Identifies this part. An nvpair is identified by name, since tools choose different ids. */
    String key() {
      if (!isPair()) {
        return element.name() + "/" + name();
      }
      return holder.equals(PROPERTIES)
          ? holder + "/" + name()
          : holder + "/" + parent.name() + "/" + name();
    }

    String words() {
      if (!isPair()) {
        return "the constraint " + name();
      }
      String kind =
          switch (parent.name()) {
            case "cluster_property_set" -> "the property ";
            case "utilization" -> "the utilization ";
            case "meta_attributes" -> "the option ";
            default -> isOfNode() ? "the attribute " : "the parameter ";
          };
      return kind
          + name()
          + (holder.equals(PROPERTIES) ? "" : " of " + holder.substring(holder.indexOf('/') + 1));
    }
  }

  private final ListMultimap<String, Part> byKey =
      MultimapBuilder.linkedHashKeys().arrayListValues(1).build();

  ElementsWithAuthor(Element configuration) {
    collect(configuration, "");
  }

  Collection<Part> all() {
    return byKey.values();
  }

  Set<String> keys() {
    return byKey.keySet();
  }

  /** All elements with this key. There can be several, since attribute sets may repeat a name. */
  List<Part> get(String key) {
    return byKey.get(key);
  }

  List<Element> content(String key) {
    return get(key).stream()
        .map(part -> part.isPair() ? part.element().without("id") : part.element())
        .toList();
  }

  private void collect(Element element, String outer) {
    String holder = holder(element, outer);
    for (Element child : element.children()) {
      Part part = new Part(holder, element, child);
      if (isPart(part)) {
        byKey.put(part.key(), part);
      }
      if (!isPart(part) || ElementEquivalence.isResource(child)) {
        collect(child, holder);
      }
    }
  }

  static Element without(Element configuration, Predicate<Part> unwanted) {
    return without(configuration, "", unwanted, new ElementEquivalence(configuration));
  }

  private static Element without(
      Element element, String outer, Predicate<Part> unwanted, ElementEquivalence equivalence) {
    String holder = holder(element, outer);
    List<Element> kept = new ArrayList<>();
    for (Element child : element.children()) {
      Part part = new Part(holder, element, child);
      if (!isPart(part)) {
        Element rest = without(child, holder, unwanted, equivalence);
        if (!equivalence.isEmpty(rest) || (rest.equals(child) && !element.is("node"))) {
          kept.add(rest);
        }
      } else if (!unwanted.test(part)) {
        kept.add(child);
      }
    }
    return kept.equals(element.children()) ? element : element.withChildren(kept);
  }

  /**
   * Adds the {@code parts} to a configuration. A setting is skipped if its resource or node is
   * missing. An added {@code <nvpair>} or attribute set gets a new id if its id is already in use.
   */
  static Element with(Element configuration, List<Part> parts) {
    ListMultimap<String, Part> byHolder = MultimapBuilder.treeKeys().arrayListValues().build();
    parts.forEach(part -> byHolder.put(part.holder(), part));
    Element sections = configuration;
    for (String section : List.of("rsc_defaults", "op_defaults")) {
      if (byHolder.containsKey(section) && configuration.child(section).isEmpty()) {
        sections = sections.plus(Element.of(section));
      }
    }
    if (parts.isEmpty()) {
      return configuration;
    }
    Set<String> ids = new TreeSet<>();
    configuration.descendants().forEach(one -> ids.add(one.id()));
    return with(sections, byHolder, ids);
  }

  private static Element with(
      Element element, ListMultimap<String, Part> byHolder, Set<String> ids) {
    if (ElementEquivalence.isSet(element)) {
      return element;
    }
    List<Element> children = new ArrayList<>();
    element.children().forEach(child -> children.add(with(child, byHolder, ids)));
    Map<Element, Integer> places = new LinkedHashMap<>();
    for (Part part : byHolder.get(holder(element, ""))) {
      if (part.isPair()) {
        int at = places.computeIfAbsent(part.parent(), set -> place(set, children, ids));
        children.set(at, children.get(at).plus(withFreeIds(part.element(), ids)));
      } else {
        children.add(part.element());
      }
    }
    return element.withChildren(ImmutableList.copyOf(children));
  }

  private static int place(Element set, List<Element> elements, Set<String> ids) {
    int at = Iterables.indexOf(elements, one -> one.is(set.name()) && one.id().equals(set.id()));
    if (at >= 0) {
      return at;
    }
    elements.add(withFreeIds(set.withoutChildren(one -> one.is(NvPair.TAG)), ids));
    return elements.size() - 1;
  }

  private static Element withFreeIds(Element element, Set<String> ids) {
    String id = element.id();
    for (int count = 2; element.has("id") && !ids.add(id); count++) {
      id = element.id() + "-" + count;
    }
    return (element.has("id") ? element.with("id", id) : element)
        .withChildren(element.children().stream().map(one -> withFreeIds(one, ids)).toList());
  }

  private static boolean isPart(Part part) {
    return part.isPair()
        ? part.element().has("name")
        : part.parent().is(CONSTRAINTS) || TemporaryChanges.isTemporary(part.element());
  }

  private static String holder(Element element, String outer) {
    if (element.is("node")) {
      return "node/" + Ascii.toLowerCase(element.attribute("uname", element.id()));
    }
    if (ElementEquivalence.isSet(element)) {
      return outer;
    }
    return element.has("id") ? element.name() + "/" + element.id() : element.name();
  }
}
