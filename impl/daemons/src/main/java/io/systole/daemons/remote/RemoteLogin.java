package io.systole.daemons.remote;

import io.systole.node.access.LoginThrottle;
import io.systole.node.access.RemoteAccounts;
import io.systole.posix.Threads;
import io.systole.remote.PacemakerFrames;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;

/**
 * Authenticates users by their passwords. A check takes a processor for much of a second, so checks
 * run on a few separate threads, and never on the threads that serve the node.
 */
final class RemoteLogin {

  /** The time limit of a login, counted from the connect. It includes TLS and all delays. */
  static final Duration LIMIT = Duration.ofSeconds(10);

  /** The size limits of a login message, so that an unknown peer cannot send much data. */
  private static final XmlLimits MESSAGE = new XmlLimits(4 << 10, 2, 16, 16);

  private static final int MAX_CHECKS = 2;
  private static final int MAX_USER = 256;
  private static final long LOG_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final RemoteAccounts accounts;
  private final LoginThrottle rules;
  private final Duration limit;
  private final Logger log;
  private final ScheduledExecutorService checks;
  private long lastFull = System.nanoTime() - LOG_INTERVAL_NANOS;

  RemoteLogin(RemoteAccounts accounts, LoginThrottle rules, Duration limit, Logger log) {
    this.accounts = accounts;
    this.rules = rules;
    this.limit = limit;
    this.log = log;
    // The queue needs no size limit. LoginThrottle caps the number of concurrent logins, and each
    // login has only one password check in the queue.
    this.checks = Threads.timers("remote-password", MAX_CHECKS);
  }

  /** Reserves a login slot for a new connection; empty if all slots are taken. */
  Optional<LoginThrottle.Place> place(InetAddress from) {
    Optional<LoginThrottle.Place> place = rules.connected(from);
    if (place.isEmpty()) {
      full(from + " is not served: " + LoginThrottle.MAX_LOGINS + " others are just logging in");
    }
    return place;
  }

  /**
   * Reads the login of a new connection, and returns the user; empty if the login fails. A refused
   * connection is closed without a reply, as in Pacemaker.
   */
  Optional<String> user(Socket socket, LoginThrottle.Place place)
      throws IOException, InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    CountDownLatch ended = new CountDownLatch(1);
    Thread.ofVirtual().name("remote-login-limit").start(() -> closeUnless(ended, socket));
    try {
      InputStream in = socket.getInputStream();
      Optional<Element> said = PacemakerFrames.read(in, MESSAGE);
      if (said.isEmpty() || !said.get().attribute("op", "").equals("authenticate")) {
        return Optional.empty();
      }
      String user = said.get().attribute("user", "");
      if (!isRight(user, said.get().attribute("password", ""), place, end)) {
        log.log(
            Level.WARNING,
            "{0} may not log in as ''{1}'': there is no such account, or the password is wrong",
            new Object[] {
              socket.getRemoteSocketAddress(), user.substring(0, Math.min(MAX_USER, user.length()))
            });
        return Optional.empty();
      }
      if (!place.succeeded()) {
        full(LoginThrottle.MAX_SESSIONS + " remote connections are open, the most");
        return Optional.empty();
      }
      return Optional.of(user);
    } finally {
      ended.countDown();
    }
  }

  void close() {
    checks.shutdownNow();
  }

  /** Closes the socket if the login takes too long. A read timeout would restart at each byte. */
  private void closeUnless(CountDownLatch ended, Socket socket) {
    try {
      if (ended.await(limit.toNanos(), TimeUnit.NANOSECONDS)) {
        return;
      }
      log.log(
          Level.INFO,
          "{0} did not log in within {1} s and is closed",
          new Object[] {socket.getRemoteSocketAddress(), limit.toSeconds()});
      socket.close();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      log.log(Level.FINE, "a connection was not closed in order", e);
    }
  }

  private boolean isRight(String user, String password, LoginThrottle.Place place, long end)
      throws IOException, InterruptedException {
    if (!place.turn().tryAcquire(end - System.nanoTime(), TimeUnit.NANOSECONDS)) {
      return false;
    }
    try {
      Duration delay = place.delay();
      if (delay.toNanos() >= end - System.nanoTime()) {
        return false;
      }
      boolean right = checked(user, password, delay, end);
      if (!right) {
        place.failed();
      }
      return right;
    } finally {
      place.turn().release();
    }
  }

  private boolean checked(String user, String password, Duration delay, long end)
      throws IOException, InterruptedException {
    Future<Boolean> check =
        checks.schedule(
            () -> accounts.admits(user, password), delay.toNanos(), TimeUnit.NANOSECONDS);
    try {
      return check.get(end - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      check.cancel(false);
      return false;
    } catch (ExecutionException e) {
      throw new IOException("the password can't be checked: " + e.getCause(), e);
    }
  }

  /** Logs that a limit is reached, but rarely, so that repeated connections cannot fill the log. */
  private synchronized void full(String what) {
    long now = System.nanoTime();
    if (now - lastFull >= LOG_INTERVAL_NANOS) {
      lastFull = now;
      log.warning(what);
    }
  }
}
