package io.systole.admin.checks;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Parameters;
import io.systole.scheduler.state.Resource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks that the configuration can fence each node in time. */
record FencingChecks(ClusterState cluster, Findings out) {
  /** Maps a cloud's fence agent to the timeout in seconds that the provider recommends. */
  private static final ImmutableMap<String, Integer> CLOUDS =
      ImmutableMap.of("fence_azure_arm", 900, "fence_aws", 600, "fence_gce", 300);

  interface Fencer {
    boolean canFence(String node) throws AdminException;

    boolean hasFenced(String node) throws AdminException;
  }

  void check(int nodes) {
    if (!cluster.options().fencing()) {
      option(
          Check.FENCING_OFF,
          "fencing is off: a node that hangs keeps its resources, and they may" + " run twice",
          ClusterOption.FENCING_ENABLED,
          "true");
    } else if (!cluster.hasFenceDevice()) {
      out.add(
          Check.NODE_WITHOUT_DEVICE,
          "there is no fence device: after a node is lost nothing is recovered",
          "a device for each node",
          "systole resource create NAME stonith:AGENT");
    }
    if (cluster.options().values().choice(ClusterOption.NO_QUORUM_POLICY).equals("ignore")) {
      option(
          nodes > 2 ? Check.QUORUM_IGNORED : Check.VAIN_OPTION,
          "no-quorum-policy=ignore lets each part of a parted cluster run all",
          ClusterOption.NO_QUORUM_POLICY,
          "stop");
    }
    delays(nodes);
    devices().forEach(this::device);
  }

  void ask(Fencer fencer) throws AdminException {
    for (Node node : cluster.nodes()) {
      if (!node.isMember() || devices().isEmpty() || cluster.nodes().size() < 2) {
        continue;
      }
      if (!fencer.canFence(node.name())) {
        out.add(
            Check.NODE_WITHOUT_DEVICE,
            "no device or topology level can fence " + node.name(),
            "a device that lists it",
            "systole fence-test " + node.name());
      } else if (!fencer.hasFenced(node.name())) {
        out.add(
            Check.FENCING_UNTESTED,
            "the history has no fencing of " + node.name(),
            "one that succeeded",
            "in a maintenance window: systole fence " + node.name());
      }
    }
  }

  private void delays(int nodes) {
    long priority = cluster.options().millis(ClusterOption.PRIORITY_FENCING_DELAY);
    long longest =
        devices().stream()
            .mapToLong(device ->
                longestMillis(Parameters.of(cluster, device, null), "pcmk_delay_.*|delay"))
            .max()
            .orElse(0);
    if (nodes == 2 && !devices().isEmpty() && priority == 0 && longest == 0) {
      out.add(
          Check.FENCE_RACE,
          "when two nodes lose sight of each other both fence at once, and both" + " may go down",
          "pcmk_delay_base, pcmk_delay_max or priority-fencing-delay",
          Findings.set(devices().getFirst(), "", "pcmk_delay_max", "10s"));
    }
    if (priority > 0
        && cluster.resources().stream().allMatch(resource -> resource.priority() == 0)) {
      out.add(
          Check.PRIORITY_DELAY,
          "priority-fencing-delay is set, but no resource has a priority",
          "a priority above 0",
          "systole options set priority=1 --resource-defaults");
    } else if (priority > 0 && priority < 2 * longest) {
      option(
          Check.PRIORITY_DELAY,
          "priority-fencing-delay is " + priority + " ms, less than twice the delay of a device",
          ClusterOption.PRIORITY_FENCING_DELAY,
          2 * longest + "ms");
    }
  }

  /** The longest duration in the matching parameters. "node1:5s;node2:10s" counts as 10 s. */
  static long longestMillis(Map<String, String> parameters, String names) {
    return Maps.filterKeys(parameters, name -> name.matches(names)).values().stream()
        .flatMap(value -> Splitter.onPattern("[; ]").splitToStream(value))
        .mapToLong(delay -> Values.millis(delay.replaceFirst(".*:", "")).orElse(0))
        .max()
        .orElse(0);
  }

  private void device(Resource device) {
    String type = device.xml().attribute("type", "");
    Map<String, String> parameters = Parameters.of(cluster, device, null);
    long own =
        Stream.of("power_timeout", "login_timeout", "power_wait")
            .mapToLong(name -> Values.integer(parameters.getOrDefault(name, "0"), 0))
            .sum();
    long needed = Math.max(own, CLOUDS.getOrDefault(type, 0));
    long given =
        Values.millis(
                Optional.ofNullable(parameters.get("pcmk_reboot_timeout")),
                cluster.options().millis(ClusterOption.FENCING_TIMEOUT))
            / 1000;
    if (given < needed) {
      out.add(
          Check.FENCING_TIMEOUT,
          device.id() + " has " + given + " s to fence",
          needed + " s",
          Findings.set(device, "", "pcmk_reboot_timeout", needed + "s"));
    }
    if (CLOUDS.containsKey(type) && !cluster.options().is(ClusterOption.CONCURRENT_FENCING)) {
      option(
          Check.SERIAL_FENCING,
          type + " is slow, and fences one node at a time",
          ClusterOption.CONCURRENT_FENCING,
          "true");
    }
    cluster.nodes().stream()
        .filter(node -> cluster.failCounts().remembered(device, node) > 0)
        .forEach(node ->
            out.add(
                Check.FENCING_UNTESTED,
                device.id() + " has failed on " + node.name(),
                "no failure",
                "systole fence-test --all"));
  }

  private List<Resource> devices() {
    return Findings.primitives(cluster).stream().filter(Resource::isFenceDevice).toList();
  }

  private void option(Check check, String found, ClusterOption option, String value) {
    out.add(check, found, option.word() + "=" + value, Findings.set(cluster, option, value));
  }
}
