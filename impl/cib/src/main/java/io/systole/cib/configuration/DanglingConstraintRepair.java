package io.systole.cib.configuration;

import com.google.common.collect.ImmutableList;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Adapts the constraints that programs such as DRBD have written, when an administrator replaces
 * the configuration. A constraint on a removed group or clone is redirected to the top-level
 * resource that now has the primitives. If the primitives are gone too, the constraint is removed.
 */
final class DanglingConstraintRepair {

  static final ImmutableList<String> REFERENCES =
      ImmutableList.of("rsc", "with-rsc", "first", "then");

  private final Element before;

  /** Maps the id of each resource, template and tag to the id of the outermost one around it. */
  private final Map<String, String> outermost = new TreeMap<>();

  private DanglingConstraintRepair(Element before, Element after) {
    this.before = before;
    for (String section : List.of("resources", "tags")) {
      for (Element top : ConfigurationFile.objects(after, section)) {
        top.descendants()
            .filter(one -> ElementEquivalence.isResource(one) || one.is("tag"))
            .forEach(one -> outermost.put(one.id(), top.id()));
      }
    }
  }

  static Element fitted(Element before, Element after, List<Part> kept) {
    Set<String> ids = new TreeSet<>();
    kept.stream()
        .filter(part -> part.holder().equals(ElementsWithAuthor.CONSTRAINTS))
        .forEach(part -> ids.add(part.name()));
    if (ids.isEmpty()) {
      return after;
    }
    DanglingConstraintRepair fitting = new DanglingConstraintRepair(before, after);
    List<Element> constraints = new ArrayList<>();
    for (Element one : ConfigurationFile.objects(after, ElementsWithAuthor.CONSTRAINTS)) {
      (ids.contains(one.id()) ? fitting.fitted(one) : Optional.of(one)).ifPresent(constraints::add);
    }
    return after.withChildren(
        after.children().stream()
            .map(
                one -> one.is(ElementsWithAuthor.CONSTRAINTS) ? one.withChildren(constraints) : one)
            .toList());
  }

  private Optional<Element> fitted(Element element) {
    Element result = element;
    for (String name : element.is("resource_ref") ? List.of("id") : REFERENCES) {
      Optional<String> id = element.attribute(name).map(this::successor);
      if (id.filter(String::isEmpty).isPresent()) {
        return Optional.empty();
      }
      result = id.isPresent() ? result.with(name, id.get()) : result;
    }
    List<Element> children =
        element.children().stream().flatMap(child -> fitted(child).stream()).toList();
    return children.isEmpty() && !element.children().isEmpty()
        ? Optional.empty()
        : Optional.of(result.withChildren(children));
  }

  /**
   * The id that a constraint should refer to now. A removed group or clone is replaced by the
   * top-level resource that now contains its primitives. Returns "" if there is no replacement.
   */
  private String successor(String id) {
    return outermost.containsKey(id)
        ? id
        : ConfigurationFile.objects(before, "resources").stream()
            .flatMap(Element::descendants)
            .filter(one -> one.id().equals(id))
            .flatMap(Element::descendants)
            .flatMap(one -> Optional.ofNullable(outermost.get(one.id())).stream())
            .findFirst()
            .orElse("");
  }
}
