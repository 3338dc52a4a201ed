package io.systole.cib.options;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Resolves the references in a CIB: {@code id-ref}, and the template of a resource. */
public final class IdReferenceResolver {

  private static final String OPERATIONS = "operations";
  private static final String TEMPLATE = "template";
  private static final String STAND_IN = "id-ref";

  private final Element cib;

  /** The index by id. It is built on first use, since many readers resolve no reference. */
  private volatile @Nullable Map<String, Element> byId;

  private IdReferenceResolver(Element cib) {
    this.cib = cib;
  }

  public static IdReferenceResolver of(Element cib) {
    return new IdReferenceResolver(cib);
  }

  public @Nullable Element find(String id) {
    Map<String, Element> index = byId;
    if (index == null) {
      index = new LinkedHashMap<>();
      index(cib, index);
      byId = index;
    }
    return index.get(id);
  }

  /** Indexes a tree by id. It skips {@code <lrm>}, because nothing refers to a history. */
  private static void index(Element element, Map<String, Element> into) {
    if (!element.id().isEmpty()) {
      into.putIfAbsent(element.id(), element);
    }
    if (!element.is("lrm")) {
      element.children().forEach(child -> index(child, into));
    }
  }

  /** The target of an element's {@code id-ref}; the element itself if there is no target. */
  public Element resolve(Element element) {
    if (!element.has(STAND_IN)) {
      return element;
    }
    Element found = find(element.attribute(STAND_IN, ""));
    return found == null ? element : found;
  }

  /** The value of each {@code id-ref} in an element, at any depth. */
  public static Stream<String> idsUsedIn(Element element) {
    return element.descendants().flatMap(one -> one.attribute(STAND_IN).stream());
  }

  /** The template that a resource is made from, if there is one. */
  public Optional<Element> template(Element resource) {
    return resource
        .attribute(TEMPLATE)
        .flatMap(id -> Optional.ofNullable(find(id)))
        .filter(found -> found.is(TEMPLATE));
  }

  /** Returns the template id of a resource if no such template exists. */
  public Optional<String> missingTemplate(Element resource) {
    return resource.attribute(TEMPLATE).filter(_ -> template(resource).isEmpty());
  }

  /**
   * A resource merged with its template (Pacemaker Explained, "Reusing Resource Definitions"). The
   * resource's own attributes and operations take precedence.
   */
  public Element withTemplate(Element resource) {
    Optional<Element> template = template(resource);
    return template.isEmpty() ? resource : merged(resource, template.get());
  }

  private Element merged(Element resource, Element template) {
    Element.Builder merged =
        Element.builder(resource.name())
            .attributes(template.attributes())
            .attributes(resource.attributes())
            .remove(TEMPLATE);
    template.children().stream().filter(c -> !c.is(OPERATIONS)).forEach(merged::child);
    resource.children().stream().filter(c -> !c.is(OPERATIONS)).forEach(merged::child);
    List<Element> operations = new ArrayList<>();
    resource
        .child(OPERATIONS)
        .map(this::resolve)
        .ifPresent(own -> operations.addAll(own.children()));
    template
        .child(OPERATIONS)
        .map(this::resolve)
        .ifPresent(added ->
            added.children().stream()
                .filter(t -> operations.stream().noneMatch(own -> sameOperation(own, t)))
                .toList()
                .forEach(operations::add));
    return merged.child(Element.builder(OPERATIONS).children(operations).build()).build();
  }

  private static boolean sameOperation(Element a, Element b) {
    // The role is compared too, because each role may have an operation with its own interval.
    return a.attribute("name", "").equals(b.attribute("name", ""))
        && a.attribute("role", "").equals(b.attribute("role", ""));
  }

  /** A resource's {@code <op>} elements. This method does not look into the resource's template. */
  public ImmutableList<Element> operations(Element resource) {
    return resource.child(OPERATIONS).stream()
        .map(this::resolve)
        .flatMap(all -> all.children("op").stream())
        .map(this::resolve)
        .collect(ImmutableList.toImmutableList());
  }
}
