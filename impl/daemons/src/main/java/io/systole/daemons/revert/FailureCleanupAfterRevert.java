package io.systole.daemons.revert;

import com.google.common.collect.ImmutableList;
import io.systole.cib.FailCountKey;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.values.Values;
import io.systole.cib.xpath.CibXPath;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Cleans up the resource failures that a reverted change may have caused, since such failures could
 * keep a service stopped.
 *
 * @param attributes sends a request to this node's attribute manager
 */
record FailureCleanupAfterRevert(RevertAttempt.Daemon cib, RevertAttempt.Daemon attributes) {

  /**
   * Clears the failures that are dated at or after the reverted change. For a service that was
   * down, clears all failures: a node with a slow clock may have dated them before the change.
   */
  void clear(Instant since, List<String> down) throws IOException {
    ClusterState cluster = Services.present(cib.ask(Element.of("query")));
    for (Node node :
        cluster.nodes().stream().filter(one -> one.online() && !one.unclean()).toList()) {
      Set<String> failed = new TreeSet<>();
      node.attributes()
          .forEach((name, time) ->
              FailCountKey.ofTime(name)
                  .map(FailCountKey::resource)
                  .filter(id ->
                      Values.strictNumber(time).orElse(0L) >= since.getEpochSecond()
                          || instances(cluster, id)
                              .anyMatch(one -> down.contains(one.outermost().id())))
                  .ifPresent(failed::add));
      for (String id : failed) {
        clear(cluster, node, id);
      }
    }
  }

  /**
   * Clears a resource's failures on a node. A running resource keeps its history, which records the
   * parameters in use. Without it, the cluster would not notice that the revert has changed them.
   */
  private void clear(ClusterState cluster, Node node, String id) throws IOException {
    if (instances(cluster, id).noneMatch(one -> one.status().running().contains(node))) {
      Element _ = cib.ask(CibEditCodec.write(CibChange.of(ImmutableList.of(erasure(node, id)))));
    }
    for (String name : node.attributes().keySet()) {
      if (FailCountKey.isAbout(name, id)) {
        Element _ = attributes.ask(Element.of("update", "node", node.name(), "name", name));
      }
    }
  }

  static CibEdit erasure(Node node, String id) {
    String path =
        "/cib/status/node_state[@id="
            + CibXPath.quoted(node.id())
            + "]/lrm/lrm_resources/lrm_resource[@id="
            + CibXPath.quoted(id)
            + "]";
    return new CibEdit.At(path, CibEdit.At.Way.DELETE, Optional.empty(), false);
  }

  private static Stream<Resource> instances(ClusterState cluster, String id) {
    return cluster.resources().stream()
        .filter(one -> one.id().equals(id) || one.configId().equals(id));
  }
}
