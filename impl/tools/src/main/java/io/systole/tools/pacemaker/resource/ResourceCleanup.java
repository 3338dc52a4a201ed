package io.systole.tools.pacemaker.resource;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.MultimapBuilder;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibFragments;
import io.systole.cib.FailCountKey;
import io.systole.cib.values.Score;
import io.systole.cib.xpath.CibXPath;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.tools.Context;
import io.systole.tools.pacemaker.Answer;
import io.systole.tools.pacemaker.PacemakerOptions;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.DefaultParser;
import org.apache.commons.cli.ParseException;

/**
 * {@code systole resource cleanup}, {@code crm_resource --cleanup} and {@code --refresh}. The
 * cluster probes a resource whose history is gone before it does anything else with it.
 */
public final class ResourceCleanup {

  /** The paths of one change have a common budget. */
  private static final int PATHS_PER_CHANGE = 50;

  /** The results of a probe that are not failures: running, stopped, promoted. */
  private static final ImmutableSet<Integer> FOUND = ImmutableSet.of(0, 7, 8);

  private final ResourceRequest request;

  /** The ids under which histories and fail counts have the resources that are meant. */
  private final Set<String> ids = new TreeSet<>();

  private final Optional<String> operation;

  private int clearedAttributes;

  /**
   * Cleans up a resource, on one node or on all.
   *
   * @return how many fail counts and times of failures were removed
   */
  public static int run(Context context, String resource, Optional<String> node)
      throws AdminException {
    List<String> words = new ArrayList<>(List.of("--resource=" + resource));
    node.ifPresent(name -> words.add("--node=" + name));
    try {
      CommandLine line =
          new DefaultParser().parse(new ResourceTool().options(), words.toArray(String[]::new));
      ResourceCleanup cleanup = of(ResourceRequest.read(context, line, new Answer(context, line)));
      cleanup.clean(false);
      return cleanup.clearedAttributes;
    } catch (ParseException e) {
      throw new IllegalStateException("crm_resource does not know " + words, e);
    }
  }

  /** A member stands for its whole group, clone or bundle, unless {@code --force} is given. */
  static ResourceCleanup of(ResourceRequest request) throws AdminException {
    if (!request.has("resource")) {
      return new ResourceCleanup(request, request.cluster().resources());
    }
    return new ResourceCleanup(
        request,
        request.has("force")
            ? request.primitives()
            : ResourceRequest.primitives(request.resource().top()).toList());
  }

  ResourceCleanup(ResourceRequest request, List<Resource> meant) throws AdminException {
    this.request = request;
    for (Resource resource : meant) {
      // Nothing would probe, and so stop, a resource that is not configured.
      if (resource.isPrimitive() && (!resource.orphan() || resource.status().running().isEmpty())) {
        ids.add(resource.uniqueInstance() ? resource.id() : resource.configId());
      }
    }
    long interval =
        PacemakerOptions.time(request.line(), "interval").orElse(Duration.ZERO).toMillis();
    this.operation =
        Optional.ofNullable(request.line().getOptionValue("operation"))
            .map(name -> FailCountKey.of("", name, interval).operation());
  }

  /** The sum of the fail counts that are meant. */
  int count(Node node) {
    return node.attributes().entrySet().stream()
        .filter(pair -> FailCountKey.ofCount(pair.getKey()).filter(this::isMeant).isPresent())
        .mapToInt(pair -> Score.parse(pair.getValue(), 0))
        .reduce(0, Score::add);
  }

  /**
   * Cleans up on the node that is named, or on all that are online.
   *
   * @param refresh whether also what has not failed is probed
   */
  void clean(boolean refresh) throws AdminException {
    clean(
        request.has("node")
            ? request.node().stream().toList()
            : request.cluster().nodes().stream()
                .filter(known -> known.online() && !known.unclean())
                .toList(),
        refresh);
    if (!request.has("resource")) {
      request
          .answer()
          .note(
              "Cleaned up all resources on " + request.line().getOptionValue("node", "all nodes"));
    }
  }

  /**
   * The histories go first, on all nodes together. Otherwise the cluster could start a resource
   * before it has probed the node where somebody has started it by hand.
   */
  void clean(List<Node> nodes, boolean refresh) throws AdminException {
    ListMultimap<String, Element> removals = MultimapBuilder.treeKeys().arrayListValues().build();
    for (Node node : nodes) {
      if (!node.online() && node.unclean()) {
        throw new AdminException(
            Kind.UNSAFE, node.name() + " is lost and may still run resources", "Fence it first.");
      }
      toProbe(node, refresh).forEach(id -> removals.put(id, removal(node, id)));
    }
    int resourcesPerChange = Math.max(1, PATHS_PER_CHANGE / Math.max(1, nodes.size()));
    for (List<String> some : Iterables.partition(removals.keySet(), resourcesPerChange)) {
      List<Element> paths = some.stream().flatMap(id -> removals.get(id).stream()).toList();
      for (List<Element> change : Lists.partition(paths, PATHS_PER_CHANGE)) {
        request.access().edit(change.toArray(Element[]::new));
      }
    }
    for (Node node : nodes) {
      for (String name : failureAttributes(node).keySet()) {
        clearedAttributes++;
        request.access().setTransient(node.name(), name, Optional.empty());
      }
      if (request.has("resource") && !request.has("quiet")) {
        ids.forEach(id -> request.answer().note("Cleaned up " + id + " on " + node.name()));
      }
    }
  }

  private List<String> toProbe(Node node, boolean refresh) {
    Set<String> meant = refresh ? ids : ImmutableSet.copyOf(failureAttributes(node).values());
    return histories(request.cluster(), node).stream()
        .filter(history -> meant.contains(history.id()) || hasFailed(history))
        .map(Element::id)
        .toList();
  }

  /** The fail counts and times of failures that are meant, each with its resource. */
  private Map<String, String> failureAttributes(Node node) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String name : node.attributes().keySet()) {
      FailCountKey.ofCount(name)
          .or(() -> FailCountKey.ofTime(name))
          .filter(this::isMeant)
          .ifPresent(key -> found.put(name, key.resource()));
    }
    return found;
  }

  private static Element removal(Node node, String resource) {
    String history = "/lrm/lrm_resources/lrm_resource[@id=" + CibXPath.quoted(resource) + "]";
    return Element.of("delete", "xpath", CibFragments.statePath(node.name()) + history);
  }

  /** A failed probe has no fail count. */
  private boolean hasFailed(Element history) {
    return history.children("lrm_rsc_op").stream()
        .map(HistoryEntry::of)
        .filter(entry -> entry.status() != HistoryEntry.PENDING && entry.rc() != entry.targetRc())
        .filter(entry -> !entry.isProbe() || !FOUND.contains(entry.rc()))
        .anyMatch(
            entry -> isMeant(FailCountKey.of(history.id(), entry.task(), entry.intervalMillis())));
  }

  private boolean isMeant(FailCountKey key) {
    return ids.contains(key.resource()) && operation.map(key.operation()::equals).orElse(true);
  }

  /** The {@code <lrm_resource>} elements of a node. */
  static List<Element> histories(ClusterState cluster, Node node) {
    return cluster.cib().child("status").stream()
        .flatMap(status -> status.children("node_state").stream())
        .filter(state -> state.id().equals(node.id()))
        .flatMap(state -> histories(state).stream())
        .toList();
  }

  static List<Element> histories(Element state) {
    return state.at("lrm", "lrm_resources").map(Element::children).orElse(ImmutableList.of());
  }
}
