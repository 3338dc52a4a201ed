package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibFragments;
import io.systole.xml.Element;

/**
 * The configuration of one resource.
 *
 * @param constraints the constraints that name it, directly or in a set
 */
public record ResourceDefinition(
    String id, Element definition, ImmutableList<Element> constraints) {

  private static final ImmutableList<String> REFERENCES =
      ImmutableList.of("rsc", "with-rsc", "first", "then");

  public static ResourceDefinition of(Element cib, String id) throws AdminException {
    Element definition =
        CibFragments.resource(cib, id)
            .orElseThrow(
                () -> AdminException.noSuch("resource", id, CibFragments.resourceIds(cib)));
    return new ResourceDefinition(
        id,
        definition,
        cib.at("configuration", "constraints").stream()
            .flatMap(all -> all.children().stream())
            .filter(constraint -> names(constraint, id))
            .collect(toImmutableList()));
  }

  private static boolean names(Element constraint, String id) {
    return REFERENCES.stream().anyMatch(name -> constraint.attribute(name, "").equals(id))
        || constraint
            .descendants()
            .anyMatch(part -> part.is("resource_ref") && part.id().equals(id));
  }
}
