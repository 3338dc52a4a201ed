package io.systole.daemons.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.ipc.IpcException;
import io.systole.node.access.SystemGroups;
import io.systole.posix.GroupMembershipCache.Groups;
import io.systole.xml.Xml;
import org.junit.jupiter.api.Test;

final class SystemGroupsTest {

  private static final Groups UNKNOWN = new Groups.Unknown("no answer");

  private static Cib cib(String lists) throws Exception {
    return Cib.of(
        Xml.parse("<cib><configuration><acls>" + lists + "</acls></configuration></cib>"));
  }

  @Test
  void whoseGroupsAreUnknownIsRefusedWhereListsAreAboutGroups() throws Exception {
    Cib cib = cib("<acl_group id='crew'><role id='r'/></acl_group><acl_role id='r'/>");
    IpcException refused =
        assertThrows(IpcException.class, () -> SystemGroups.user("anna", "users", cib, UNKNOWN));
    assertEquals("groups-unknown", refused.error().code());
  }

  @Test
  void whereListsAreAboutUsersNobodyNeedsTheGroups() throws Exception {
    Cib cib = cib("<acl_target id='anna'><role id='r'/></acl_target><acl_role id='r'/>");
    assertEquals(
        new CibUser("anna", ImmutableSortedSet.of("users")),
        SystemGroups.user("anna", "users", cib, UNKNOWN));
  }

  @Test
  void noOtherGroupsThanTheListsNameAreToldToOtherNodes() throws Exception {
    Cib cib = cib("<acl_group id='g' name='crew'><role id='r'/></acl_group><acl_role id='r'/>");
    Groups known = new Groups.Known(ImmutableSortedSet.of("crew", "users"));
    assertEquals(
        new CibUser("anna", ImmutableSortedSet.of("crew")),
        SystemGroups.withinLists(SystemGroups.user("anna", "", cib, known), cib));
  }
}
