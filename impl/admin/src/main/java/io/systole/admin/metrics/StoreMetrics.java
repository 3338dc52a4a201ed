package io.systole.admin.metrics;

import io.systole.admin.store.StoreStatus;

/** The metrics of the store for applications. */
final class StoreMetrics {
  private StoreMetrics() {}

  static void write(StoreStatus status, SampleCollector out) {
    out.flag("systole_store_serving", status.waiting().isEmpty());
    status.waiting().ifPresent(why -> out.add("systole_store_waiting", 1, "reason", why.reason()));
    out.flag("systole_store_port_closed", status.closedPort().isPresent());
    out.add("systole_store_warnings", status.warnings().size());
    StoreStatus.Contents contents = status.contents();
    out.add("systole_store_keys", (double) contents.keys());
    out.add("systole_store_leases", (double) contents.leases());
    out.add("systole_store_limit_bytes", (double) contents.maxBytes());
    out.add("systole_store_history_bytes", (double) contents.historyBytes());
    for (StoreStatus.Replica one : status.replicas()) {
      String node = one.node();
      out.flag("systole_store_replica_in", one.standing() == StoreStatus.Standing.IN, "node", node);
      if (one.hasReported()) {
        out.add("systole_store_replica_lag_entries", (double) one.lag(), "node", node);
        out.add("systole_store_replica_bytes", (double) one.bytes(), "node", node);
        out.add("systole_store_replica_revision", (double) one.revision(), "node", node);
      }
    }
  }
}
