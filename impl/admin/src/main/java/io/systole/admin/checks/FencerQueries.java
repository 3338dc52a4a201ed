package io.systole.admin.checks;

import com.google.common.base.Splitter;
import io.systole.admin.AdminException;
import io.systole.admin.access.ClusterClient;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.xml.Element;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Asks the running fencers which nodes they can fence, and which they have fenced. To answer, a
 * fencer may run a fence agent's {@code list} action.
 */
public record FencerQueries(ClusterClient client, ClusterState cluster)
    implements FencingChecks.Fencer {
  @Override
  public boolean canFence(String target) throws AdminException {
    Set<String> devices = new HashSet<>();
    List<Node> others =
        cluster.nodes().stream()
            .filter(node -> node.isMember() && node.online() && !node.name().equals(target))
            .toList();
    for (Node node : others) {
      Element known =
          client.fencer(Element.of("fence-devices", "target", target, "node", node.name()));
      known.children("fence-device").forEach(device -> devices.add(device.id()));
      List<Element> levels = known.children("fence-level");
      if (!devices.isEmpty()
          && (levels.isEmpty()
              || levels.stream()
                  .anyMatch(level ->
                      devices.containsAll(
                          Splitter.on(',')
                              .omitEmptyStrings()
                              .splitToList(level.attribute("devices", "")))))) {
        return true;
      }
    }
    return others.isEmpty();
  }

  @Override
  public boolean hasFenced(String node) throws AdminException {
    return client.fenceHistory().children().stream()
        .anyMatch(one ->
            one.attribute("target", "").equals(node)
                && one.attribute("status", "").equals("ok")
                && !one.attribute("action", "").equals("on"));
  }
}
