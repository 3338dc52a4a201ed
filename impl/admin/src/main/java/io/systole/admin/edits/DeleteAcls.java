package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;

/** Deletes roles, users and groups of the access lists, by their ids or else by their names. */
public record DeleteAcls(ImmutableList<String> ids) implements ConfigurationEdit {

  @Override
  public void edit(Draft draft) throws AdminException {
    for (String id : ImmutableSet.copyOf(ids)) {
      Element entry = find(draft.objects(AclReferenceUpdater.SECTION), id);
      draft.remove(AclReferenceUpdater.SECTION, entry);
      for (Element holder : draft.objects(AclReferenceUpdater.SECTION)) {
        if (entry.is(SetAclRole.ELEMENT) && AssignAclRoles.of(holder).roles().contains(id)) {
          draft.put(
              AclReferenceUpdater.SECTION, holder.withoutChildren(role -> role.id().equals(id)));
          draft.note(
              AssignAclRoles.of(holder).name() + " loses the role " + id + ", with its denials");
        }
      }
    }
  }

  private static Element find(List<Element> entries, String id) throws AdminException {
    List<Element> found = entries.stream().filter(one -> one.id().equals(id)).toList();
    if (found.isEmpty()) {
      found = entries.stream().filter(one -> one.attribute("name", "").equals(id)).toList();
    }
    if (found.isEmpty()) {
      throw AdminException.noSuch(
          "role, user or group", id, entries.stream().map(Element::id).toList());
    }
    if (found.size() > 1) {
      throw new AdminException(
          AdminException.Kind.MULTIPLE,
          "several entries of the access lists are named " + id,
          "Give the id that 'systole acl list' shows.");
    }
    return found.getFirst();
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("acl", "delete").add(ids).list();
  }
}
