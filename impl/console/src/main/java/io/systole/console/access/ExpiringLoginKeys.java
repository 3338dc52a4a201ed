package io.systole.console.access;

import com.google.common.collect.Maps;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Secret keys that identify users until the keys expire. If a user already has the most keys
 * allowed, a new key replaces the user's oldest key.
 */
final class ExpiringLoginKeys {

  private record Grant(User user, long begun, long used) {}

  private final Map<String, Grant> byHash = new LinkedHashMap<>();
  private final LongSupplier nanoClock;
  private final Duration idle;
  private final Duration longest;

  ExpiringLoginKeys(LongSupplier nanoClock, Duration idle, Duration longest) {
    this.nanoClock = nanoClock;
    this.idle = idle;
    this.longest = longest;
  }

  synchronized String add(User user) throws HttpRefusal {
    byHash.values().removeIf(this::hasExpired);
    List<String> own =
        List.copyOf(
            Maps.filterValues(byHash, grant -> grant.user().name().equals(user.name())).keySet());
    if (own.size() >= ConsoleLimits.MAX_PER_USER) {
      byHash.remove(own.getFirst());
    }
    if (byHash.size() >= ConsoleLimits.MAX_OF_ALL_USERS) {
      throw HttpRefusal.busy("too many users have logged in");
    }
    String key = RandomSecretKeys.random();
    long now = nanoClock.getAsLong();
    byHash.put(RandomSecretKeys.hash(key), new Grant(user, now, now));
    return key;
  }

  /** The user of a key. With {@code renew}, the key's idle time begins again. */
  synchronized Optional<User> find(String key, boolean renew) {
    String hash = RandomSecretKeys.hash(key);
    Grant grant = byHash.get(hash);
    if (grant == null || hasExpired(grant)) {
      return Optional.empty();
    }
    if (renew) {
      byHash.put(hash, new Grant(grant.user(), grant.begun(), nanoClock.getAsLong()));
    }
    return Optional.of(grant.user());
  }

  synchronized Optional<User> take(String key) {
    Optional<User> user = find(key, false);
    byHash.remove(RandomSecretKeys.hash(key));
    return user;
  }

  /** Removes the keys of matching users. The predicate may block, so it runs unlocked. */
  void removeIf(Predicate<User> ended) {
    for (User user : users()) {
      if (ended.test(user)) {
        remove(user);
      }
    }
  }

  private synchronized List<User> users() {
    return byHash.values().stream().map(Grant::user).distinct().toList();
  }

  private synchronized void remove(User user) {
    byHash.values().removeIf(grant -> grant.user().equals(user));
  }

  private boolean hasExpired(Grant grant) {
    long now = nanoClock.getAsLong();
    return now - grant.used() >= idle.toNanos() || now - grant.begun() >= longest.toNanos();
  }
}
