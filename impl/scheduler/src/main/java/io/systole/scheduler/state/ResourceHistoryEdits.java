package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import io.systole.cib.FailCountKey;
import io.systole.cib.NodeState;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.xpath.CibXPath;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The edits by which an administrator erases the history of a resource, or reports a failure. */
public final class ResourceHistoryEdits {

  /** The maximum XPaths per CIB change. All XPaths of a change share one evaluation budget. */
  private static final int PATHS_PER_CHANGE = 50;

  private static final String REPORTED = "asyncmon";

  /** The {@code <lrm_resource>} of one resource on one node. */
  public record History(Node node, Element xml) {

    public Element removal() {
      String path = "/lrm/lrm_resources/lrm_resource[@id=" + CibXPath.quoted(xml.id()) + "]";
      return Element.of("delete", "xpath", CibXPath.nodeState(node.name()) + path);
    }

    private boolean isCleanlyStopped() {
      List<HistoryEntry> entries = Lists.transform(xml.children("lrm_rsc_op"), HistoryEntry::of);
      return entries.stream()
              .noneMatch(one -> one.isLastFailure() || one.status() == OperationRecord.PENDING)
          && HistoryEntry.lastCall(entries)
              .filter(last ->
                  last.rc() == (last.task() == Task.STOP ? OcfResult.OK : OcfResult.NOT_RUNNING))
              .isPresent();
    }
  }

  private ResourceHistoryEdits() {}

  /** The {@code <lrm_resource>} elements of a node. */
  public static List<Element> histories(ClusterState cluster, Node node) {
    return cluster.cib().child("status").stream()
        .flatMap(status -> status.children(NodeState.TAG).stream())
        .filter(state -> state.id().equals(node.id()))
        .flatMap(state -> histories(state).stream())
        .toList();
  }

  public static List<Element> histories(Element state) {
    return state.at("lrm", "lrm_resources").map(Element::children).orElse(ImmutableList.of());
  }

  /** The id that identifies a primitive in histories and fail counts. */
  public static String id(Resource resource) {
    return resource.uniqueInstance() ? resource.id() : resource.configId();
  }

  /** Whether the resource is a running orphan. Its history must stay, or nothing stops it. */
  public static boolean mustStay(Resource resource) {
    return resource.orphan() && !resource.status().running().isEmpty();
  }

  /** Whether a node is lost. Its histories then stay, as the only record of what it may run. */
  public static boolean mustStay(Node node) {
    return !node.online() && node.unclean();
  }

  /**
   * Divides the deletions of histories into batches, each of which is one change of the CIB. Where
   * possible, one batch has all deletions for a resource, so that all nodes are probed together.
   * Otherwise the cluster could start the resource after the first probes, and miss a copy that
   * someone has started by hand on another node. If a resource needs several batches, the histories
   * that show it as cleanly stopped go first, because their probes cause no start.
   */
  public static ImmutableList<List<Element>> removals(List<History> histories) {
    Map<String, List<Element>> byResource = new TreeMap<>();
    histories.stream()
        .sorted(Comparator.comparing(history -> !history.isCleanlyStopped()))
        .forEach(history ->
            byResource
                .computeIfAbsent(history.xml().id(), _ -> new ArrayList<>())
                .add(history.removal()));
    int nodes = byResource.values().stream().mapToInt(List::size).max().orElse(1);
    int resourcesPerChange = Math.max(1, PATHS_PER_CHANGE / nodes);
    ImmutableList.Builder<List<Element>> changes = ImmutableList.builder();
    for (List<List<Element>> some : Iterables.partition(byResource.values(), resourcesPerChange)) {
      List<Element> paths = some.stream().flatMap(List::stream).toList();
      changes.addAll(Lists.partition(paths, PATHS_PER_CHANGE));
    }
    return changes.build();
  }

  /** The key of the fail count for failures reported with {@code crm_resource --fail}. */
  public static FailCountKey reportedFailures(String id) {
    return FailCountKey.of(id, REPORTED, 0);
  }

  /**
   * The edit that records a failure which another program has noticed.
   *
   * @return empty if the resource has no history on the node
   */
  public static Optional<Element> reportedFailure(ClusterState cluster, Node node, String id) {
    return histories(cluster, node).stream()
        .filter(history -> history.id().equals(id))
        .flatMap(history -> OperationRecord.in(history).stream())
        .max(Comparator.comparingInt(OperationRecord::callId))
        .map(last -> recorded(node, id, failure(cluster, node, id, last.callId() + 1)));
  }

  private static Element failure(ClusterState cluster, Node node, String id, int call) {
    String key = "0:0:0:00000000-0000-0000-0000-000000000000";
    return Element.builder("lrm_rsc_op")
        .attributes("id", id + "_last_failure_0", "operation_key", id + "_" + REPORTED + "_0")
        .attributes("operation", REPORTED, "interval", "0", "on_node", node.name())
        .attributes("transition-key", key, "transition-magic", "0:1;" + key)
        .attributes(OperationRecord.result(OcfResult.ERROR, OperationRecord.DONE))
        .attribute("last-rc-change", Long.toString(cluster.now()))
        .attribute("exit-reason", "reported by crm_resource --fail")
        .attribute("call-id", call)
        .build();
  }

  private static Element recorded(Node node, String id, Element operation) {
    Element histories =
        Element.of("lrm_resources").plus(Element.of("lrm_resource", "id", id).plus(operation));
    return Element.of("modify", "section", "status", "create", "true")
        .plus(
            Element.of(NodeState.TAG, "id", node.id())
                .plus(Element.of("lrm", "id", node.id()).plus(histories)));
  }
}
