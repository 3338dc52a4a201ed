package io.systole.node.access;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Limits login attempts. Each wrong password lengthens the delay before the next attempt from the
 * same address.
 *
 * <p>Clients fall into three classes: this machine, addresses that have logged in before, and all
 * others. Each class has its own connection limit. So attackers cannot take the connections that
 * real users need.
 */
public final class LoginThrottle {

  /** The most connections that may be logged in at once. */
  public static final int MAX_SESSIONS = 64;

  /** How many connections of the same {@code Origin} may wait to log in at once. */
  public static final int MAX_LOGINS = 16;

  /** The most addresses whose login state is remembered. */
  public static final int MAX_ADDRESSES = 10_000;

  public static final Duration FIRST_DELAY = Duration.ofMillis(250);

  /** The longest wait after wrong passwords. It must stay below the login timeout. */
  static final Duration LONGEST_DELAY = Duration.ofSeconds(4);

  /** After this time without a wrong password, the failures of an address are forgotten. */
  public static final Duration FORGOTTEN = Duration.ofMinutes(10);

  private static final int IPV6_NETWORK_BYTES = 8;

  private final LongSupplier nanoClock;
  private final Map<InetAddress, Address> addresses = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<Origin, Integer> logins = new LinkedHashMap<>();
  private int sessions;

  public enum Origin {
    /** A loopback address. */
    LOCAL,
    /** An address from which somebody has logged in. */
    KNOWN,
    OTHER
  }

  private static final class Address {
    final Semaphore turn = new Semaphore(1, true);
    int connections;
    int failures;
    long lastFailure;
    boolean known;
  }

  /**
   * @param nanoClock a monotonic clock in nanoseconds
   */
  public LoginThrottle(LongSupplier nanoClock) {
    this.nanoClock = nanoClock;
  }

  /**
   * Admits a connection, or returns empty if too many clients of the same kind wait to log in. The
   * kinds are loopback addresses, addresses that have logged in before, and all others.
   */
  public synchronized Optional<Place> connected(InetAddress from) {
    InetAddress network = network(from);
    Address address = addresses.getOrDefault(network, new Address());
    Origin origin =
        from.isLoopbackAddress() ? Origin.LOCAL : address.known ? Origin.KNOWN : Origin.OTHER;
    int others = logins.getOrDefault(origin, 0);
    if (others >= MAX_LOGINS) {
      return Optional.empty();
    }
    logins.put(origin, others + 1);
    address.connections++;
    addresses.put(network, address);
    forgetOldest();
    return Optional.of(new Place(address, origin));
  }

  private void forgetOldest() {
    Iterator<Address> eldest = addresses.values().iterator();
    while (addresses.size() > MAX_ADDRESSES && eldest.hasNext()) {
      if (eldest.next().connections == 0) {
        eldest.remove();
      }
    }
  }

  /**
   * Returns the address under which a client's attempts are counted. For IPv6, this is the /64
   * network, because one machine can use all addresses of such a network.
   */
  public static InetAddress network(InetAddress from) {
    if (!(from instanceof Inet6Address) || from.isLoopbackAddress()) {
      return from;
    }
    byte[] bytes = from.getAddress();
    Arrays.fill(bytes, IPV6_NETWORK_BYTES, bytes.length, (byte) 0);
    try {
      return InetAddress.getByAddress(bytes);
    } catch (UnknownHostException e) {
      throw new IllegalStateException("the length of an address did not change", e);
    }
  }

  /** An admitted connection. It counts against the limits until it is closed. */
  public final class Place implements AutoCloseable {

    private final Address address;
    private final Origin origin;
    private boolean loggedIn;
    private boolean closed;

    private Place(Address address, Origin origin) {
      this.address = address;
      this.origin = origin;
    }

    public Origin origin() {
      return origin;
    }

    /** A fair lock for this client address, so that its passwords are checked one at a time. */
    public Semaphore turn() {
      return address.turn;
    }

    /** How long to wait before checking the next password from this address. */
    public Duration delay() {
      synchronized (LoginThrottle.this) {
        long passed = nanoClock.getAsLong() - address.lastFailure;
        if (address.failures == 0 || passed >= FORGOTTEN.toNanos()) {
          address.failures = 0;
          return Duration.ZERO;
        }
        int doublings = Math.min(address.failures - 1, 10);
        long delay = Math.min(FIRST_DELAY.toNanos() << doublings, LONGEST_DELAY.toNanos());
        return Duration.ofNanos(Math.max(0, delay - passed));
      }
    }

    public void failed() {
      synchronized (LoginThrottle.this) {
        address.failures++;
        address.lastFailure = nanoClock.getAsLong();
      }
    }

    /** Records a correct password. Returns false if too many clients are already logged in. */
    public boolean succeeded() {
      synchronized (LoginThrottle.this) {
        address.failures = 0;
        address.known = true;
        if (closed || loggedIn || sessions >= MAX_SESSIONS) {
          return loggedIn;
        }
        loggedIn = true;
        sessions++;
        logins.merge(origin, -1, Integer::sum);
        return true;
      }
    }

    @Override
    public void close() {
      synchronized (LoginThrottle.this) {
        if (closed) {
          return;
        }
        closed = true;
        address.connections--;
        if (loggedIn) {
          sessions--;
        } else {
          logins.merge(origin, -1, Integer::sum);
        }
      }
    }
  }
}
