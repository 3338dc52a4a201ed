package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;
import java.util.Set;

/**
 * Takes a member out of its group, or dissolves a group. References to a group that ends go to its
 * only member, or are removed if it had several.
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
    List<Element> members = Draft.members(group);
    if (resource.is("primitive") && members.size() > 1) {
      draft.replaceResource(group.id(), List.of(group.withoutChildren(resource::equals), resource));
      return;
    }
    draft.replaceResource(group.id(), members);
    if (members.size() == 1) {
      ResourceReferences.rename(draft, group.id(), members.getFirst().id());
    } else {
      ResourceReferences.remove(draft, Set.of(group.id()));
    }
  }

  @Override
  public List<String> words() {
    return List.of("resource", "ungroup", id);
  }
}
