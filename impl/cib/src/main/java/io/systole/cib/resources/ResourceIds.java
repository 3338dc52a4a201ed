package io.systole.cib.resources;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;

/** Maps the ids that constraints use to the primitives that the ids stand for. */
final class ResourceIds {

  private final SetMultimap<String, String> members = LinkedHashMultimap.create();
  private final SetMultimap<String, String> owners = LinkedHashMultimap.create();

  ResourceIds(ResolvedConfiguration configuration) {
    Element resources = configuration.element().child("resources").orElse(Element.of("resources"));
    resources.children().forEach(this::read);
    GuestConnections.of(resources).forEach(this::read);
    Tags.of(configuration.element(), configuration.references())
        .forEach((tag, ids) -> ids.forEach(id -> members.putAll(tag, List.copyOf(members(id)))));
    Multimaps.invertFrom(members, owners);
  }

  Set<String> members(String id) {
    return members.get(id);
  }

  /** The ids by which a constraint can name a primitive, such as the id of its group or tag. */
  Set<String> owners(String primitive) {
    return owners.get(primitive);
  }

  private void read(Element resource) {
    if (resource.is("primitive")) {
      members.put(resource.id(), resource.id());
    } else if (resource.is("bundle")) {
      BundleSpec.of(resource).stream()
          .flatMap(BundleElements::outside)
          .forEach(part -> members.put(resource.id(), part.id()));
    }
    for (Element part : resource.children()) {
      if (part.is("primitive") || part.is("group")) {
        read(part);
        members.putAll(resource.id(), List.copyOf(members(part.id())));
      }
    }
  }
}
