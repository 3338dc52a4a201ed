package io.systole.protocol.status;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides whether a history proves that nothing runs on a node. In doubt, the answer is no. */
final class StoppedResourcesCheck {
  private static final String DISCOVERY = "resource-discovery";

  /**
   * The OCF exit codes of a probe that count as "stopped". Besides "not running" (7), these are
   * "invalid parameter" (2) and "not installed" (5): the resource can't run on that node.
   */
  private static final ImmutableSet<String> NOTHING_FOUND = ImmutableSet.of("2", "5", "7");

  private StoppedResourcesCheck() {}

  /**
   * Whether all resources are known to be stopped on a remote node. A resource that was not probed
   * there yet might be running. Resources that are banned there and never probed are ignored.
   */
  static boolean areAllOn(Cib cib, NodeName node) {
    Map<String, Element> history = ResultInCib.resources(cib.nodeState(node));
    return history.values().stream().allMatch(StoppedResourcesCheck::isStopped)
        && probed(cib, node, location -> location.attribute("score", "").startsWith("-"))
            .allMatch(resource -> history.containsKey(resource.id()));
  }

  /** The histories of resources that still run but won't be probed, such as orphans. */
  static List<Element> activeWithoutProbe(Cib cib, NodeName node) {
    List<Element> active =
        ResultInCib.resources(cib.nodeState(node)).values().stream()
            .filter(history -> RemoteNodeWriter.last(history).isPresent() && !isStopped(history))
            .toList();
    if (active.isEmpty()) {
      return active;
    }
    Set<String> probed = probed(cib, node, _ -> true).map(Element::id).collect(toImmutableSet());
    return active.stream().filter(history -> !isAmong(history.id(), probed)).toList();
  }

  /** Whether a resource id is in the set, ignoring a suffix such as {@code :0}. */
  private static boolean isAmong(String history, Set<String> configured) {
    return configured.contains(history)
        || configured.contains(
            history.replaceFirst("(:\\d+|-(docker|podman|rkt)-\\d+|-ip-.*)$", ""));
  }

  /**
   * The resources that are probed on a node.
   *
   * @param trusted selects the constraints whose {@code resource-discovery=never} is respected
   */
  private static Stream<Element> probed(Cib cib, NodeName node, Predicate<Element> trusted) {
    Set<String> unprobed = unprobed(cib, node, trusted);
    return cib.section(CibSection.RESOURCES).children().stream()
        .filter(resource -> !unprobed.contains(resource.id()))
        .flatMap(Element::descendants)
        .filter(StoppedResourcesCheck::mayRunThere);
  }

  /**
   * The resources that {@code resource-discovery} keeps from being probed on a node. Considers only
   * location constraints that name one resource and one node.
   */
  private static Set<String> unprobed(Cib cib, NodeName node, Predicate<Element> trusted) {
    Set<String> resources = new TreeSet<>();
    cib.section(CibSection.RESOURCES).children().stream()
        .filter(resource -> !resource.is("template"))
        .forEach(resource -> resources.add(resource.id()));
    List<Element> locations = cib.section(CibSection.CONSTRAINTS).children("rsc_location");
    Set<String> never = new TreeSet<>();
    Set<String> onlyHere = new TreeSet<>();
    Set<String> onlyElsewhere = new TreeSet<>();
    boolean allAreRead = true;
    for (Element location : locations) {
      String resource = location.attribute("rsc", "");
      boolean plain = resources.contains(resource) && location.has("node") && !location.has("role");
      boolean here = NodeName.same(location.attribute("node", ""), node.value());
      if (location.attribute(DISCOVERY, "").equals("exclusive")) {
        allAreRead &= plain;
        (here ? onlyHere : onlyElsewhere).add(resource);
      } else if (location.attribute(DISCOVERY, "").equals("never")
          && plain
          && here
          && trusted.test(location)) {
        never.add(resource);
      }
    }
    return Sets.difference(allAreRead ? Sets.union(never, onlyElsewhere) : never, onlyHere);
  }

  private static boolean isStopped(Element resource) {
    return RemoteNodeWriter.last(resource)
        .filter(entry -> new OperationRecord(entry).isDone())
        .map(entry -> entry.attribute("operation", "") + "=" + entry.attribute("rc-code", ""))
        .filter(result -> result.equals("stop=0") || result.equals("monitor=7"))
        .isPresent();
  }

  private static boolean mayRunThere(Element resource) {
    return resource.is("bundle")
        || (resource.is("primitive")
            && !resource.attribute("class", "").equals("stonith")
            && !RemoteConnections.isConnection(resource));
  }

  /**
   * Whether an executor's history has a resource that may be active. A resource is inactive only if
   * its last operation is a successful stop, or a probe that found nothing. Fence devices are
   * ignored, because starting one leaves nothing running on the node.
   */
  static boolean anyMayBeActive(Element history) {
    return history.children("lrm_resource").stream()
        .filter(resource -> !resource.attribute("class", "").equals("stonith"))
        .flatMap(resource ->
            resource.children("lrm_rsc_op").stream()
                .filter(entry ->
                    entry.id().equals(resource.id() + "_last_0")
                        || isChanging(new OperationRecord(entry))))
        .anyMatch(entry -> !showsStopped(entry));
  }

  private static boolean showsStopped(Element entry) {
    String result = entry.attribute("rc-code", "");
    Task task = new OperationRecord(entry).task();
    return task == Task.STOP
        ? result.equals("0")
        : task == Task.MONITOR && NOTHING_FOUND.contains(result);
  }

  private static boolean isChanging(OperationRecord entry) {
    return entry.isPending() && entry.intervalMillis() == 0;
  }
}
