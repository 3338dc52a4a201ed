package io.systole.admin.change;

import io.systole.admin.AdminException;
import io.systole.admin.view.CibQuestion;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.AccessTree;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ClusterOptions;
import io.systole.node.access.SystemGroups;
import io.systole.posix.GroupMembershipCache;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/** Warns if an edit of the access lists locks the user out, or if the lists are switched off. */
final class AccessWarnings {

  private static final String SECTION = "acls";

  private AccessWarnings() {}

  static void check(ActionWorkingCopy target) throws AdminException {
    Element before = target.cib();
    Element after = target.copy().root();
    Optional<Element> lists = after.at("configuration", SECTION);
    boolean edited = !before.at("configuration", SECTION).equals(lists);
    if (!edited && isOn(before) == isOn(after)) {
      return;
    }
    // Access lists may hide enable-acl itself. If they restrict this user, the option must be on.
    boolean on =
        isOn(after)
            || (!isOn(before)
                && target.session().cib().askIfRestricted(new CibQuestion.Extent()).isPresent());
    if (on && !mayEditLists(target.session().userName(), after)) {
      target.note(
          "this locks you out: "
              + target.session().userName()
              + " cannot change the access lists afterwards. root and hacluster still can");
    }
    if (!on && edited && lists.isPresent()) {
      target.note("the access lists have no effect until: systole options set enable-acl=true");
    }
  }

  private static boolean isOn(Element cib) {
    return ClusterOptions.withoutRules(cib).flag(ClusterOption.ENABLE_ACL);
  }

  private static boolean mayEditLists(String name, Element root) throws AdminException {
    if (CibUser.of(name, List.of()).isFree()) {
      return true;
    }
    try {
      return Acl.asIfOn(
              Cib.of(root), SystemGroups.user(name, "", GroupMembershipCache.system().of(name)))
          .map(acl ->
              acl.marked(root).children().stream()
                  .flatMap(part -> part.children().stream())
                  .anyMatch(part ->
                      part.element().is(SECTION) && part.access() == AccessTree.Access.WRITABLE))
          .orElse(true);
    } catch (CibException e) {
      throw new AdminException(
          AdminException.Kind.DATA, String.valueOf(e.getMessage()), "Mend the CIB first.");
    }
  }
}
