package io.systole.admin.listing;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.edits.AssignAclRoles;
import io.systole.admin.edits.SetAclRole;
import io.systole.admin.view.CibQuestion;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.xml.Element;
import java.util.Comparator;

/** The access lists of a configuration, and whether they are enforced. */
public record AclList(boolean enabled, ImmutableList<Entry> entries) {

  public enum Kind {
    ROLE,
    USER,
    GROUP
  }

  /**
   * A role with its permissions, or a user or group with its roles.
   *
   * @param name the system's name of a user or group, or the id of a role
   */
  public record Entry(Kind kind, String id, String name, ImmutableList<String> grants) {}

  /**
   * Reads the access lists. A restricted user may be unable to read {@code enable-acl}, but the
   * restriction itself proves that the lists are enabled.
   */
  public static AclList of(CibAccess access) throws AdminException {
    return of(access.query(""), access.askIfRestricted(new CibQuestion.Extent()).isPresent());
  }

  public static AclList of(Element cib, boolean restricted) {
    return new AclList(
        restricted || ClusterOptions.withoutRules(cib).flag(ClusterOption.ENABLE_ACL),
        cib.at("configuration", "acls").stream()
            .flatMap(all -> all.children().stream())
            .map(AclList::entry)
            .sorted(Comparator.comparing(Entry::kind))
            .collect(toImmutableList()));
  }

  private static Entry entry(Element element) {
    if (element.is("acl_role")) {
      return new Entry(Kind.ROLE, element.id(), element.id(), SetAclRole.of(element).permissions());
    }
    AssignAclRoles holder = AssignAclRoles.of(element);
    return new Entry(
        holder.group() ? Kind.GROUP : Kind.USER, element.id(), holder.name(), holder.roles());
  }
}
