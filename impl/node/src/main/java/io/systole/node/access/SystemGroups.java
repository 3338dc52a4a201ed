package io.systole.node.access;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.acl.CibUser;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.posix.GroupMembershipCache;
import io.systole.posix.GroupMembershipCache.Groups;

/** Looks up the system groups of a user, for the CIB's access control lists (ACLs). */
public final class SystemGroups {

  private SystemGroups() {}

  /**
   * Looks up a user's groups. Blocks unless they are cached.
   *
   * @throws IpcException if the ACLs name groups, and the lookup of the user's groups fails
   */
  public static CibUser user(String name, Cib cib) throws IpcException {
    return user(name, "", cib, GroupMembershipCache.system().of(name));
  }

  /**
   * Combines a user name with its system groups, for a check against the CIB's ACLs.
   *
   * @param effective a group that the user is known to be in; empty if none is known
   * @throws IpcException if the ACLs name groups, and the user's groups are unknown: ignoring a
   *     group's denials would reveal hidden content
   */
  public static CibUser user(String name, String effective, Cib cib, Groups groups)
      throws IpcException {
    if (groups instanceof Groups.Unknown unknown && !named(cib).isEmpty()) {
      throw new IpcException(
          IpcException.Kind.REFUSED,
          new IpcError(
              "groups-unknown",
              "the access control lists are about groups, and it is not known which the user '"
                  + name
                  + "' is in: "
                  + unknown.reason(),
              "see that 'id " + name + "' works on this node, and try again"));
    }
    return user(name, effective, groups);
  }

  /**
   * Combines a user name with the user's system groups.
   *
   * @param effective a group that is added even if {@code groups} is unknown; empty for none
   */
  public static CibUser user(String name, String effective, Groups groups) {
    ImmutableSortedSet.Builder<String> all = ImmutableSortedSet.naturalOrder();
    if (groups instanceof Groups.Known known) {
      all.addAll(known.names());
    }
    if (!effective.isEmpty()) {
      all.add(effective);
    }
    return new CibUser(name, all.build());
  }

  /** Returns the user with only the groups that the CIB's access lists mention. */
  public static CibUser withinLists(CibUser user, Cib cib) {
    ImmutableSet<String> named = named(cib);
    return CibUser.of(user.name(), user.groups().stream().filter(named::contains).toList());
  }

  private static ImmutableSet<String> named(Cib cib) {
    return cib.section(CibSection.ACLS).children("acl_group").stream()
        .map(group -> group.attribute("name", group.id()))
        .collect(ImmutableSet.toImmutableSet());
  }
}
