package io.systole.coordination.etcd;

import com.google.common.collect.ImmutableMap;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Accounts whose passwords are "secret of USER", and a clock that the test sets. */
final class TestAccounts implements Logins.Accounts {
  /** The check of this password waits for {@link #slow}. */
  static final String SLOW = "slow";

  final CompletableFuture<Boolean> slow = new CompletableFuture<>();
  String salt = "salt";
  Instant now = Instant.ofEpochSecond(1_000_000);

  Logins logins() {
    return new Logins(
        ImmutableMap.of(
            "root", new Logins.User("", false, false),
            "patroni", new Logins.User("/service/", false, false),
            "other", new Logins.User("/other/", false, true),
            "kube", new Logins.User("", true, false)),
        this,
        () -> now);
  }

  @Override
  public boolean admits(String user, String password) {
    return (!password.equals(SLOW) || slow.join()) && password.equals("secret of " + user);
  }

  @Override
  public Optional<String> secret(String user) {
    return Optional.of(user + salt);
  }
}
