package io.systole.console.access;

import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.admin.AdminException;
import io.systole.console.http.Limits;
import io.systole.console.http.Refusal;
import io.systole.ipc.Access;
import io.systole.ipc.Credentials;
import io.systole.node.access.LoginRules;
import io.systole.node.access.RemoteAccounts;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The links and sessions of a console, and the ways to get one. */
public final class Logins {

  private static final Logger LOG = Logger.getLogger(Logins.class.getName());

  private final Access local;
  private final Optional<RemoteAccounts> accounts;
  private final Optional<Tokens> tokens;
  private final LoginRules rules;
  private final Grants links;
  private final Grants sessions;
  private final CountDownLatch first = new CountDownLatch(1);

  /** A hash takes a processor for some 100 ms. */
  private final Semaphore hashing = new Semaphore(1, true);

  /**
   * @param local the users of this machine who may use the daemons
   */
  public Logins(
      Access local,
      Optional<RemoteAccounts> accounts,
      Optional<Tokens> tokens,
      LongSupplier nanoClock) {
    this.local = local;
    this.accounts = accounts;
    this.tokens = tokens;
    rules = new LoginRules(nanoClock);
    links = new Grants(nanoClock, Limits.LINK, Limits.LINK);
    sessions = new Grants(nanoClock, Limits.IDLE_SESSION, Limits.LONGEST_SESSION);
  }

  public boolean hasAccounts() {
    return accounts.isPresent();
  }

  /** The key of a new link for a user of this machine. */
  public String link(String user) throws AdminException {
    return links.add(User.local(user));
  }

  /** Uses up a link, and returns the key of a new session. */
  public String byLink(String key, InetAddress from) throws AdminException {
    User user =
        links
            .take(key)
            .orElseThrow(() ->
                unknown(
                    "this link was used already, or has expired",
                    "Run 'systole console link' for a new one."));
    return begin(user, from);
  }

  /** Checks a password by the rules of remote access, and returns the key of a new session. */
  public String byPassword(String name, String password, InetAddress from) throws AdminException {
    try (LoginRules.Place place = rules.connected(from).orElseThrow(Logins::crowded)) {
      await(place.turn());
      try {
        if (place.delay().isPositive()) {
          throw Refusal.busy("the last password from this address was wrong");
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

  /** The user of a session. With {@code renew} its idle time begins again. */
  public Optional<User> ofSession(String key, boolean renew) {
    return sessions.find(key, renew).filter(this::isAdmitted);
  }

  public Optional<User> ofToken(String key) throws AdminException {
    return tokens.isEmpty() ? Optional.empty() : tokens.get().find(key).filter(this::isAdmitted);
  }

  /** Waits for the first login, at most for that time. */
  public boolean awaitFirst(Duration longest) {
    return Uninterruptibles.awaitUninterruptibly(first, longest);
  }

  public void end(String session) {
    sessions.take(session).ifPresent(user -> LOG.info(user + " has logged out"));
  }

  /** The value that the forms of a session carry. It does not reveal the session's key. */
  public static String csrf(String session) {
    return Keys.hash("csrf " + session);
  }

  public static Refusal unknown(String problem, String remedy) {
    return new Refusal(401, AdminException.Kind.NOT_ALLOWED, problem, remedy);
  }

  /** Whether the user is still in the group, or still has the account with the same password. */
  public boolean isAdmitted(User user) {
    if (user.account().isEmpty()) {
      return local.allows(new Credentials(user.name(), ""));
    }
    try {
      return accounts.orElseThrow().entry(user.name()).equals(user.account());
    } catch (IOException e) {
      LOG.log(Level.WARNING, "the accounts cannot be read", e);
      return false;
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
          ? Optional.of(new User(name, entry, false))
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

  private static void await(Semaphore turn) throws Refusal {
    if (!Uninterruptibles.tryAcquireUninterruptibly(turn, Limits.PATIENCE)) {
      throw crowded();
    }
  }

  private static Refusal crowded() {
    return Refusal.busy("too many logins are under way");
  }
}
