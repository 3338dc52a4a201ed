package io.systole.admin.actions;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.access.CibAccess;
import io.systole.admin.change.Action;
import io.systole.admin.change.ActionWorkingCopy;
import io.systole.admin.cib.ActivePrimitives;
import io.systole.admin.cib.CibFragments;
import io.systole.admin.status.ClusterStatus;
import io.systole.admin.status.ToleratedFailureMatcher;
import io.systole.cib.FailCountKey;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.values.Score;
import io.systole.kernel.OcfResult;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ResourceHistoryEdits;
import io.systole.scheduler.state.ResourceHistoryEdits.History;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Clears the failures of resources by removing their fail counts and histories. The cluster then
 * probes these resources before it does anything else with them.
 */
public final class ResourceFailureCleanup {

  /** The results that a successful probe can have. */
  private static final ImmutableSet<Integer> FOUND =
      ImmutableSet.of(OcfResult.OK, OcfResult.NOT_RUNNING, OcfResult.PROMOTED);

  /**
   * The resources and nodes that a clean-up has covered.
   *
   * @param attributes the number of fail counts and failure times that were removed
   */
  public record Cleaned(List<String> resources, List<String> nodes, int attributes) {

    public List<String> lines() {
      return nodes.stream()
          .flatMap(node -> resources.stream().map(id -> "Cleaned up " + id + " on " + node))
          .toList();
    }
  }

  private final ClusterState cluster;

  private final Set<String> ids = new TreeSet<>();

  /** Deleted resources that still run. Their history must stay, or nothing would stop them. */
  private final Set<String> protectedIds = new TreeSet<>();

  private final Optional<String> operation;

  /**
   * Prepares a clean-up of the given resources.
   *
   * @param operation the operation to clean up, as in {@link FailCountKey#operation}; empty for all
   */
  public ResourceFailureCleanup(
      ClusterState cluster, List<Resource> meant, Optional<String> operation) {
    this.cluster = cluster;
    this.operation = operation;
    for (Resource resource : meant) {
      if (resource.isPrimitive()) {
        (ResourceHistoryEdits.mustStay(resource) ? protectedIds : ids)
            .add(ResourceHistoryEdits.id(resource));
      }
    }
  }

  /** Cleans up the whole group, clone or bundle of a resource, on one node or on all. */
  public static Action<Cleaned> of(String resource, Optional<String> node) {
    return of(Optional.of(resource), node);
  }

  /** Cleans up one resource or all resources, on one node or on all nodes. */
  public static Action<Cleaned> of(Optional<String> resource, Optional<String> node) {
    return target -> {
      ResourceFailureCleanup cleanup = forAction(target, resource);
      return cleanup.clean(target.access(), cleanup.nodes(target, node), false);
    };
  }

  /**
   * Clears the failures of resources, and probes all these resources again. The preview assumes
   * that the probes find the recorded states.
   */
  public static Action<Cleaned> refresh(Optional<String> resource, Optional<String> node) {
    return target -> {
      ResourceFailureCleanup cleanup = forAction(target, resource);
      List<Node> nodes = cleanup.nodes(target, node);
      List<Element> asIf = new ArrayList<>();
      cleanup.toProbe(nodes, false).forEach(history -> asIf.add(history.removal()));
      for (Node one : nodes) {
        for (String name : cleanup.failureAttributes(one).keySet()) {
          asIf.add(
              CibFragments.transientAttribute(target.cib(), one.name(), name, Optional.empty()));
        }
      }
      target.call(
          () -> {
            Cleaned _ = cleanup.clean(target.session().cib(), nodes, true);
          },
          asIf.toArray(Element[]::new));
      target.note(
          "the cluster probes "
              + resource.orElse("all resources")
              + " again, and acts further only if a probe finds another state");
      return cleanup.extent(nodes);
    };
  }

  private static ResourceFailureCleanup forAction(
      ActionWorkingCopy target, Optional<String> resource) throws AdminException {
    ClusterState cluster = Services.present(target.cib());
    if (resource.isEmpty()) {
      target.concerns(CibFragments.resourceIds(target.cib()));
      return new ResourceFailureCleanup(cluster, cluster.resources(), Optional.empty());
    }
    target.concerns(List.of(resource.get()));
    Resource top = ActivePrimitives.instances(cluster, resource.get()).getFirst().top();
    if (top.orphan() && !ActivePrimitives.nodes(top).isEmpty()) {
      target.note(
          resource.get() + " is not cleaned up: it runs, and is deleted or hidden from you");
    }
    return new ResourceFailureCleanup(
        cluster, ActivePrimitives.primitives(top).toList(), Optional.empty());
  }

  private List<Node> nodes(ActionWorkingCopy target, Optional<String> node) throws AdminException {
    return node.isEmpty()
        ? soundNodes(target, cluster)
        : List.of(ActivePrimitives.node(cluster, node.get()));
  }

  /** The online nodes that are not unclean. Checks the whole CIB, as ACLs can hide that state. */
  private static List<Node> soundNodes(ActionWorkingCopy target, ClusterState cluster)
      throws AdminException {
    Optional<ClusterStatus> real =
        target.session().cib().askIfRestricted(new ClusterStatus.Summary());
    List<Node> sound = new ArrayList<>();
    for (Node node : Iterables.filter(cluster.nodes(), Node::online)) {
      if (real.map(status -> status.nodes().get(node.name()))
          .map(known -> known.condition() == ClusterStatus.Condition.UNCLEAN)
          .orElse(node.unclean())) {
        target.note(node.name() + " is not cleaned up unless you name it: it has to be fenced");
      } else {
        sound.add(node);
      }
    }
    return sound;
  }

  /** The sum of a node's fail counts for the resources and operation of this clean-up. */
  public int count(Node node) {
    return node.attributes().entrySet().stream()
        .filter(pair ->
            FailCountKey.ofCount(pair.getKey())
                .filter(key -> isMeant(key) || isOf(protectedIds, key))
                .isPresent())
        .mapToInt(pair -> Score.parse(pair.getValue(), 0))
        .reduce(0, Score::add);
  }

  /**
   * Clears failures on the given node, or on all online nodes if none is given.
   *
   * <p>One CIB change removes a resource's history from all these nodes. The cluster then probes
   * every node before it starts the resource. So an instance that somebody started by hand is
   * found, and the resource does not run twice.
   *
   * @param refresh whether resources that have not failed are probed too
   */
  public Cleaned clean(CibAccess access, Optional<Node> only, boolean refresh)
      throws AdminException {
    return clean(
        access,
        only.map(List::of)
            .orElseGet(() ->
                cluster.nodes().stream()
                    .filter(known -> known.online() && !known.unclean())
                    .toList()),
        refresh);
  }

  private Cleaned clean(CibAccess access, List<Node> nodes, boolean refresh) throws AdminException {
    for (List<Element> change : ResourceHistoryEdits.removals(toProbe(nodes, refresh))) {
      access.edit(change.toArray(Element[]::new));
    }
    for (Node node : nodes) {
      for (String name : failureAttributes(node).keySet()) {
        access.setTransient(node.name(), name, Optional.empty());
      }
    }
    Element[] hiccups =
        ToleratedFailureMatcher.of(cluster).stream()
            .filter(one -> ids.contains(ResourceHistoryEdits.id(one.resource())))
            .map(ToleratedFailureMatcher.OfResource::hiccup)
            .filter(one -> nodes.contains(cluster.node(one.node())))
            .filter(one -> operation.map(one.operation()::equals).orElse(true))
            .map(one -> CibEditCodec.write(one.removed()))
            .toArray(Element[]::new);
    if (hiccups.length > 0) {
      access.edit(hiccups);
    }
    return extent(nodes);
  }

  private List<History> toProbe(List<Node> nodes, boolean refresh) throws AdminException {
    List<History> histories = new ArrayList<>();
    for (Node node : nodes) {
      if (ResourceHistoryEdits.mustStay(node)) {
        throw new AdminException(
            Kind.UNSAFE, node.name() + " is lost and may still run resources", "Fence it first.");
      }
      Set<String> meant = refresh ? ids : ImmutableSet.copyOf(failureAttributes(node).values());
      ResourceHistoryEdits.histories(cluster, node).stream()
          .filter(xml -> meant.contains(xml.id()) || hasFailed(xml))
          .forEach(xml -> histories.add(new History(node, xml)));
    }
    return histories;
  }

  private Cleaned extent(List<Node> nodes) {
    return new Cleaned(
        List.copyOf(ids),
        nodes.stream().map(Node::name).toList(),
        nodes.stream().mapToInt(node -> failureAttributes(node).size()).sum());
  }

  /** Maps each fail count or failure time that must be removed to its resource's id. */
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

  /**
   * Whether a history has a failure to clean up. The fail counts alone are not enough, because they
   * omit failed probes.
   */
  private boolean hasFailed(Element history) {
    return history.children("lrm_rsc_op").stream()
        .map(HistoryEntry::of)
        .filter(
            entry -> entry.status() != OperationRecord.PENDING && entry.rc() != entry.targetRc())
        .filter(entry -> !entry.isProbe() || !FOUND.contains(entry.rc()))
        .anyMatch(entry ->
            isMeant(FailCountKey.of(history.id(), entry.operation(), entry.intervalMillis())));
  }

  private boolean isMeant(FailCountKey key) {
    return isOf(ids, key);
  }

  /**
   * Whether a fail count belongs to one of the resources and to the chosen operation. "db:0" also
   * matches "db", because older Pacemaker versions number even anonymous instances.
   */
  private boolean isOf(Set<String> resources, FailCountKey key) {
    String anonymous = key.resource().replaceFirst(":\\d+$", "");
    return (resources.contains(key.resource()) || resources.contains(anonymous))
        && operation.map(key.operation()::equals).orElse(true);
  }
}
