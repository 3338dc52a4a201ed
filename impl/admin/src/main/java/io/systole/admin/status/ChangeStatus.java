package io.systole.admin.status;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.NodeState;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Values;
import io.systole.kernel.PlainText;
import io.systole.scheduler.state.ClusterState;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Whether the cluster accepts configuration changes, and which changes are stuck or discarded.
 *
 * @param obstacle why the cluster accepts no changes
 * @param startsResources whether the cluster has quorum, or ignores the loss of quorum
 * @param waiting maps a node to its operations and commands whose changes are blocked
 * @param setAside maps a node to the files of its configurations that lost to another partition
 */
public record ChangeStatus(
    Optional<Obstacle> obstacle,
    boolean startsResources,
    ImmutableSortedMap<String, String> waiting,
    ImmutableSortedMap<String, String> setAside) {

  /** The DC's reason for refusing changes, and its advice. */
  public record Obstacle(String reason, String remedy) {}

  public static ChangeStatus of(ClusterState cluster) {
    boolean starts =
        Values.isTrue(cluster.cib().attribute("have-quorum", ""))
            || cluster.options().values().choice(ClusterOption.NO_QUORUM_POLICY).equals("ignore");
    return new ChangeStatus(
        obstacle(cluster.cib()),
        starts,
        byNode(cluster, NodeState.WAITING_CHANGES),
        byNode(cluster, NodeState.SET_ASIDE));
  }

  /** Why the cluster accepts no configuration changes, if the DC has recorded that in the CIB. */
  public static Optional<Obstacle> obstacle(Element cib) {
    return NodeState.all(cib).stream()
        .map(NodeState::element)
        .filter(state -> state.id().equals(cib.attribute("dc-uuid", "")))
        .map(dc ->
            new Obstacle(dc.attribute(NodeState.OBSTACLE, ""), dc.attribute(NodeState.REMEDY, "")))
        .filter(found -> !found.reason().isEmpty())
        .findFirst();
  }

  public ChangeStatus withoutWaiting() {
    return new ChangeStatus(obstacle, startsResources, ImmutableSortedMap.of(), setAside);
  }

  /** How an administrator can make the cluster accept changes again. */
  public Optional<String> advice() {
    return obstacle.map(known -> sentence(known.remedy())).filter(text -> !text.isEmpty());
  }

  /** This status as sentences for the user, one per line; none if there is no problem. */
  public List<String> sentences() {
    List<String> lines = new ArrayList<>();
    obstacle.ifPresent(known -> {
      if (!startsResources) {
        lines.add("No resource is started, because the running nodes have no quorum.");
      }
      lines.add(sentence(known.reason()));
      waiting.forEach((node, who) -> lines.add("Waiting for that on " + node + ": " + who + "."));
    });
    setAside.forEach((node, files) ->
        lines.add(
            "Two parts of the cluster have changed the configuration. The changes of "
                + node
                + " are set aside as "
                + files
                + ". Run there: systole cib aside"));
    return lines.stream().map(PlainText::line).toList();
  }

  private static ImmutableSortedMap<String, String> byNode(ClusterState cluster, String attribute) {
    TreeMap<String, String> values = new TreeMap<>();
    cluster
        .nodes()
        .forEach(
            node -> node.attribute(attribute).ifPresent(value -> values.put(node.name(), value)));
    return ImmutableSortedMap.copyOfSorted(values);
  }

  private static String sentence(String text) {
    return text.isEmpty() ? text : Ascii.toUpperCase(text.charAt(0)) + text.substring(1) + ".";
  }
}
