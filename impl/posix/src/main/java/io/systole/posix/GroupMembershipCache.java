package io.systole.posix;

import com.google.common.collect.ImmutableSortedSet;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongSupplier;

/**
 * Looks up and caches the groups of users. A result is cached for {@link #KEPT}, so a new member of
 * a group is recognized after that time at the latest.
 *
 * <p>Lookups run on a separate thread, because the first lookup loads a library and a directory
 * service may hang. Such delays must not block callers that need no lookup.
 */
public final class GroupMembershipCache {

  /** How long the cached groups of a user are used before the system is asked again. */
  public static final Duration KEPT = Duration.ofSeconds(2);

  /** How long a caller waits for the operating system to look up a user's groups. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  /** Once the cache has this many users, entries older than a minute are evicted. */
  private static final int MANY = 1000;

  /** The maximum number of queued lookups. The queue fills if a directory service hangs. */
  private static final int MAX_WAITING = 100;

  private static final long OLD_NANOS = Duration.ofMinutes(1).toNanos();

  private final Directory directory;
  private final LongSupplier nanoTime;
  private final Duration patience;
  private final Map<String, Answer> answers = new ConcurrentHashMap<>();
  private final ExecutorService thread = Threads.kept("memberships", MAX_WAITING);

  /** The result of a lookup: the user's groups, or the reason why they are unknown. */
  public sealed interface Groups {

    /**
     * The system has answered.
     *
     * @param names the names of the user's groups; empty if the system has no such user
     */
    record Known(ImmutableSortedSet<String> names) implements Groups {}

    /** The user's groups could not be found out. Deny any request that depends on them. */
    record Unknown(String reason) implements Groups {}
  }

  @FunctionalInterface
  interface Directory {

    ImmutableSortedSet<String> groupsOf(String user) throws PosixException;
  }

  private record Answer(Groups groups, long sinceNanos) {}

  private static final class Shared {

    static final GroupMembershipCache SYSTEM =
        new GroupMembershipCache(Accounts::groupsOf, System::nanoTime, PATIENCE);

    private Shared() {}
  }

  GroupMembershipCache(Directory directory, LongSupplier nanoTime, Duration patience) {
    this.directory = directory;
    this.nanoTime = nanoTime;
    this.patience = patience;
  }

  /** The shared instance, which asks this system's accounts. */
  public static GroupMembershipCache system() {
    return Shared.SYSTEM;
  }

  /** The groups of a user. Waits if the system has to be asked. */
  public Groups of(String user) {
    Answer known = answers.get(user);
    if (known != null && nanoTime.getAsLong() - known.sinceNanos() < KEPT.toNanos()) {
      return known.groups();
    }
    Groups groups = ask(user);
    long now = nanoTime.getAsLong();
    if (answers.size() >= MANY) {
      answers.values().removeIf(answer -> now - answer.sinceNanos() > OLD_NANOS);
    }
    answers.put(user, new Answer(groups, now));
    return groups;
  }

  /** Returns a user's groups from the cache, however old the entry is. Never asks the system. */
  public Groups last(String user) {
    Answer known = answers.get(user);
    return known == null ? new Groups.Unknown("nobody has asked the system yet") : known.groups();
  }

  private Groups ask(String user) {
    try {
      return thread.submit(() -> lookUp(user)).get(patience.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return new Groups.Unknown(MAX_WAITING + " look-ups wait already; see that 'id' works");
    } catch (TimeoutException e) {
      return new Groups.Unknown(
          "the system did not answer within " + patience.toSeconds() + " s; see that 'id' works");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the look-up of '" + user + "' fails", e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Groups.Unknown("the question was interrupted");
    }
  }

  private Groups lookUp(String user) {
    try {
      return new Groups.Known(directory.groupsOf(user));
    } catch (PosixException e) {
      return new Groups.Unknown(String.valueOf(e.getMessage()));
    }
  }
}
