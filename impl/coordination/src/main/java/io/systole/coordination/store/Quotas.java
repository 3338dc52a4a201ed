package io.systole.coordination.store;

import com.google.protobuf.ByteString;
import io.systole.coordination.wire.EtcdWire.KeyValue;
import io.systole.coordination.wire.StoreWire.Application;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.pcollections.TreePMap;

/**
 * The space that each application uses, and the quota rules. An application is a key prefix.
 *
 * <p>The configuration can give an application a limit, which also reserves that much space. All
 * other applications share the remaining space.
 *
 * <p>When the shared space is full, applications that store little may still write. For that, the
 * store may exceed its limit by a quarter. Half of this extra space is for the applications listed
 * in the configuration. Clients of the local socket get 1 MiB more, so that they can take locks.
 *
 * @param used the bytes of keys, by application
 * @param leases the number of leases, by user
 * @param bytes the size of all keys and leases
 */
public record Quotas(
    ApplicationPrefixes applications,
    TreePMap<ByteString, Long> used,
    TreePMap<String, Long> leases,
    long bytes) {
  static final Quotas EMPTY =
      new Quotas(ApplicationPrefixes.NONE, TreePMap.empty(KeyRange.ORDER), TreePMap.empty(), 0);

  /** The bytes that each key and each lease adds to the used space, besides its content. */
  private static final int OVERHEAD = 128;

  /** The number of leases that each user can have even in a full store. */
  private static final int PROMISED_LEASES = 256;

  private static final long SOCKET_RESERVE_BYTES = 1 << 20;

  /** The configured size limit for keys and leases; 0 until a command has set it. */
  public long maxBytes() {
    return applications.limits().getMaxBytes();
  }

  /**
   * The bytes of memory that the history of changes may use. An empty store allows 150 % of {@code
   * maxBytes()}. The allowance shrinks as the store fills, but never falls below 25 %.
   */
  public long maxHistoryBytes() {
    return Math.max(maxBytes() / 4, maxBytes() + maxBytes() / 2 - bytes);
  }

  /** Whether a size limit is set and reached. Space reserved for an application counts as used. */
  public boolean isFull() {
    return applications.areConfigured() && excess() >= 0;
  }

  /**
   * The size in bytes that the store never exceeds. Above {@code maxBytes}, a reserve still admits
   * writes of local clients and of applications that have stored little.
   */
  public static long withReserves(long maxBytes) {
    return maxBytes + maxBytes / 4 + SOCKET_RESERVE_BYTES;
  }

  static long size(KeyValue pair) {
    return (long) OVERHEAD + pair.getKey().size() + pair.getValue().size();
  }

  /** Whether an application is within its quota, with its new write already counted. */
  boolean admits(ByteString application, boolean socket) {
    long size = usedBy(application);
    Optional<Application> configured = applications.named(application);
    if (configured.isEmpty()) {
      return admitsUnnamed(size, socket);
    }
    long own = configured.get().getMaxBytes();
    return own > 0 ? size <= own : size <= promise() || excess() <= 0;
  }

  /**
   * Whether a user may keep a lease that the caller has just added.
   *
   * @param socket whether the client uses the local socket, which has more generous limits
   */
  boolean admitsLeases(String user, boolean socket) {
    long count = leases.getOrDefault(user, 0L);
    // Ignore the user's lease count for a client of the local socket. Without user accounts, all
    // clients share one count, and clients of the etcd port could use it up.
    return count <= PROMISED_LEASES || admitsUnnamed(socket ? 0 : OVERHEAD * count, socket);
  }

  public long usedBy(ByteString application) {
    return used.getOrDefault(application, 0L);
  }

  Quotas plus(ByteString key, long more) {
    return more == 0
        ? this
        : new Quotas(applications, add(used, applications.of(key), more), leases, bytes + more);
  }

  Quotas plusLeases(String user, long more) {
    return new Quotas(applications, used, add(leases, user, more), bytes + more * OVERHEAD);
  }

  Quotas with(ApplicationPrefixes next) {
    return new Quotas(next, used, leases, bytes);
  }

  Quotas recounted(ApplicationPrefixes next, Iterable<KeyValue> keys) {
    Map<ByteString, Long> sums = new TreeMap<>(KeyRange.ORDER);
    keys.forEach(pair -> sums.merge(next.of(pair.getKey()), size(pair), Long::sum));
    return new Quotas(next, TreePMap.from(KeyRange.ORDER, sums), leases, bytes);
  }

  private boolean admitsUnnamed(long size, boolean socket) {
    long excess = excess();
    if (excess <= 0) {
      return true;
    }
    for (Application one : applications.limits().getApplicationsList()) {
      excess -= one.getMaxBytes() > 0 ? 0 : Math.min(promise(), usedBy(one.getPrefix()));
    }
    return size <= maxBytes() / 16
        && excess <= maxBytes() / 8 + (socket ? SOCKET_RESERVE_BYTES : 0);
  }

  /** The bytes guaranteed to each configured application that has no limit of its own. */
  private long promise() {
    return maxBytes() / 8 / Math.max(2, applications.limits().getApplicationsCount());
  }

  /** The bytes by which used and reserved space exceed the store's limit; negative if below. */
  private long excess() {
    long taken = bytes;
    for (Application one : applications.limits().getApplicationsList()) {
      taken += Math.max(0, one.getMaxBytes() - usedBy(one.getPrefix()));
    }
    return taken - maxBytes();
  }

  private static <K> TreePMap<K, Long> add(TreePMap<K, Long> sums, K key, long more) {
    long sum = sums.getOrDefault(key, 0L) + more;
    return sum == 0 ? sums.minus(key) : sums.plus(key, sum);
  }
}
