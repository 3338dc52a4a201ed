package io.systole.admin.status;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.progress.Progress;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.settings.Setting;
import io.systole.xml.Element;
import java.util.List;

/**
 * The configuration of one resource.
 *
 * @param constraints the constraints that name the resource, directly or in a set
 * @param progress the resource's running and waiting operations
 * @param settings the values in effect, with their origins and without passwords
 * @param watches whether each primitive's crash is noticed at once; empty if no node was asked
 */
public record ResourceDefinition(
    String id,
    Element definition,
    ImmutableList<Element> constraints,
    Progress progress,
    ImmutableList<Setting> settings,
    ImmutableList<Watch> watches) {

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
            .collect(toImmutableList()),
        cib.child("status").isPresent() ? progress(cib, id) : Progress.NONE,
        new EffectiveSettings(cib, SavedCib.now(cib))
            .ofResource(id).stream().map(Setting::withoutSecret).collect(toImmutableList()),
        ImmutableList.of());
  }

  /** A resource's definition. Also asks the nodes whether they would notice its crash at once. */
  public static ResourceDefinition of(Session session, Element cib, String id)
      throws AdminException {
    ResourceDefinition plain = of(cib, id);
    return new ResourceDefinition(
        id,
        plain.definition,
        plain.constraints,
        plain.progress,
        plain.settings,
        Watch.of(session, cib, plain.definition));
  }

  private static Progress progress(Element cib, String id) {
    StatusSummary summary = new StatusSummary(cib, SavedCib.now(cib));
    return summary
        .progress(List.of())
        .ofResources(
            summary.cluster().resources().stream()
                .filter(one -> one.configId().equals(id))
                .toList());
  }

  private static boolean names(Element constraint, String id) {
    return REFERENCES.stream().anyMatch(name -> constraint.attribute(name, "").equals(id))
        || constraint
            .descendants()
            .anyMatch(part -> part.is("resource_ref") && part.id().equals(id));
  }
}
