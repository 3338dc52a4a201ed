package io.systole.tools.status;

import com.google.common.collect.ImmutableList;
import io.systole.admin.progress.RunningOperation;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ClusterStatus.Condition;
import io.systole.admin.status.ClusterStatus.Node;
import io.systole.admin.status.ClusterStatus.Resource;
import io.systole.admin.status.ClusterStatus.Role;
import io.systole.admin.status.DaemonStatus.AlertResult;
import io.systole.admin.status.FenceDeviceTest;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;

/** Formats the cluster's status as XML, with Pacemaker's names where they exist. */
public final class SummaryXml {

  private SummaryXml() {}

  /** Builds the XML of the status, and adds the last result of each of this node's alerts. */
  public static Element of(ClusterStatus status, ImmutableList<AlertResult> alerts) {
    Element result = of(status);
    return alerts.isEmpty()
        ? result
        : result
            .withoutChildren(child -> child.is("status"))
            .plus(
                Element.of("alerts").withChildren(alerts.stream().map(SummaryXml::alert).toList()))
            .plus(result.child("status").orElseThrow());
  }

  public static Element of(ClusterStatus status) {
    return Element.builder("systole-result")
        .attribute("api-version", "1.0")
        .attribute("request", "status")
        .child(summary(status))
        .child(
            Element.of("nodes")
                .withChildren(
                    status.nodes().values().stream().map(node -> node(node, status)).toList()))
        .child(
            Element.of("resources")
                .withChildren(status.resources().stream().map(SummaryXml::resource).toList()))
        .child(failures(status))
        .child(deviceTests(status))
        .child(Element.of("status", "code", "0", "message", "OK"))
        .build();
  }

  private static Element alert(AlertResult result) {
    return Element.builder("alert")
        .attributes("id", result.alert(), "recipient", result.recipient(), "kind", result.kind())
        .attribute("finished", result.finished().getEpochSecond())
        .attribute("status", result.status())
        .attribute("reason", result.reason())
        .build();
  }

  private static Element summary(ClusterStatus status) {
    Element.Builder dc =
        Element.builder("current_dc").attribute("present", "" + status.dc().isPresent());
    dc.attribute("name", status.dc()).attribute("with_quorum", "" + status.quorate());
    return Element.of("summary")
        .plus(dc.build())
        .plus(Element.of("nodes_configured", "number", "" + status.nodes().size()))
        .plus(
            Element.of(
                "configuration",
                "version",
                status.version(),
                "maintenance_mode",
                "" + status.maintenanceMode()));
  }

  private static Element node(Node node, ClusterStatus status) {
    Element element = condition(node, status).toBuilder().attribute("fault", node.fault()).build();
    return node.heldBack()
        .map(times -> element.toBuilder().attribute("fencings", times).build())
        .orElse(element);
  }

  private static Element condition(Node node, ClusterStatus status) {
    return Element.of(
        "node",
        "name",
        node.name(),
        "id",
        node.id(),
        "online",
        "" + node.online(),
        "standby",
        "" + (node.condition() == Condition.STANDBY),
        "maintenance",
        "" + (node.condition() == Condition.MAINTENANCE),
        "pending",
        "" + (node.condition() == Condition.PENDING),
        "unclean",
        "" + (node.condition() == Condition.UNCLEAN),
        "is_dc",
        "" + status.dc().filter(node.name()::equals).isPresent());
  }

  private static Element resource(Resource resource) {
    if (!resource.kind().equals("primitive")) {
      return Element.of(resource.kind(), "id", resource.id())
          .withChildren(resource.children().stream().map(SummaryXml::resource).toList());
    }
    Element.Builder builder =
        Element.builder("resource")
            .attribute("id", resource.id())
            .attribute("resource_agent", resource.agent())
            .attribute("role", role(resource))
            .attribute("target_role", resource.wanted())
            .attribute("active", "" + !resource.active().isEmpty())
            .attribute("failed", "" + resource.active().containsValue(Role.FAILED))
            .attribute("nodes_running_on", resource.active().size());
    for (Map.Entry<String, Role> place : resource.active().entrySet()) {
      builder.child(Element.of("node", "name", place.getKey(), "role", place.getValue().word()));
    }
    for (RunningOperation one : resource.underWay()) {
      builder.child(
          Element.builder("operation")
              .attributes("name", one.operation(), "node", one.node())
              .attribute("elapsed_seconds", one.elapsedSeconds())
              .attribute("timeout_ms", one.timeoutMillis())
              .build());
    }
    return builder.build();
  }

  private static String role(Resource resource) {
    return resource.active().values().stream()
        .findFirst()
        .map(Role::word)
        .or(() -> resource.uncleanOn().isEmpty() ? Optional.empty() : Optional.of("Unknown"))
        .or(() -> resource.states().values().stream().findFirst())
        .orElse(resource.stateHidden() ? "Unknown" : "Stopped");
  }

  private static Element failures(ClusterStatus status) {
    return Element.of("failures")
        .withChildren(
            status.failures().stream()
                .map(failure ->
                    Element.of(
                        "failure",
                        "op_key",
                        failure.resource(),
                        "operation",
                        failure.operation(),
                        "node",
                        failure.node(),
                        "exitcode",
                        "" + failure.returnCode(),
                        "exitstatus",
                        failure.result(),
                        "exitreason",
                        failure.reason()))
                .toList());
  }

  private static Element deviceTests(ClusterStatus status) {
    Element.Builder devices = Element.builder("fence_devices");
    for (FenceDeviceTest test : status.deviceTests()) {
      Element.Builder device = Element.builder("fence_device").attribute("id", test.device());
      test.success()
          .ifPresent(when ->
              device.attribute("answered", when.seconds()).attribute("answered_to", when.node()));
      test.failure()
          .ifPresent(when ->
              device.attribute("failed", when.seconds()).attribute("failed_to", when.node()));
      devices.child(device.build());
    }
    return devices.build();
  }
}
