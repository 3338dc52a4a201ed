package io.systole.admin.metrics;

import com.google.common.collect.Multimaps;
import io.systole.admin.AdminException;
import io.systole.admin.Caller;
import io.systole.admin.access.CibAccess;
import io.systole.admin.access.ClusterClient;
import io.systole.admin.access.Session;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.shell.NodeShell;
import io.systole.admin.store.StoreStatus;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.node.access.CertificateFile;
import io.systole.node.config.NodeConfiguration;
import io.systole.scheduler.simulate.Services;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Collects all metrics of a node. The success of each collector is a metric, too. */
public final class NodeMetrics implements AutoCloseable {
  private final Path file;
  private final NodeConfiguration node;
  private final ServiceAvailability availability = new ServiceAvailability();
  private final long begun = System.nanoTime();
  private final ClusterClient watcher;
  private volatile boolean watching;

  @FunctionalInterface
  private interface Collector {
    boolean collect(SampleCollector out) throws AdminException, CorosyncConf.MalformedException;
  }

  /** Takes the node's configuration from the session. Each scrape opens its own session. */
  public NodeMetrics(Session session) throws AdminException {
    this.file = session.configurationFile();
    this.node = session.configuration();
    this.watcher = new ClusterClient(node.run());
  }

  public synchronized Metrics scrape() {
    SampleCollector out = new SampleCollector();
    collect("pacemaker", this::ofCib, out);
    collect("systole", this::ofDaemons, out);
    if (node.engine().type() == NodeConfiguration.EngineType.COROSYNC) {
      collect("corosync", NodeMetrics::ofCorosync, out);
    }
    if (node.coordination().isPresent()) {
      collect("store", this::ofStore, out);
    }
    if (!CertificateFile.all(node).isEmpty()) {
      collect("certificates", this::ofCertificates, out);
    }
    availability.write(out, now());
    return out.metrics();
  }

  @Override
  public void close() {
    watcher.close();
  }

  private void collect(String name, Collector collector, SampleCollector out) {
    double begin = now();
    boolean success;
    try {
      success = collector.collect(out);
    } catch (AdminException | CorosyncConf.MalformedException e) {
      success = false;
    }
    out.flag("ha_cluster_scrape_success", success, "collector", name);
    out.add("ha_cluster_scrape_duration_seconds", now() - begin, "collector", name);
  }

  private boolean ofCib(SampleCollector out) throws AdminException {
    try (Session session = new Session(file, new Caller("metrics", _ -> "", false, _ -> {}))) {
      CibAccess access = session.cib();
      Element cib = access.query("");
      new CibMetrics(Services.present(cib), out).write();
      ProblemMetrics.write(StatusReport.of(session, access, cib), out);
    }
    if (!watching) {
      watcher.close();
      watcher.watchCib(
          cib -> {
            watching = true;
            availability.observe(Services.present(cib), now());
          },
          () -> {
            watching = false;
            availability.blind(now());
          });
    }
    return true;
  }

  private boolean ofDaemons(SampleCollector out) throws AdminException {
    try (ClusterClient client = new ClusterClient(node.run())) {
      for (Element role : client.supervisorState().children("role")) {
        String name = role.attribute("name", "");
        out.flag("systole_role_up", role.attribute("phase", "").equals("running"), "role", name);
        out.add(
            "systole_role_restarts_total",
            Values.integer(role.attribute("restarts"), 0),
            "role",
            name);
      }
      Multimaps.index(
              client.fenceHistory().children(),
              one -> List.of(one.attribute("target", ""), one.attribute("status", "")))
          .asMap()
          .forEach((key, all) ->
              out.add(
                  "systole_fencings",
                  all.size(),
                  "target",
                  key.getFirst(),
                  "result",
                  key.getLast()));
      return true;
    }
  }

  private boolean ofStore(SampleCollector out) throws AdminException {
    try (ClusterClient client = new ClusterClient(node.run())) {
      StoreMetrics.write(StoreStatus.of(client, node), out);
      return true;
    }
  }

  private boolean ofCertificates(SampleCollector out) {
    boolean allRead = true;
    for (CertificateFile one : CertificateFile.all(node)) {
      try {
        out.add(
            "systole_certificate_expiry_timestamp_seconds",
            (double) one.end().getEpochSecond(),
            "use",
            one.use(),
            "file",
            one.file().toString());
      } catch (IOException e) {
        allRead = false;
      }
    }
    return allRead;
  }

  private static boolean ofCorosync(SampleCollector out)
      throws AdminException, CorosyncConf.MalformedException {
    boolean answered =
        CorosyncMetrics.write(
            NodeShell.local(Duration.ofSeconds(5)).must(CorosyncMetrics.SCRIPT), out);
    CorosyncConf conf = CorosyncConf.read(CorosyncConf.DEFAULT);
    out.add(
        "systole_failover_seconds",
        (conf.tokenMillis() + conf.consensusMillis()) / 1e3,
        "phase",
        "noticed");
    return answered;
  }

  private double now() {
    return (System.nanoTime() - begun) / 1e9;
  }
}
