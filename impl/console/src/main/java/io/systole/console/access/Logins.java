package io.systole.console.access;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.console.http.ConsoleLimits;
import io.systole.console.http.HttpRefusal;
import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.logging.Logger;

/** Logs users in by link, password or token, and keeps their sessions. */
public final class Logins {

  private static final Logger LOG = Logger.getLogger(Logins.class.getName());

  private final LocalUsers local;
  private final Optional<RemoteAccounts> accounts;
  private final Optional<Tokens> tokens;
  private final LoginThrottle rules;
  private final ExpiringLoginKeys links;
  private final ExpiringLoginKeys sessions;
  private final CountDownLatch first = new CountDownLatch(1);

  /** Allows one password check at a time: hashing a password takes about 100 ms of CPU. */
  private final Semaphore hashing = new Semaphore(1, true);

  public Logins(
      LocalUsers local,
      Optional<RemoteAccounts> accounts,
      Optional<Tokens> tokens,
      LongSupplier nanoClock) {
    this.local = local;
    this.accounts = accounts;
    this.tokens = tokens;
    rules = new LoginThrottle(nanoClock);
    links = new ExpiringLoginKeys(nanoClock, ConsoleLimits.LINK, ConsoleLimits.LINK);
    sessions =
        new ExpiringLoginKeys(nanoClock, ConsoleLimits.IDLE_SESSION, ConsoleLimits.LONGEST_SESSION);
  }

  /** Returns the secret key of a new single-use URL that logs in a user of this machine. */
  public String link(String user) throws AdminException {
    return links.add(admitted(user));
  }

  /** Uses up a link, and returns the key of a new session. */
  public String byLink(String key, InetAddress from) throws AdminException {
    User user =
        links
            .take(key)
            .filter(this::isAdmitted)
            .orElseThrow(() ->
                unknown(
                    "this link was used already, or has expired",
                    "Run 'systole console link' for a new one."));
    return begin(user, from);
  }

  /** Checks a password, with a throttle against guessing, and returns a new session's key. */
  public String byPassword(String name, String password, InetAddress from) throws AdminException {
    try (LoginThrottle.Place place = rules.connected(from).orElseThrow(Logins::crowded)) {
      await(place.turn());
      try {
        if (place.delay().isPositive()) {
          throw HttpRefusal.busy("the last password from this address was wrong");
        }
        Optional<User> user = account(name, password);
        if (user.isEmpty()) {
          place.failed();
          LOG.warning("a login from " + from.getHostAddress() + " has failed");
          throw unknown("the user or the password is wrong", "");
        }
        if (!place.succeeded()) {
          throw crowded();
        }
        return begin(user.get(), from);
      } finally {
        place.turn().release();
      }
    }
  }

  /** The user of a session. With {@code renew}, the session's idle time begins again. */
  public Optional<User> ofSession(String key, boolean renew) {
    return sessions.find(key, renew).filter(this::isAdmitted);
  }

  /** Whether a session is still open. The user's account is not checked. */
  public boolean hasSession(String key) {
    return sessions.find(key, false).isPresent();
  }

  public Optional<User> ofToken(String key) throws AdminException {
    Optional<User> user = tokens.isEmpty() ? Optional.empty() : tokens.get().find(key);
    return user.filter(this::isAdmitted);
  }

  /** Waits until any user has logged in. Returns false on a timeout. */
  public boolean awaitFirst(Duration longest) {
    return Uninterruptibles.awaitUninterruptibly(first, longest);
  }

  public void end(String session) {
    sessions.take(session).ifPresent(user -> LOG.info(user + " has logged out"));
  }

  /** The CSRF token for the forms of a session. It does not reveal the session's key. */
  public static String csrf(String session) {
    return RandomSecretKeys.hash("csrf " + session);
  }

  public static HttpRefusal unknown(String problem, String remedy) {
    return new HttpRefusal(401, AdminException.Kind.NOT_ALLOWED, problem, remedy);
  }

  /** Deletes the links, sessions and tokens of removed accounts, even the unused ones. */
  public void sweep() {
    links.removeIf(this::hasEnded);
    sessions.removeIf(this::hasEnded);
    try {
      if (tokens.isPresent()) {
        tokens.get().follow(local);
      }
    } catch (AdminException | IOException e) {
      LOG.warning("the accounts of the tokens cannot be checked: " + e.getMessage());
    }
  }

  User admitted(String name) throws AdminException {
    try {
      return User.local(
          name,
          local
              .uid(name)
              .orElseThrow(() ->
                  new AdminException(
                      AdminException.Kind.NOT_ALLOWED,
                      "the user '" + name + "' may not administer this node",
                      "Add the user to the group that systole.xml names.")));
    } catch (IOException e) {
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE,
          "the user '" + name + "' cannot be looked up: " + e.getMessage(),
          "");
    }
  }

  private boolean isAdmitted(User user) {
    boolean admitted = hasAccount(user).orElse(false);
    if (!admitted) {
      sweep();
    }
    return admitted;
  }

  private boolean hasEnded(User user) {
    return !hasAccount(user).orElse(true);
  }

  /**
   * Whether the user's account still exists. Empty if the look-up fails: the user is then refused,
   * but keeps all sessions and tokens.
   */
  private Optional<Boolean> hasAccount(User user) {
    try {
      Optional<String> present =
          user.remote() ? accounts.orElseThrow().entry(user.name()) : local.uid(user.name());
      return Optional.of(present.equals(Optional.of(user.account())));
    } catch (NoSuchFileException e) {
      return Optional.of(false);
    } catch (IOException e) {
      LOG.warning("the account of " + user + " cannot be checked: " + e.getMessage());
      return Optional.empty();
    }
  }

  private String begin(User user, InetAddress from) throws AdminException {
    String session = sessions.add(user);
    LOG.info(user + " has logged in from " + from.getHostAddress());
    first.countDown();
    return session;
  }

  private Optional<User> account(String name, String password) throws AdminException {
    if (accounts.isEmpty() || name.contains(":")) {
      return Optional.empty();
    }
    await(hashing);
    try {
      Optional<String> entry = accounts.get().entry(name);
      return accounts.get().admits(name, password) && entry.isPresent()
          ? Optional.of(new User(name, true, entry.get(), false))
          : Optional.empty();
    } catch (IOException e) {
      LOG.warning("the accounts cannot be used: " + e.getMessage());
      throw new AdminException(
          AdminException.Kind.UNAVAILABLE,
          "the accounts cannot be used",
          "See the log of the console.");
    } finally {
      hashing.release();
    }
  }

  private static void await(Semaphore turn) throws HttpRefusal {
    if (!Uninterruptibles.tryAcquireUninterruptibly(turn, ConsoleLimits.PATIENCE)) {
      throw crowded();
    }
  }

  private static HttpRefusal crowded() {
    return HttpRefusal.busy("too many logins are under way");
  }
}
