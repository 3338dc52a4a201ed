package io.systole.admin.metrics;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.admin.status.ToleratedFailureMatcher;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.ToleratedFailures;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.scheduler.display.StatusXml;
import io.systole.scheduler.health.ClusterHealth;
import io.systole.scheduler.health.HealthState;
import io.systole.scheduler.health.InstanceHealth;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.Optional;

/** The metrics from the CIB, with the names of {@code ha_cluster_exporter}. */
record CibMetrics(ClusterState cluster, SampleCollector out) {
  private static final String PREFIX = "ha_cluster_pacemaker_";
  private static final ImmutableList<String> OF_NODES =
      ImmutableList.of(
          "online",
          "standby",
          "standby_onfail",
          "maintenance",
          "pending",
          "unclean",
          "shutdown",
          "expected_up",
          "is_dc");
  private static final ImmutableList<String> OF_RESOURCES =
      ImmutableList.of("active", "orphaned", "blocked", "failed", "failure_ignored");
  private static final DateTimeFormatter WRITTEN =
      DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US)
          .withZone(ZoneId.systemDefault());

  void write() {
    Element status = new StatusXml(cluster).write("status", ImmutableSet.of());
    status.child("nodes").ifPresent(nodes -> nodes.children().forEach(this::node));
    status.child("resources").ifPresent(resources -> resources(resources, "", ""));
    new ClusterHealth(cluster).primitives().forEach(this::health);
    cluster.nodes().forEach(this::attributes);
    cluster.resources().forEach(this::failures);
    ToleratedFailureMatcher.of(cluster).forEach(one -> hiccup(one.hiccup()));
    CibFragments.locations(cluster.cib()).forEach(this::location);
    out.flag(PREFIX + "stonith_enabled", cluster.options().fencing());
    out.flag(
        PREFIX + "maintenance_mode_enabled", cluster.options().is(ClusterOption.MAINTENANCE_MODE));
    out.flag("ha_cluster_corosync_quorate", cluster.quorate());
    out.add("systole_cib_changes_total", Values.integer(cluster.cib().attribute("epoch"), 0));
    Element recorded = cluster.cib().child("status").orElse(Element.of("status"));
    out.add("systole_ledger_refusals_total", (double) ClaimSection.refusals(recorded));
    out.add("systole_ledger_refused_orders", ClaimSection.refused(recorded).size());
    lastChange()
        .ifPresent(time -> out.add(PREFIX + "config_last_change", (double) time.getEpochSecond()));
    for (FenceDeviceTest test : ClusterStatus.of(cluster.cib()).deviceTests()) {
      test.success()
          .ifPresent(when ->
              out.add(
                  "systole_fencing_device_last_success_seconds",
                  (double) when.seconds(),
                  "device",
                  test.device()));
    }
  }

  private Optional<Instant> lastChange() {
    try {
      return cluster
          .cib()
          .attribute("cib-last-written")
          .map(text -> WRITTEN.parse(text, Instant::from));
    } catch (DateTimeParseException e) {
      // cib-last-written is free text, so it need not be a date.
      return Optional.empty();
    }
  }

  private void health(InstanceHealth one) {
    String[] labels = {"resource", one.resource(), "service", one.service()};
    out.add("systole_instances_wanted", one.wanted(), labels);
    out.add("systole_instances_working", one.working(), labels);
    out.add("systole_instances_promoted_wanted", one.wantedPromoted(), labels);
    out.add("systole_instances_promoted", one.promoted(), labels);
    out.flag("systole_instances_too_many", one.state() == HealthState.TOO_MANY, labels);
  }

  private void node(Element node) {
    for (String status : OF_NODES) {
      out.flag(
          PREFIX + "nodes",
          Values.isTrue(node.attribute(status, "")),
          "node",
          node.attribute("name", ""),
          "type",
          node.attribute("type", ""),
          "status",
          status.replace("is_", ""));
    }
  }

  private void hiccup(ToleratedFailures hiccup) {
    String[] labels = {
      "resource", hiccup.resource(),
      "node", hiccup.node(),
      "operation", hiccup.operation(),
      "interval", Long.toString(hiccup.intervalMillis())
    };
    hiccup
        .failures()
        .ifPresent(
            all -> out.add("systole_tolerated_failures_total", (double) all.total(), labels));
  }

  private void attributes(Node node) {
    node.attributes()
        .forEach((name, value) -> {
          if (!name.matches("(#|fail-count-|last-failure-).*") && !SecretNames.isSecret(name)) {
            out.add(
                PREFIX + "node_attributes",
                1,
                "node",
                node.name(),
                "name",
                name,
                "value",
                SecretRedaction.STANDARD.text(value));
          }
        });
  }

  private void resources(Element parent, String group, String clone) {
    for (Element child : parent.children()) {
      if (child.is("resource")) {
        resource(child, group, clone);
      } else {
        resources(
            child, child.is("group") ? child.id() : group, child.is("clone") ? child.id() : clone);
      }
    }
  }

  private void resource(Element resource, String group, String clone) {
    for (String status : OF_RESOURCES) {
      out.flag(
          PREFIX + "resources",
          Values.isTrue(resource.attribute(status, "")),
          "node",
          resource.child("node").flatMap(node -> node.attribute("name")).orElse(""),
          "resource",
          resource.id(),
          "role",
          Ascii.toLowerCase(resource.attribute("role", "")),
          "managed",
          resource.attribute("managed", ""),
          "status",
          status,
          "agent",
          resource.attribute("resource_agent", ""),
          "group",
          group,
          "clone",
          clone);
    }
  }

  private void failures(Resource resource) {
    for (Node node : cluster.nodes()) {
      if (!resource.status().knownOn(node) && !resource.status().histories().containsKey(node)) {
        continue;
      }
      String[] labels = {
        "node",
        node.name(),
        "resource",
        resource.uniqueInstance() ? resource.id() : resource.configId()
      };
      out.add(
          PREFIX + "fail_count", score(cluster.failCounts().remembered(resource, node)), labels);
      out.add(PREFIX + "migration_threshold", resource.migrationThreshold(), labels);
    }
  }

  private void location(Element location) {
    out.add(
        PREFIX + "location_constraints",
        score(Score.parse(location.attribute("score", "0"), 0)),
        "constraint",
        location.id(),
        "node",
        location.attribute("node", ""),
        "resource",
        location.attribute("rsc", ""),
        "role",
        Ascii.toLowerCase(location.attribute("role", "")));
  }

  private static double score(int score) {
    return Math.abs(score) >= Score.INFINITY ? score * Double.POSITIVE_INFINITY : score;
  }
}
