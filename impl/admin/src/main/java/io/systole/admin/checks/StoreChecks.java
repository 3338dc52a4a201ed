package io.systole.admin.checks;

import com.google.common.primitives.Longs;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.status.FenceHistory;
import io.systole.admin.store.StoreStatus;
import io.systole.admin.store.StoreUsage;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import io.systole.scheduler.state.ClusterState;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks that the store is healthy, and that its leases are long enough to survive a failover. */
record StoreChecks(StoreFailoverTime pause, Findings out) {
  /** The keys that Patroni leases. The key {@code config} beside them has Patroni's settings. */
  private static final Pattern PATRONI = Pattern.compile("(.*/)(leader|members/[^/]+)");

  /** The default value of Patroni's settings {@code retry_timeout} and {@code loop_wait}. */
  private static final long PATRONI_SECONDS = 10;

  /** Keys with this path may expire in a failover, because Kubernetes simply recreates them. */
  private static final String HARMLESS = "/masterleases/";

  interface Keys {
    Optional<String> value(String key) throws AdminException;
  }

  static void run(Session session, ClusterState cluster, CorosyncConf conf, Findings out)
      throws CorosyncConf.MalformedException {
    try {
      if (session.redirection().isPresent() || session.configuration().coordination().isEmpty()) {
        return;
      }
      ClusterClient client = session.cluster();
      Duration fencing =
          conf.nodes().size() == 2
              ? StoreFailoverTime.fencing(cluster, FenceHistory.of(client))
              : Duration.ZERO;
      StoreChecks checks =
          new StoreChecks(new StoreFailoverTime(StoreFailoverTime.detection(conf), fencing), out);
      checks.condition(StoreStatus.of(client, session.configuration()));
      if (conf.nodes().size() > 1) {
        checks.leases(StoreUsage.of(client).leases(), key -> StoreUsage.value(client, key));
      }
    } catch (AdminException e) {
      out.add(Check.NOT_CHECKED, "the store is not looked at: " + e.getMessage(), "", "");
    }
  }

  void condition(StoreStatus status) {
    String remedy = "systole store status";
    status
        .waiting()
        .ifPresent(why ->
            out.add(Check.STORE_CONDITION, "the store waits: " + why.text(), "it serves", remedy));
    status.warnings().forEach(text -> out.add(Check.STORE_CONDITION, text, "", remedy));
    for (StoreStatus.Replica one : status.replicas()) {
      if (status.waiting().isEmpty() && one.standing() != StoreStatus.Standing.IN) {
        out.add(
            Check.STORE_CONDITION,
            "the replica of " + one.node() + " is out",
            "all are in",
            remedy);
      }
    }
  }

  void leases(List<StoreUsage.Held> leases, Keys keys) throws AdminException {
    out.add(
        Check.STORE_PAUSE,
        String.format(
            Locale.ROOT,
            "the store pauses up to %d s when a node is lost (%.1f s to notice it, %d s to fence"
                + " it), so leases need %d s",
            pause.seconds(),
            (double) pause.detection().toMillis() / 1000,
            pause.fencing().toSeconds(),
            pause.leastLeaseSeconds()),
        "",
        "");
    for (StoreUsage.Held lease : leases) {
      if (lease.seconds() < pause.leastLeaseSeconds() && !lease.key().contains(HARMLESS)) {
        out.add(
            Check.LEASE_TIME,
            "the lease of "
                + lease.key()
                + " lasts "
                + lease.seconds()
                + " s, so its holder"
                + " may stop when another node is lost",
            "at least " + pause.leastLeaseSeconds() + " s",
            "lengthen the lease, or shorten the token or the delays of the fence devices");
      }
      Matcher patroni = PATRONI.matcher(lease.key());
      if (patroni.matches()) {
        String folder = patroni.group(1);
        keys.value(folder + "config").ifPresent(settings -> patroni(folder, settings));
      }
    }
  }

  /**
   * Patroni, a PostgreSQL manager, demotes its primary if the store is unreachable for longer than
   * Patroni's setting {@code retry_timeout}. Warns if a failover of the store takes that long.
   */
  private void patroni(String folder, String text) {
    Json.Members settings;
    try {
      if (!(Json.parse(text) instanceof Json.Members members)) {
        return;
      }
      settings = members;
    } catch (JsonException anotherApplication) {
      return;
    }
    long retry = seconds(settings.get("retry_timeout")).orElse(PATRONI_SECONDS);
    long needed = pause.seconds() + 1;
    if (retry < needed) {
      long ttl = seconds(settings.get("loop_wait")).orElse(PATRONI_SECONDS) + 2 * needed;
      out.add(
          Check.LEASE_TIME,
          "Patroni at "
              + folder
              + " has retry_timeout "
              + retry
              + ", so its primary may demote"
              + " itself when another node is lost",
          "at least " + needed,
          "patronictl edit-config -s retry_timeout="
              + needed
              + " -s ttl="
              + Math.max(ttl, seconds(settings.get("ttl")).orElse(0L)));
    }
  }

  private static Optional<Long> seconds(Json value) {
    return switch (value) {
      case Json.Decimal(String text) -> Optional.ofNullable(Longs.tryParse(text));
      case Json.Text(String text) -> Optional.ofNullable(Longs.tryParse(text));
      default -> Optional.empty();
    };
  }
}
