package io.systole.posix;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.Function;
import jnr.constants.platform.Errno;
import jnr.ffi.LibraryLoader;
import jnr.ffi.byref.IntByReference;
import jnr.posix.POSIX;
import jnr.posix.POSIXFactory;
import jnr.posix.Passwd;
import org.jspecify.annotations.Nullable;

/**
 * The system's users and groups, wherever it keeps them (see nsswitch.conf(5)). Each call asks the
 * system again, so a new member of a group is recognized without a restart. Only a cache of the
 * system itself, such as that of nscd, may delay this.
 *
 * <p>A directory service that does not answer blocks the caller and all other lookups. Call this
 * class only where blocking is allowed.
 */
public final class Accounts {

  /** Numbers of users and groups are unsigned in C. */
  private static final long UNSIGNED = 0xFFFF_FFFFL;

  private static final int USUAL_GROUPS = 64;

  /** {@code NGROUPS_MAX} of Linux. */
  private static final int MAX_GROUPS = 65_536;

  private Accounts() {}

  /** A user of the system, with its numeric id and the id of its primary group. */
  public record User(String name, long id, long group) {}

  /** A group. Its member list omits users who only have it as their primary group. */
  public record Group(String name, long id, ImmutableSortedSet<String> members) {}

  /** The C functions for group membership ({@code grp.h}) that jnr-posix does not offer. */
  public interface MembershipLibrary {

    /** Lists the ids of a user's groups; see getgrouplist(3). */
    int getgrouplist(CharSequence user, int group, int[] groups, IntByReference count);
  }

  /** Holds the library, so that it is loaded only at the first lookup of a user's groups. */
  private static final class Memberships {

    static final MembershipLibrary LIBRARY =
        LibraryLoader.create(MembershipLibrary.class).load(POSIXFactory.STANDARD_C_LIBRARY_NAME);

    private Memberships() {}
  }

  /**
   * Looks up a user by name; empty if there is no such user.
   *
   * @throws PosixException if the lookup fails, or jnr-posix can't be loaded
   */
  public static Optional<User> user(String name) throws PosixException {
    return find("user '" + name + "'", posix -> posix.getpwnam(name), Accounts::user);
  }

  /**
   * Looks up a group by name; empty if there is no such group.
   *
   * @throws PosixException if the lookup fails, or jnr-posix can't be loaded
   */
  public static Optional<Group> group(String name) throws PosixException {
    return find("group '" + name + "'", posix -> posix.getgrnam(name), Accounts::group);
  }

  /**
   * The names of all groups that a user is in, including the primary group.
   *
   * @return the names; empty if there is no such user
   * @throws PosixException if the lookup fails, or jnr-posix can't be loaded
   */
  public static ImmutableSortedSet<String> groupsOf(String user) throws PosixException {
    Optional<User> known = user(user);
    if (known.isEmpty()) {
      return ImmutableSortedSet.of();
    }
    ImmutableSortedSet.Builder<String> names = ImmutableSortedSet.naturalOrder();
    for (int id : groupNumbers(known.get())) {
      find("group " + (id & UNSIGNED), posix -> posix.getgrgid(id), Accounts::group)
          .map(Group::name)
          .ifPresent(names::add);
    }
    return names.build();
  }

  private static int[] groupNumbers(User user) throws PosixException {
    IntByReference count = new IntByReference(USUAL_GROUPS);
    int[] numbers = new int[USUAL_GROUPS];
    while (Memberships.LIBRARY.getgrouplist(user.name(), (int) user.group(), numbers, count) < 0) {
      // Retry with the array size that getgrouplist put in count, unless that size is implausible.
      if (count.intValue() <= numbers.length || count.intValue() > MAX_GROUPS) {
        throw new PosixException(
            "the groups of user '" + user.name() + "' can't be listed",
            "see that 'id " + user.name() + "' works and lists at most " + MAX_GROUPS);
      }
      numbers = new int[count.intValue()];
    }
    return Arrays.copyOf(numbers, count.intValue());
  }

  /** Synchronized because the C library overwrites a lookup's result at the next lookup. */
  private static synchronized <N, T> Optional<T> find(
      String what, Function<POSIX, @Nullable N> lookup, Function<N, T> copy) throws PosixException {
    POSIX posix = JnrPosix.posix();
    posix.errno(0);
    @Nullable N entry = lookup.apply(posix);
    if (entry != null) {
      return Optional.of(copy.apply(entry));
    }
    int error = posix.errno();
    return switch (Errno.valueOf(error)) {
      case EINTR, EIO, EMFILE, ENFILE, ENOMEM, ERANGE ->
          throw new PosixException(
              "can't look up " + what + ": " + posix.strerror(error),
              "see that 'getent' works, and how many files are open on this machine");
      // All other errors mean that there is no such entry, see getpwnam(3).
      default -> Optional.empty();
    };
  }

  private static User user(Passwd entry) {
    return new User(entry.getLoginName(), entry.getUID() & UNSIGNED, entry.getGID() & UNSIGNED);
  }

  private static Group group(jnr.posix.Group entry) {
    return new Group(
        entry.getName(), entry.getGID() & UNSIGNED, ImmutableSortedSet.copyOf(entry.getMembers()));
  }
}
