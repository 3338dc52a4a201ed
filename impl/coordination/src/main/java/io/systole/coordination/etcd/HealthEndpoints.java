package io.systole.coordination.etcd;

import io.netty.handler.codec.http.QueryStringDecoder;
import io.systole.coordination.StoreHealth;
import io.systole.coordination.StoreServer;
import io.systole.coordination.store.Store;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The HTTP pages for health, version and metrics. They need no login, and show no keys. */
final class HealthEndpoints {
  private static final String PLAIN = "text/plain; charset=utf-8";

  private final StoreServer server;
  private final Executor loop;
  private final EtcdApi.Site site;
  private final WatchHub hub;

  /** The pending read of the store. Health checks share it, to keep the read queue short. */
  private CompletableFuture<Boolean> read = CompletableFuture.completedFuture(false);

  /** An HTTP answer. Its status is 200 if it is {@code good}, and otherwise 503. */
  record Page(boolean good, String type, String text) {}

  HealthEndpoints(StoreServer server, Executor loop, EtcdApi.Site site, WatchHub hub) {
    this.server = server;
    this.loop = loop;
    this.site = site;
    this.hub = hub;
  }

  /** The page for a URI, if there is one. Any thread may call this. */
  Optional<CompletableFuture<Page>> page(QueryStringDecoder uri, ConnectionLimiter.Usage usage) {
    return Optional.ofNullable(
        switch (uri.rawPath()) {
          case "/version" -> CompletableFuture.completedFuture(version());
          case "/health" ->
              (uri.rawQuery().contains("serializable=true") ? alive() : ready())
                  .thenApply(
                      good -> new Page(good, JsonResponses.TYPE, "{\"health\":\"" + good + "\"}"));
          case "/livez" -> alive().thenApply(good -> new Page(good, PLAIN, "ok\n"));
          case "/readyz" -> ready().thenApply(this::readiness);
          case "/metrics" -> CompletableFuture.supplyAsync(() -> metrics(usage), loop);
          default -> null;
        });
  }

  private static Page version() {
    return new Page(
        true,
        JsonResponses.TYPE,
        "{\"etcdserver\":\"" + EtcdApi.VERSION + "\",\"etcdcluster\":\"3.5.0\"}");
  }

  /** Completes when the server's thread has run a task, which shows that it is alive. */
  private CompletableFuture<Boolean> alive() {
    return CompletableFuture.supplyAsync(() -> true, loop);
  }

  /** Whether a linearizable read succeeds. */
  private CompletableFuture<Boolean> ready() {
    return CompletableFuture.completedFuture(true)
        .thenComposeAsync(
            _ -> {
              if (read.isDone()) {
                read = server.read(false).handle((_, failure) -> failure == null);
              }
              return read;
            },
            loop);
  }

  private Page readiness(boolean good) {
    return new Page(good, PLAIN, good ? "ok\n" : "[-]linearizable_read failed\n");
  }

  /** Metrics named {@code etcd_*} mean the same as in etcd, so that etcd's alert rules work. */
  private Page metrics(ConnectionLimiter.Usage usage) {
    StoreHealth condition = server.condition();
    Store store = server.committed();
    boolean leads = condition.leader().filter(server.self()::equals).isPresent();
    String text =
        gauge("etcd_server_has_leader", "Whether this replica serves.", condition.serving() ? 1 : 0)
            + gauge("etcd_server_is_leader", "Whether this replica leads.", leads ? 1 : 0)
            + gauge("etcd_server_quota_backend_bytes", "The limit of the store.", site.maxBytes())
            + gauge("etcd_mvcc_db_total_size_in_bytes", "The size of the store.", store.bytes())
            + gauge("etcd_mvcc_db_total_size_in_use_in_bytes", "The same size.", store.bytes())
            + gauge("etcd_debugging_mvcc_keys_total", "Keys.", store.keys().size())
            + gauge("etcd_debugging_mvcc_current_revision", "The revision.", store.revision())
            + gauge(
                "etcd_debugging_mvcc_compact_revision",
                "The oldest revision that can be read.",
                store.history().compacted())
            + gauge("etcd_debugging_mvcc_watcher_total", "Watches that are up to date.", hub.size())
            + gauge("systole_store_port_connections", "Open connections.", usage.connections())
            + gauge("systole_store_port_budget_used_bytes", "The used budget.", usage.bytes())
            + metric(
                "systole_store_port_dropped_connections_total",
                "counter",
                "Connections that were closed because of a limit.",
                usage.dropped());
    return new Page(true, "text/plain; version=0.0.4; charset=utf-8", text);
  }

  private static String gauge(String name, String help, long value) {
    return metric(name, "gauge", help, value);
  }

  private static String metric(String name, String type, String help, long value) {
    return String.join(
        "\n", "# HELP " + name + " " + help, "# TYPE " + name + " " + type, name + " " + value, "");
  }
}
