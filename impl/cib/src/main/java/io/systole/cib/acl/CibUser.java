package io.systole.cib.acl;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Collection;

/**
 * A user whose rights the access control lists may limit.
 *
 * @param name the user name, from the operating system or the protocol
 * @param groups the groups that the user is a member of
 */
public record CibUser(String name, ImmutableSortedSet<String> groups) {

  /** The users that are exempt from access control lists, as in Pacemaker. */
  private static final ImmutableSortedSet<String> FREE = ImmutableSortedSet.of("hacluster", "root");

  public static CibUser of(String name, Collection<String> groups) {
    return new CibUser(name, ImmutableSortedSet.copyOf(groups));
  }

  /** Whether the user is exempt from access control lists. */
  public boolean isFree() {
    return FREE.contains(name);
  }
}
