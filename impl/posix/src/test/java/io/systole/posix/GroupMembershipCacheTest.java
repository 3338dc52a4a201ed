package io.systole.posix;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.posix.GroupMembershipCache.Groups;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
final class GroupMembershipCacheTest {

  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final AtomicLong now = new AtomicLong();

  private static Groups known(String... groups) {
    return new Groups.Known(ImmutableSortedSet.copyOf(groups));
  }

  @Test
  @DisplayName("a new member is recognized after the time for which an answer is used")
  void newMember() {
    AtomicReference<ImmutableSortedSet<String>> groups =
        new AtomicReference<>(ImmutableSortedSet.of("users"));
    GroupMembershipCache memberships =
        new GroupMembershipCache(_ -> groups.get(), now::get, PATIENCE);
    assertEquals(known("users"), memberships.of("anna"));
    groups.set(ImmutableSortedSet.of("haclient", "users"));
    now.addAndGet(GroupMembershipCache.KEPT.toNanos() - 1);
    assertEquals(known("users"), memberships.of("anna"));
    now.addAndGet(1);
    assertEquals(known("haclient", "users"), memberships.of("anna"));
    assertEquals(known("haclient", "users"), memberships.last("anna"));
  }

  @Test
  @DisplayName("a look-up that fails or hangs is told from a user without groups")
  void unknown() {
    GroupMembershipCache failing =
        new GroupMembershipCache(
            user -> {
              throw new PosixException("can't look up " + user, "see that 'id' works");
            },
            now::get,
            PATIENCE);
    assertInstanceOf(Groups.Unknown.class, failing.last("anna"));
    assertInstanceOf(Groups.Unknown.class, failing.of("anna"));
    CountDownLatch never = new CountDownLatch(1);
    GroupMembershipCache hanging =
        new GroupMembershipCache(
            _ -> {
              try {
                never.await();
              } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
              }
              return ImmutableSortedSet.of();
            },
            now::get,
            Duration.ZERO);
    assertInstanceOf(Groups.Unknown.class, hanging.of("anna"));
    never.countDown();
  }

  @Test
  @DisplayName("the system's own users are found, and others have no groups")
  void system() throws PosixException {
    // Loads the native library first, which on a busy machine takes longer than a look-up may.
    var _ = Accounts.groupsOf("root");
    assertEquals(known("root"), memberOf("root", "root"));
    assertEquals(known(), GroupMembershipCache.system().of("no-such-user-here"));
  }

  private static Groups memberOf(String user, String group) {
    return GroupMembershipCache.system().of(user) instanceof Groups.Known groups
            && groups.names().contains(group)
        ? known(group)
        : known();
  }
}
