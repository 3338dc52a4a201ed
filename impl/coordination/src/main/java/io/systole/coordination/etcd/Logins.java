package io.systole.coordination.etcd;

import com.google.common.base.Splitter;
import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import com.google.common.collect.ImmutableMap;
import com.google.common.hash.HashCode;
import com.google.common.hash.HashFunction;
import com.google.common.hash.Hashing;
import com.google.common.io.BaseEncoding;
import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.wire.EtcdWire.LoginRequest;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Authenticates users by password, certificate or token. A token is signed with the secret of the
 * user's account, so it is valid on every node that has this account, until the password changes.
 * This class is thread-safe.
 */
public final class Logins {
  private static final Duration TOKEN_LIFE = Duration.ofMinutes(30);
  private static final Duration SECRET_LIFE = Duration.ofSeconds(5);
  private static final int MAX_WAITING = 32;
  private static final int MAX_WAITING_AGAIN = 1024;
  private static final BaseEncoding BASE64 = BaseEncoding.base64Url().omitPadding();

  private final ImmutableMap<String, User> users;
  private final Accounts accounts;
  private final InstantSource clock;
  private final LoadingCache<String, Optional<HashFunction>> signers;

  /** Each user's last correct password, hashed with a random key that is never stored. */
  private final Map<String, HashCode> accepted = new ConcurrentHashMap<>();

  private final HashFunction disguise =
      Hashing.hmacSha256(UUID.randomUUID().toString().getBytes(StandardCharsets.UTF_8));

  /** Checks passwords on one thread, because the check is slow by design. */
  private final BlockingTaskThread checker = new BlockingTaskThread("logins", MAX_WAITING);

  /** A second thread for logins with a known good password, so attackers cannot delay them. */
  private final BlockingTaskThread rechecker =
      new BlockingTaskThread("repeated-logins", MAX_WAITING_AGAIN);

  public interface Accounts {
    /** Whether {@code password} is the user's password. The call may block. */
    boolean admits(String user, String password);

    /** The secret that signs the user's tokens. Only nodes know it; a new password changes it. */
    Optional<String> secret(String user);
  }

  /**
   * The rights of a user.
   *
   * @param prefix the prefix of the keys that the user may use
   * @param byCertificate whether the user logs in by certificate, and not by password
   * @param timedLeases whether the user's leases end only by time, and not when their node is
   *     fenced
   */
  public record User(String prefix, boolean byCertificate, boolean timedLeases) {}

  public Logins(ImmutableMap<String, User> users, Accounts accounts, InstantSource clock) {
    this.users = users;
    this.accounts = accounts;
    this.clock = clock;
    this.signers =
        CacheBuilder.newBuilder()
            .expireAfterWrite(SECRET_LIFE)
            .build(
                CacheLoader.from(user ->
                    accounts
                        .secret(user)
                        .map(secret ->
                            Hashing.hmacSha256(secret.getBytes(StandardCharsets.UTF_8)))));
  }

  CompletableFuture<String> token(LoginRequest request) {
    HashCode password = disguise.hashUnencodedChars(request.getPassword());
    BlockingTaskThread worker =
        password.equals(accepted.get(request.getName())) ? rechecker : checker;
    return worker.run(() -> admit(request, password));
  }

  /** The user of a call. A token takes precedence over the certificate. */
  String user(Caller caller) throws StoreException {
    return caller.token().isEmpty()
        ? byCertificate(caller).orElseThrow(() -> new StoreException(StoreError.NO_USER))
        : byToken(caller.token()).orElseThrow(() -> new StoreException(StoreError.BAD_TOKEN));
  }

  Optional<String> byCertificate(Caller caller) {
    return caller.certifiedName().filter(name -> logsIn(name, true));
  }

  /** Limits {@code calls} to the user's keys and leases. An empty key prefix allows all. */
  StoreApiForClient restrict(StoreApiForClient calls, String name) {
    User user = Objects.requireNonNull(users.get(name));
    return new StoreApiForClient(
        calls.server(),
        calls.cluster(),
        user.prefix().isEmpty() ? "" : name,
        ByteString.copyFromUtf8(user.prefix()),
        calls.local() && !user.timedLeases());
  }

  private String admit(LoginRequest request, HashCode password) throws StoreException {
    String user = request.getName();
    if (!accounts.admits(user, request.getPassword()) || !hasPassword(user)) {
      accepted.remove(user, password);
      throw new StoreException(StoreError.WRONG_PASSWORD);
    }
    accepted.put(user, password);
    signers.invalidate(user);
    return signed(user, clock.instant().getEpochSecond())
        .orElseThrow(() -> new StoreException(StoreError.WRONG_PASSWORD));
  }

  /**
   * The user of a valid token. An issue time in the near future is accepted, because the clock of
   * the issuing node may be ahead.
   */
  private Optional<String> byToken(String token) {
    List<String> parts = Splitter.on('.').splitToList(token);
    Long issued = parts.size() == 3 ? Longs.tryParse(parts.get(1)) : null;
    long now = clock.instant().getEpochSecond();
    long life = TOKEN_LIFE.toSeconds();
    if (issued == null
        || issued <= now - life
        || issued >= now + life
        || !BASE64.canDecode(parts.getFirst())) {
      return Optional.empty();
    }
    String user = new String(BASE64.decode(parts.getFirst()), StandardCharsets.UTF_8);
    return Optional.of(user)
        .filter(this::hasPassword)
        .flatMap(_ -> signed(user, issued))
        .filter(right ->
            MessageDigest.isEqual(
                right.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8)))
        .map(_ -> user);
  }

  private Optional<String> signed(String user, long issued) {
    String claim = BASE64.encode(user.getBytes(StandardCharsets.UTF_8)) + "." + issued;
    return signers
        .getUnchecked(user)
        .map(signer -> claim + "." + BASE64.encode(signer.hashUnencodedChars(claim).asBytes()));
  }

  private boolean logsIn(String name, boolean byCertificate) {
    User user = users.get(name);
    return user != null && user.byCertificate() == byCertificate;
  }

  private boolean hasPassword(String user) {
    return logsIn(user, false);
  }
}
