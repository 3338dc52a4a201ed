package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Takes a member out of its group, or dissolves a group. If a dissolved group had one member,
 * references to the group then name that member. Otherwise these references are removed.
 */
public record Ungroup(String id) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    Element resource = draft.resource(id);
    Element group = draft.path(id).getFirst();
    if (!group.is("group")) {
      boolean cloned = draft.path(id).stream().anyMatch(one -> one.is("group"));
      throw AdminException.usage(
          cloned ? "the group of " + id + " is cloned" : id + " is no group, and is in none",
          cloned ? "First run: systole resource unclone " + group.id() : "See: systole status");
    }
    List<Element> leaving = resource.is("primitive") ? List.of(resource) : Draft.members(group);
    Element rest = group.withoutChildren(leaving::contains);
    boolean ends = Draft.members(rest).isEmpty();
    List<Element> result = new ArrayList<>(ends ? List.of() : List.of(rest));
    for (Element member : leaving) {
      result.add(InheritedSettingsCopier.handDown(draft, group, member, List.of()));
      ResourceReferences.notePatterns(draft, group.id(), member.id());
    }
    draft.replaceResource(group.id(), result);
    if (ends && leaving.size() == 1) {
      ResourceReferences.rename(draft, group.id(), leaving.getFirst().id());
    } else {
      ResourceReferences.leave(draft, group.id(), leaving);
    }
    ResourceReferences.removeVanished(draft, rest);
    AclReferenceUpdater.keep(draft, Map.of());
  }

  @Override
  public List<String> words() {
    return List.of("resource", "ungroup", id);
  }
}
