package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Replaces a clone with the resource inside it, so that only one instance runs. Constraints and
 * other references to the clone then name that resource.
 *
 * @param id the id of the clone or of its resource
 */
public record Unclone(String id) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    Element _ = draft.resource(id);
    Element clone = draft.path(id).getFirst();
    if (!clone.is("clone") && !clone.is("master")) {
      throw AdminException.usage(id + " is not cloned", "See: systole status");
    }
    List<Element> content = new ArrayList<>();
    for (Element member : Draft.members(clone)) {
      content.add(InheritedSettingsCopier.handDown(draft, clone, member, List.of()));
      ResourceReferences.notePatterns(draft, clone.id(), member.id());
    }
    draft.replaceResource(clone.id(), content);
    content.forEach(resource -> ResourceReferences.rename(draft, clone.id(), resource.id()));
    ResourceReferences.removeVanished(draft, clone);
    AclReferenceUpdater.keep(draft, Map.of());
  }

  @Override
  public List<String> words() {
    return List.of("resource", "unclone", id);
  }
}
