package io.systole.setup.takeover;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.admin.agents.AgentCatalog;
import io.systole.agents.AgentException;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRunner;
import io.systole.agents.AgentSettings;
import io.systole.agents.FenceAction;
import io.systole.agents.FenceAgents;
import io.systole.agents.FenceCall;
import io.systole.agents.FenceDevice;
import io.systole.kernel.AgentName;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tests before a takeover whether one node's agents work under Systole. Each agent is asked for its
 * metadata, and each fence device is monitored. Neither call changes anything.
 *
 * @param secrets the secret parameters, as the node's current cluster manager stores them
 */
record AgentPreflight(AgentSettings settings, Secrets secrets, ClusterState cluster) {

  private static final Duration MONITOR_TIMEOUT = Duration.ofSeconds(60);

  /** Returns a problem or a warning for each resource whose agent fails the test on this node. */
  ImmutableList<Element> run(Node node) {
    List<Resource> probed =
        cluster.resources().stream()
            .filter(resource -> resource.isPrimitive() && !resource.orphan())
            .filter(resource -> !resource.isConnection())
            .filter(resource -> resource.standard().matches("ocf|stonith"))
            .filter(resource -> resource.status().knownOn(node))
            .filter(resource -> !resource.status().lacksAgentOn(node))
            .toList();
    Map<AgentName, Optional<String>> troubles = new LinkedHashMap<>();
    Preferences preferences = Plan.of(cluster).preferences();
    ImmutableList.Builder<Element> found = ImmutableList.builder();
    for (Resource resource : probed) {
      Optional<String> trouble =
          troubles.computeIfAbsent(AgentCatalog.nameOf(resource.xml()), this::describe);
      boolean runs = resource.status().running().contains(node);
      if (trouble.isEmpty()
          && resource.isFenceDevice()
          && (runs || preferences.scores(resource).get(node.index()) >= 0)) {
        trouble = monitor(resource, node);
      }
      // If the resource does not run here, a warning is enough: Pacemaker might fail here too.
      PreflightFinding kind = runs ? PreflightFinding.PROBLEM : PreflightFinding.WARNING;
      trouble.ifPresent(why -> found.add(kind.saying(resource.configId() + ": " + why)));
    }
    return found.build();
  }

  private Optional<String> describe(AgentName agent) {
    try {
      var _ = new AgentRunner(settings).metadata(agent);
      return Optional.empty();
    } catch (AgentException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }

  private Optional<String> monitor(Resource resource, Node node) {
    try {
      var configured = ImmutableSortedMap.copyOf(Parameters.of(cluster, resource, node));
      var revealed = secrets.reveal(resource.configId(), configured);
      FenceDevice device = new FenceDevice(resource.configId(), resource.agent().type(), revealed);
      AgentResult result =
          new FenceAgents(settings)
              .run(new FenceCall(device, FenceAction.MONITOR, Optional.empty(), MONITOR_TIMEOUT));
      return result.isOk()
          ? Optional.empty()
          : Optional.of(AgentOutputRedactor.of(configured, revealed).hiddenIn(result).reason());
    } catch (Secrets.SecretException e) {
      return Optional.of(String.valueOf(e.getMessage()));
    }
  }
}
