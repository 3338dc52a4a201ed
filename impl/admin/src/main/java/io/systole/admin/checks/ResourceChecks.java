package io.systole.admin.checks;

import io.systole.admin.cib.CibFragments;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.cluster.corosync.CorosyncConf;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The checks of the nodes, resources and constraints in the CIB. */
record ResourceChecks(ClusterState cluster, Findings out) {
  void check(List<CorosyncConf.Node> nodes) {
    Set<String> ofCorosync =
        nodes.stream()
            .map(node -> node.name().orElse("") + "=" + node.id())
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> ofCib =
        cluster.nodes().stream()
            .filter(Node::isMember)
            .map(node -> node.name() + "=" + node.id())
            .collect(Collectors.toCollection(TreeSet::new));
    if (!ofCib.equals(ofCorosync)) {
      out.add(
          Check.NODES_DIFFER,
          "the CIB has the nodes " + ofCib,
          "those of corosync.conf, " + ofCorosync,
          "start a missing node; for another: systole node remove NAME");
    }
    CibFragments.locations(cluster.cib()).forEach(this::location);
    for (Resource resource : Findings.primitives(cluster)) {
      monitors(resource);
      failures(resource);
    }
    maintenance();
    new TimeoutChecks(cluster).check(out);
    for (ClusterOption option : ClusterOption.values()) {
      if (!option.facts().obeyed() && cluster.options().values().written(option).isPresent()) {
        out.add(
            Check.VAIN_OPTION,
            option.word() + " is set and has no effect",
            "not set",
            "systole options unset " + option.word());
      }
    }
  }

  private void location(Element location) {
    String id = location.attribute("rsc", "");
    Resource resource = cluster.resource(id);
    if (location.id().startsWith("cli-")) {
      out.add(
          Check.LEFTOVER_CONSTRAINT,
          location.id() + " is left from a move or ban",
          "no such constraint",
          "systole resource clear " + id);
    } else if (resource != null
        && !resource.isClone()
        && !resource.isFenceDevice()
        && resource.stickiness() == 0
        && Score.parse(location.attribute("score", "0"), 0) > 0) {
      out.add(
          Check.FAILBACK,
          id + " has no stickiness, so it moves back when its node returns",
          "more than the score of " + location.id(),
          Findings.set(resource, "meta", "resource-stickiness", "INFINITY"));
    }
  }

  private void monitors(Resource resource) {
    List<Operation> monitors =
        resource.operations().stream()
            .filter(
                op -> Task.of(op.name()) == Task.MONITOR && op.enabled() && op.intervalMillis() > 0)
            .toList();
    long intervals = monitors.stream().map(Operation::intervalMillis).distinct().count();
    boolean roles = resource.top().promotable();
    boolean promoted =
        monitors.stream()
            .anyMatch(op ->
                op.xml().attribute("role").flatMap(Role::parse).equals(Optional.of(Role.PROMOTED)));
    if (intervals == 0 || (roles && (intervals < 2 || !promoted))) {
      String id = resource.configId();
      out.add(
          Check.MONITOR,
          id + " has " + monitors.size() + " monitors with " + intervals + " intervals",
          roles ? "one per role, with different intervals" : "a monitor",
          "systole resource update "
              + id
              + " --op 'monitor interval="
              + (roles && !promoted ? "29s role=Promoted'" : "31s'"));
    }
  }

  private void failures(Resource resource) {
    String id = resource.configId();
    int threshold = resource.migrationThreshold();
    if (threshold == 1 && resource.failureTimeoutSeconds() == 0) {
      out.add(
          Check.PERMANENT_BAN,
          "one failure bans " + id + " from its node for ever",
          "a failure-timeout",
          Findings.set(resource, "meta", "failure-timeout", "1h"));
    }
    cluster.nodes().stream()
        .filter(
            node -> threshold > 0 && cluster.failCounts().effective(resource, node) >= threshold)
        .forEach(node ->
            out.add(
                Check.PERMANENT_BAN,
                "failures ban " + id + " from " + node.name(),
                "fewer than " + threshold,
                "systole resource cleanup " + id));
  }

  private void maintenance() {
    if (cluster.options().is(ClusterOption.MAINTENANCE_MODE)) {
      unmanaged("the cluster", Findings.set(cluster, ClusterOption.MAINTENANCE_MODE, "false"));
      return;
    }
    cluster.nodes().stream()
        .filter(Node::maintenance)
        .forEach(node -> unmanaged(node.name(), "systole node ready " + node.name()));
    for (Resource resource : Findings.primitives(cluster)) {
      if (resource.meta("maintenance").filter(Values::isTrue).isPresent()) {
        unmanaged(resource.configId(), Findings.set(resource, "meta", "maintenance", "false"));
      } else if (resource.meta("is-managed").filter(Values::isFalse).isPresent()) {
        unmanaged(resource.configId(), Findings.set(resource, "meta", "is-managed", "true"));
      }
    }
  }

  private void unmanaged(String what, String remedy) {
    out.add(
        Check.FORGOTTEN_MAINTENANCE,
        what + " is not managed, so nothing is recovered",
        "managed",
        remedy);
  }
}
