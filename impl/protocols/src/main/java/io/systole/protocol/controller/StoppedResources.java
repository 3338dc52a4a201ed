package io.systole.protocol.controller;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Sets;
import io.systole.cib.Cib;
import io.systole.cib.CibSection;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.resources.RemoteConnections;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Whether the CIB shows that nothing runs on a remote node. In doubt it does not. */
final class StoppedResources {
  private static final String DISCOVERY = "resource-discovery";

  private StoppedResources() {}

  /** Each resource was last seen stopped on the node, or is kept away from it without a probe. */
  static boolean areAllOn(Cib cib, NodeName node) {
    Map<String, Element> history = SeenResult.resources(cib.nodeState(node));
    return history.values().stream().allMatch(StoppedResources::isStopped)
        && probed(cib, node, location -> location.attribute("score", "").startsWith("-"))
            .allMatch(resource -> history.containsKey(resource.id()));
  }

  /**
   * The histories of the resources that are active on a node, and deleted or never probed there.
   */
  static List<Element> activeWithoutProbe(Cib cib, NodeName node) {
    List<Element> active =
        SeenResult.resources(cib.nodeState(node)).values().stream()
            .filter(history -> RemoteNodeWriter.last(history).isPresent() && !isStopped(history))
            .toList();
    if (active.isEmpty()) {
      return active;
    }
    Set<String> probed = probed(cib, node, _ -> true).map(Element::id).collect(toImmutableSet());
    return active.stream().filter(history -> !isAmong(history.id(), probed)).toList();
  }

  /** Unique instances and the containers of a bundle have ids that are made from another. */
  private static boolean isAmong(String history, Set<String> configured) {
    return configured.contains(history)
        || configured.contains(
            history.replaceFirst("(:\\d+|-(docker|podman|rkt)-\\d+|-ip-.*)$", ""));
  }

  /** A location with {@code resource-discovery=never} counts only if it is {@code trusted}. */
  private static Stream<Element> probed(Cib cib, NodeName node, Predicate<Element> trusted) {
    Set<String> unprobed = unprobed(cib, node, trusted);
    return cib.section(CibSection.RESOURCES).children().stream()
        .filter(resource -> !unprobed.contains(resource.id()))
        .flatMap(Element::descendants)
        .filter(StoppedResources::mayRunThere);
  }

  /** Only constraints count that name one resource and one node. */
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
      boolean here = location.attribute("node", "").equals(node.value());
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
}
