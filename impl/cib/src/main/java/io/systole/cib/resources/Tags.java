package io.systole.cib.resources;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;

/** Resolves the id of a tag or template to the ids of its resources. */
public final class Tags {

  private Tags() {}

  /** Maps each tag to its members, and each template to the resources made from it. */
  public static ImmutableMap<String, ImmutableList<String>> of(
      Element configuration, IdReferenceResolver references) {
    Map<String, ImmutableList.Builder<String>> members = new LinkedHashMap<>();
    for (Element tag : configuration.child("tags").orElse(Element.of("tags")).children("tag")) {
      ImmutableList.Builder<String> tagged = ImmutableList.builder();
      tag.children("obj_ref").forEach(reference -> tagged.add(reference.id()));
      members.put(tag.id(), tagged);
    }
    configuration.child("resources").stream()
        .flatMap(Element::descendants)
        .filter(element -> element.is("primitive"))
        .forEach(primitive ->
            references
                .template(primitive)
                .ifPresent(template ->
                    members
                        .computeIfAbsent(template.id(), id -> ImmutableList.builder())
                        .add(primitive.id())));
    ImmutableMap.Builder<String, ImmutableList<String>> tags = ImmutableMap.builder();
    members.forEach((id, ids) -> tags.put(id, ids.build()));
    return tags.buildOrThrow();
  }
}
