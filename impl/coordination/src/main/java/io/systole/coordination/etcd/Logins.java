package io.systole.coordination.etcd;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableMap;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;

/** Users and their tokens. A token counts on this node alone. Safe for any thread. */
public final class Logins {
  private static final Duration TOKEN_LIFE = Duration.ofMinutes(30);
  private static final int MAX_TOKENS = 10_000;
  private static final int MAX_WAITING = 32;

  private final ImmutableMap<String, String> prefixes;
  private final BiPredicate<String, String> passwords;
  private final Cache<String, String> users =
      CacheBuilder.newBuilder().expireAfterWrite(TOKEN_LIFE).maximumSize(MAX_TOKENS).build();

  /** One thread, since a password is slow to check by design. */
  private final Executor checker =
      new ThreadPoolExecutor(
          0,
          1,
          1,
          TimeUnit.MINUTES,
          new LinkedBlockingQueue<>(MAX_WAITING),
          Thread.ofPlatform().daemon().name("logins").factory());

  /**
   * Admits the users that have a prefix.
   *
   * @param passwords whether a user has a password; it may block
   */
  public Logins(ImmutableMap<String, String> prefixes, BiPredicate<String, String> passwords) {
    this.prefixes = prefixes;
    this.passwords = passwords;
  }

  CompletableFuture<String> token(LoginRequest request) {
    try {
      return CompletableFuture.supplyAsync(() -> admit(request), checker);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(new StoreException(StoreError.BUSY));
    }
  }

  /** The calls with the rights of who has the token. */
  StoreCalls restrict(StoreCalls calls, String token) throws StoreException {
    StoreError.NO_USER.when(token.isEmpty());
    String user = users.getIfPresent(token);
    if (user == null) {
      throw new StoreException(StoreError.BAD_TOKEN);
    }
    String prefix = Objects.requireNonNull(prefixes.get(user));
    return prefix.isEmpty()
        ? calls
        : new StoreCalls(
            calls.server(), calls.cluster(), user, ByteString.copyFromUtf8(prefix), calls.local());
  }

  private String admit(LoginRequest request) {
    if (!passwords.test(request.getName(), request.getPassword())
        || !prefixes.containsKey(request.getName())) {
      throw new CompletionException(new StoreException(StoreError.WRONG_PASSWORD));
    }
    String token = UUID.randomUUID().toString();
    users.put(token, request.getName());
    return token;
  }
}
