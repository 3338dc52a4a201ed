package io.systole.admin.checks;

import com.google.common.collect.Multimaps;
import io.systole.admin.AdminException;
import io.systole.admin.agents.AgentCatalog;
import io.systole.agents.AgentMetadata;
import io.systole.cib.values.Values;
import io.systole.kernel.AgentName;
import io.systole.kernel.Task;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.Resource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Checks that a node has the agents it may need, and that timeouts follow the agents' advice. */
record AgentChecks(AgentChecks.Catalog agents, ClusterState cluster, Findings out) {
  @FunctionalInterface
  interface Catalog {
    AgentMetadata describe(AgentName agent) throws AdminException;
  }

  void check(String self) {
    Node node = cluster.node(self);
    Preferences preferences = Plan.of(cluster).preferences();
    // A node in standby may run any resource later, so check all agents on such a node.
    List<Resource> allowed =
        Findings.primitives(cluster).stream()
            .filter(resource ->
                node == null
                    || node.standby()
                    || (preferences.scores(resource).has(node.index())
                        && preferences.scores(resource).get(node.index()) >= 0)
                    || resource.status().lacksAgentOn(node))
            .toList();
    Multimaps.index(allowed, resource -> AgentCatalog.nameOf(resource.xml()))
        .asMap()
        .forEach((agent, users) -> {
          try {
            AgentMetadata metadata = agents.describe(agent);
            users.stream()
                .filter(user -> user.standard().equals("ocf"))
                .forEach(user -> timeouts(user, metadata));
          } catch (AdminException e) {
            out.add(
                Check.AGENT_MISSING,
                agent + " cannot be used: " + e.getMessage(),
                "installed",
                "install it, or: systole resource ban "
                    + users.iterator().next().top().id()
                    + " "
                    + self);
          }
        });
    allowed.stream()
        .filter(resource -> node != null && resource.status().lacksAgentOn(node))
        .forEach(resource ->
            out.add(
                Check.AGENT_MISSING,
                "the probe of " + resource.configId() + " has missed a program",
                "installed",
                "install the program that systole status names, then: systole resource cleanup "
                    + resource.configId()));
  }

  /**
   * Compares a resource's timeouts with those in its agent's metadata. If the metadata lists a task
   * twice, the first entry counts. Later entries may describe slower, more thorough monitors.
   */
  private void timeouts(Resource resource, AgentMetadata metadata) {
    Set<String> seen = new HashSet<>();
    for (AgentMetadata.Action action : metadata.actions()) {
      String task = action.name();
      long advised = Values.millis(action.timeout()).orElse(0);
      if (advised == 0 || !seen.add(task)) {
        continue;
      }
      Map<Long, String> operations = new TreeMap<>();
      if (Task.of(task) == Task.START || Task.of(task) == Task.STOP) {
        operations.put(0L, task);
      }
      resource.operations().stream()
          .filter(op -> op.name().equals(task))
          .forEach(op -> operations.put(op.intervalMillis(), words(op)));
      operations.forEach((interval, words) -> {
        long given = SystemdConflictChecks.timeoutMillis(cluster, resource, task, interval);
        if (given < advised) {
          out.add(
              Check.SHORT_TIMEOUT,
              "the " + task + " of " + resource.configId() + " has " + given / 1000 + " s",
              advised / 1000 + " s, as its agent advises",
              SystemdConflictChecks.raise(resource, words, advised));
        }
      });
    }
  }

  private static String words(Operation operation) {
    return operation.name()
        + (operation.intervalMillis() == 0
            ? ""
            : " interval=" + operation.xml().attribute("interval", ""))
        + operation.xml().attribute("role").map(role -> " role=" + role).orElse("");
  }
}
