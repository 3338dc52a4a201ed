package io.systole.admin.edits;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.cib.acl.CibUser;
import io.systole.xml.Element;
import java.util.List;

/** Gives a user or group of the operating system exactly these roles of the access lists. */
public record AssignAclRoles(boolean group, String name, ImmutableList<String> roles)
    implements ConfigurationEdit {

  public static AssignAclRoles of(Element holder) {
    return new AssignAclRoles(
        holder.is("acl_group"),
        holder.attribute("name", holder.id()),
        holder.children().stream()
            .filter(one -> one.is("role") || one.is("role_ref"))
            .map(Element::id)
            .collect(toImmutableList()));
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (roles.isEmpty() || !name.matches("[^\\s:\\p{Cntrl}]+")) {
      throw AdminException.usage(
          "a name without spaces and a role are needed",
          "To take all roles away, use 'systole acl delete'.");
    }
    List<Element> lists = draft.objects(AclReferenceUpdater.SECTION);
    List<String> known =
        lists.stream().filter(one -> one.is(SetAclRole.ELEMENT)).map(Element::id).toList();
    for (String role : roles) {
      if (!known.contains(role)) {
        throw AdminException.noSuch("role", role, known);
      }
    }
    if (!group && CibUser.of(name, List.of()).isFree()) {
      draft.note("access lists never apply to " + name);
    }

    String element = group ? "acl_group" : "acl_target";
    List<Element> present =
        lists.stream().filter(one -> one.is(element) && of(one).name.equals(name)).toList();
    present.stream().skip(1).forEach(second -> draft.remove(AclReferenceUpdater.SECTION, second));
    draft.put(
        AclReferenceUpdater.SECTION,
        (present.isEmpty() ? holder(draft, element) : present.getFirst())
            .withChildren(
                roles.stream().distinct().map(role -> Element.of("role", "id", role)).toList()));
  }

  private Element holder(Draft draft, String element) {
    String id = draft.freeId(name.matches("[\\p{L}_].*") ? name : "acl-" + name);
    Element holder = Element.of(element, "id", id);
    return id.equals(name) ? holder : holder.with("name", name);
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("acl", group ? "group" : "user", name).add(roles).list();
  }
}
