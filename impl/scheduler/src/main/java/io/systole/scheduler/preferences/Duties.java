package io.systole.scheduler.preferences;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import io.systole.cib.history.Duty;
import io.systole.cib.history.DutySection;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The stored duties that a live plan must follow. A recovery can take several plans. While a family
 * has open duties, later plans keep the nodes that the first plan chose. The duties lapse if the
 * family's scores or failures change: see {@link ScoresAndFailuresDigest}.
 *
 * <p>Spec: Duties!Binding.
 */
public final class Duties {

  private final SetMultimap<String, Duty> binding = LinkedHashMultimap.create();

  /** The duties still to be done, by the resource that represents their family. */
  private final ListMultimap<Resource, Duty> open =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  private final Set<Resource> finished = new LinkedHashSet<>();

  private final Map<Resource, Optional<Node>> goals = new LinkedHashMap<>();
  private final Map<Resource, StateAfterDuties> outcomes = new LinkedHashMap<>();
  private final SetMultimap<Resource, Duty.Kind> undoing = LinkedHashMultimap.create();
  private final List<Step> fenced = new ArrayList<>();
  private final List<Step> unshown = new ArrayList<>();
  private final Map<Resource, Resource> families = new LinkedHashMap<>();
  private final Set<String> openIds = new LinkedHashSet<>();
  private final Set<String> cleanups = new LinkedHashSet<>();
  private final Map<String, Integer> places = new LinkedHashMap<>();

  public record Step(Resource resource, Duty.Kind task, Node node) {}

  private Duties() {}

  static Duties of(ClusterState cluster, Preferences preferences) {
    Duties duties = new Duties();
    List<Duty> all = stored(cluster);
    all.stream()
        .filter(one -> one.task() == Duty.Kind.CLEAR)
        .forEach(one -> duties.cleanups.add(one.id()));
    List<Duty> stored = all.stream().filter(one -> !one.grounds().isEmpty()).toList();
    if (stored.isEmpty()) {
      return duties;
    }
    stored.forEach(one -> duties.places.put(one.id(), duties.places.size()));
    ScoresAndFailuresDigest grounds = new ScoresAndFailuresDigest(cluster, preferences);
    for (Families.Family family : Families.of(cluster, preferences, stored)) {
      StateAfterDuties outcome = StateAfterDuties.of(family);
      String now = grounds.of(family, outcome);
      if (family.duties().stream().allMatch(one -> one.grounds().equals(now))) {
        duties.take(cluster, family, outcome);
      }
    }
    return duties;
  }

  /** Reads the stored duties, and adds the placement that the caller requires. */
  static Duties towards(ClusterState cluster, Preferences preferences, RequiredPlacement aim) {
    Duties duties = of(cluster, preferences);
    duties.aim(
        cluster,
        cluster.resources().stream()
            .filter(one ->
                aim.subjects().contains(one.nameOnNodes())
                    || (one.top().isClone() && aim.subjects().contains(one.top().nameOnNodes())))
            .toList(),
        aim.outcome());
    return duties;
  }

  /** Finds the families of the given duties, and names the members of those not yet recovering. */
  public Set<String> unbound(ClusterState cluster, Preferences preferences, List<Duty> steps) {
    return Families.of(cluster, preferences, steps).stream()
        .flatMap(family -> family.members().stream())
        .filter(one -> !families.containsKey(one))
        .map(Resource::nameOnNodes)
        .collect(toImmutableSet());
  }

  /** All duties in the status, even done or outdated duties. Empty unless the plan is live. */
  public static ImmutableList<Duty> stored(ClusterState cluster) {
    return cluster
        .cib()
        .child("status")
        .filter(_ -> cluster.isForLivePlan())
        .map(DutySection::read)
        .orElse(ImmutableList.of());
  }

  /** Whether the previous plan, when it ended, requested this plan as a check for missed work. */
  public static boolean isReview(ClusterState cluster) {
    return stored(cluster).stream()
        .anyMatch(one -> one.task() == Duty.Kind.REVIEW && one.grounds().isEmpty());
  }

  /**
   * Computes the duties to store for this plan's {@code steps}, such as starts and stops. If a
   * family has no new step, it keeps its stored duties. So a plan with nothing new leaves the CIB
   * unchanged.
   */
  public List<Duty> restated(ClusterState cluster, Preferences preferences, List<Duty> steps) {
    if (steps.isEmpty()) {
      return List.of();
    }
    Set<String> known = new LinkedHashSet<>();
    binding.values().forEach(one -> known.add(one.id()));
    Map<String, Duty> all = new LinkedHashMap<>();
    Stream.concat(binding.values().stream(), steps.stream())
        .forEach(one -> all.putIfAbsent(one.id(), one));
    Set<Duty> kept = new LinkedHashSet<>();
    Set<String> renewed = new LinkedHashSet<>();
    for (Families.Family family : Families.of(cluster, preferences, all.values())) {
      if (family.duties().stream().allMatch(one -> known.contains(one.id()))) {
        kept.addAll(family.duties());
      } else {
        family.duties().forEach(one -> renewed.add(one.id()));
      }
    }
    steps.stream().filter(one -> renewed.contains(one.id())).forEach(kept::add);
    ScoresAndFailuresDigest grounds = new ScoresAndFailuresDigest(cluster, preferences);
    boolean reviewing = isReview(cluster);
    List<Duty> restated = new ArrayList<>();
    for (Families.Family family : Families.of(cluster, preferences, kept)) {
      StateAfterDuties outcome = StateAfterDuties.of(family);
      String digest = grounds.of(family, outcome);
      family.duties().forEach(one -> restated.add(one.on(digest)));
      Duty first = family.duties().getFirst();
      if (!reviewing
          && renewed.contains(first.id())
          && !finished.contains(family.members().getFirst())
          && new ReplanningHeuristic(cluster, preferences, outcome).isLeftIn(family)) {
        restated.add(new Duty(first.resource(), first.node(), Duty.Kind.REVIEW, "", digest));
      }
    }
    return List.copyOf(restated);
  }

  /** The duties that still apply, and whose operations have not begun. */
  public List<Duty> open() {
    return List.copyOf(open.values());
  }

  /** Whether any recovery is half done. */
  public boolean bindAny() {
    return !open.isEmpty();
  }

  /** Returns the families whose open start and promotion duties the given placement fulfills. */
  public Set<Resource> servedBy(StateAfterDuties planned) {
    return open.keySet().stream()
        .filter(family -> open.get(family).stream().allMatch(planned::includes))
        .collect(toImmutableSet());
  }

  /** The nodes and roles that the primitive's family will have when its duties are done. */
  public StateAfterDuties outcome(Resource primitive) {
    return requireNonNull(outcomes.get(primitive));
  }

  /** Whether this task of a primitive on a node is a duty that has not begun yet. */
  public boolean isOpen(Resource primitive, Task task, @Nullable Node node) {
    return node != null
        && openIds.contains(Duty.id(primitive.nameOnNodes(), task.word(), node.name()));
  }

  /** Whether an earlier plan has postponed clearing the failures of a primitive on a node. */
  public boolean owesCleanup(Resource primitive, Node node) {
    return !cleanups.isEmpty()
        && cleanups.contains(Duty.id(primitive.nameOnNodes(), Duty.Kind.CLEAR.word(), node.name()));
  }

  /**
   * The open duties that seem to be done already according to the status. For example, a recovery
   * may still owe a stop although the history shows the resource as stopped.
   */
  public List<Step> unshown() {
    return unshown;
  }

  /** Whether the family of a resource has open duties. */
  public boolean bind(Resource resource) {
    return families.containsKey(resource);
  }

  /** One resource that stands for the whole family. Without open duties, returns the argument. */
  public Resource family(Resource resource) {
    return families.getOrDefault(resource, resource);
  }

  /** Whether a recovery that is still under way has started the primitive on its current node. */
  public boolean hasStarted(Resource primitive) {
    Node node = primitive.status().onlyRunning();
    return node != null
        && binds(primitive, Duty.Kind.START, node)
        && !isOpen(primitive, Task.STOP, node);
  }

  /** Whether a migration to the target is ruled out because the duties plan a plain start there. */
  public boolean rulesOutMigration(Resource primitive, Node target) {
    return binds(primitive, Duty.Kind.START, target)
        && !binds(primitive, Duty.Kind.MIGRATE, target);
  }

  private boolean binds(Resource primitive, Duty.Kind task, Node node) {
    return families.containsKey(primitive) && place(primitive, task, node) >= 0;
  }

  /** Whether the recovery includes a stop of the resource or of any of its parts. */
  public boolean stops(Resource resource) {
    return resource
        .primitives()
        .flatMap(one -> binding.get(one.nameOnNodes()).stream())
        .anyMatch(one -> one.task() == Duty.Kind.STOP);
  }

  /**
   * The position of a duty among the stored duties, or -1. Sorting by position gives a clone's
   * instances the same sequence as in the recovery's first plan.
   */
  public int place(Resource primitive, Duty.Kind task, Node node) {
    return places.isEmpty()
        ? -1
        : places.getOrDefault(Duty.id(primitive.nameOnNodes(), task.word(), node.name()), -1);
  }

  public int place(Duty duty) {
    return places.getOrDefault(duty.id(), -1);
  }

  /** The goal node of a primitive or group: where it has to run at the end of the recovery. */
  public Optional<Node> goal(Resource resource) {
    return goals.getOrDefault(resource, Optional.empty());
  }

  /** Whether the primitive has to end up on this node, and does not run there yet. */
  public boolean startsOn(Resource primitive, @Nullable Node node) {
    return node != null
        && !primitive.status().running().contains(node)
        && goal(primitive).equals(Optional.of(node));
  }

  /** Whether the duties still require a start or a promotion of this resource. */
  public boolean isOwedMore(Resource resource) {
    return families.containsKey(resource)
        && goal(resource)
            .filter(node ->
                running(resource).findAny().isEmpty()
                    || (promotes(resource, node)
                        && !resource.primitives().allMatch(Duties::isPromoted)))
            .isPresent();
  }

  /** Whether the primitive's last operation on the node has fulfilled a duty for this task. */
  public boolean hasDone(Resource primitive, Task task, Node node) {
    return binding.get(primitive.nameOnNodes()).stream()
        .filter(duty -> duty.task().word().equals(task.word()))
        .filter(duty -> NodeName.same(duty.node().value(), node.name()))
        .anyMatch(duty ->
            since(duty, primitive, node)
                .filter(last -> last.task() == task && last.rc() == OcfResult.OK)
                .isPresent());
  }

  /** The stop duties whose nodes have been fenced since. These stops do not have to run. */
  public List<Step> fenced() {
    return fenced;
  }

  /** Whether the recovery has to stop the resource without starting it again. */
  public boolean ends(Resource resource) {
    return goals.containsKey(resource) && goal(resource).isEmpty();
  }

  /** Whether the duties or a {@code RequiredPlacement} want the instance promoted on the node. */
  public boolean promotes(Resource instance, Node node) {
    return instance
        .primitives()
        .filter(one -> one.status().managed())
        .anyMatch(one -> outcomes.containsKey(one) && outcomes.get(one).isPromoted(one, node));
  }

  /** Whether a stop or demotion of a primitive is still owed. */
  public boolean owes(Resource primitive, Duty.Kind task) {
    return undoing.containsEntry(primitive, task);
  }

  /** Identifies the primitive's last non-recurring operation on a node; empty if it has none. */
  public static String lastCall(Resource primitive, Node node) {
    return primitive.status().lastCall(node).map(HistoryEntry::call).orElse("");
  }

  /** The primitive's last operation on the node, if that ran after the duty was planned. */
  private static Optional<HistoryEntry> since(Duty duty, Resource primitive, Node node) {
    return primitive.status().lastCall(node).filter(call -> !call.call().equals(duty.lastCall()));
  }

  private void take(ClusterState cluster, Families.Family family, StateAfterDuties outcome) {
    SetMultimap<String, Resource> byName = LinkedHashMultimap.create();
    family.members().stream()
        .filter(Resource::isPrimitive)
        .forEach(one -> byName.put(one.nameOnNodes(), one));
    Resource head = family.members().getFirst();
    List<Step> lost = new ArrayList<>();
    for (Duty duty : family.duties()) {
      Node node = cluster.node(duty.node().value());
      Optional<Resource> there =
          byName.get(duty.resource()).stream()
              .filter(one -> one.status().running().contains(node))
              .findFirst();
      if (node != null && duty.task() == Duty.Kind.STOP && !node.online() && there.isEmpty()) {
        byName.get(duty.resource()).stream()
            .min(Comparator.comparing(one -> !one.status().running().isEmpty()))
            .ifPresent(one -> lost.add(new Step(one, duty.task(), node)));
      }
      Optional<Resource> owner =
          there.or(() ->
              byName.get(duty.resource()).stream()
                  .filter(one -> one.status().histories().containsKey(node))
                  .findFirst());
      if (node != null && isOpen(duty, owner, node)) {
        open.put(head, duty);
        openIds.add(duty.id());
        there.ifPresent(one -> undoing.put(one, duty.task()));
        if (isUnshown(duty, there)) {
          unshown.add(new Step(owner.orElseThrow(), duty.task(), node));
        }
      }
    }
    if (open.containsKey(head)) {
      fenced.addAll(lost);
      family.duties().forEach(one -> binding.put(one.resource(), one));
      family.members().forEach(one -> families.put(one, head));
      aim(cluster, family.members(), outcome);
    } else {
      finished.addAll(family.members());
    }
  }

  private void aim(ClusterState cluster, List<Resource> members, StateAfterDuties outcome) {
    members.stream().filter(Resource::isPrimitive).forEach(one -> outcomes.put(one, outcome));
    members.forEach(one -> send(cluster, one, outcome));
  }

  /**
   * Whether a duty still has to be done. A running instance may already have done its stop, and
   * then started again. Likewise, a primary may have been demoted and promoted again. So this
   * method also checks for operations that ran after the duty was planned.
   *
   * @param owner the instance that has the history on the duty's node
   */
  private static boolean isOpen(Duty duty, Optional<Resource> owner, Node node) {
    Optional<Resource> there = owner.filter(one -> one.status().running().contains(node));
    Optional<Task> since = owner.flatMap(one -> since(duty, one, node)).map(HistoryEntry::task);
    return switch (duty.task()) {
      case STOP ->
          (there.isPresent() || (owner.isPresent() && node.isMember() && node.online()))
              && since.stream().allMatch(Task.DEMOTE::equals);
      case DEMOTE ->
          since.isEmpty()
              && there.filter(one -> isPromoted(one) || !one.status().possiblyActive()).isPresent();
      case START -> there.isEmpty();
      case PROMOTE -> there.filter(Duties::isPromoted).isEmpty() || since.isEmpty();
      case MIGRATE, NOTIFY_DEMOTE, NOTIFY_STOP, FENCE, CLEAR, RESIGN, HOLD, REVIEW -> false;
    };
  }

  private static boolean isUnshown(Duty duty, Optional<Resource> there) {
    return switch (duty.task()) {
      case STOP -> there.filter(one -> one.status().role() != Role.STOPPED).isEmpty();
      case DEMOTE -> there.filter(Duties::isPromoted).isEmpty();
      case PROMOTE -> there.filter(Duties::isPromoted).isPresent();
      case START, MIGRATE, NOTIFY_DEMOTE, NOTIFY_STOP, FENCE, CLEAR, RESIGN, HOLD, REVIEW -> false;
    };
  }

  private static boolean isStuck(Resource primitive) {
    return !primitive.status().managed() && !primitive.status().running().isEmpty();
  }

  private static boolean isPromoted(Resource primitive) {
    return primitive.status().role() == Role.PROMOTED;
  }

  /** Records where a resource must run after the recovery. Bundles and their parts are skipped. */
  private void send(ClusterState cluster, Resource member, StateAfterDuties outcome) {
    Resource parent = member.parent();
    if (member.isClone() && !member.unique()) {
      if (parent == null) {
        share(member.children(), nodes(cluster, member, outcome), outcome);
      }
    } else if (!member.anonymousInstance()
        && !member.isClone()
        && !member.isBundle()
        && !member.inReplica()) {
      List<Node> nodes = nodes(cluster, member, outcome);
      if (nodes.size() <= 1) {
        sendTo(member, nodes.stream().findFirst(), outcome);
      }
    }
  }

  /**
   * Distributes among a clone's instances the nodes on which the clone must end up. An instance
   * that already runs on such a node keeps it. Migrating instances choose before the others.
   */
  private void share(Collection<Resource> instances, List<Node> nodes, StateAfterDuties outcome) {
    List<Node> free = new ArrayList<>(nodes);
    List<Resource> others = new ArrayList<>();
    for (Resource instance : instances) {
      Optional<Node> own = running(instance).filter(free::contains).findFirst();
      if (own.isPresent() && !instance.orphan()) {
        free.remove(own.get());
        instance.primitives().forEach(one -> sendTo(one, own, outcome));
        sendTo(instance, own, outcome);
      } else if (instance.primitives().anyMatch(Duties::isStuck)) {
        own.ifPresent(free::remove);
      } else if (!instance.orphan()) {
        others.add(instance);
      }
    }
    others.sort(Comparator.comparing(one -> !migrates(one)));
    for (Resource instance : others) {
      Optional<Node> next =
          free.stream()
              .filter(node -> migrates(instance) && binds(instance, Duty.Kind.MIGRATE, node))
              .findFirst()
              .or(() -> free.stream().findFirst());
      next.ifPresent(free::remove);
      instance.primitives().forEach(one -> sendTo(one, next, outcome));
      sendTo(instance, next, outcome);
      if (next.isEmpty() && (stops(instance) || !bind(instance))) {
        // No node is left for this instance. Record an empty goal, which keeps the instance
        // stopped. Otherwise the plan could start it on a node that the clone is meant to leave.
        instance.primitives().forEach(one -> goals.put(one, next));
      }
    }
  }

  private boolean migrates(Resource instance) {
    return running(instance).anyMatch(node -> binds(instance, Duty.Kind.MIGRATE, node));
  }

  /** Records where a resource has to end up, unless it is inactive and has no duties. */
  private void sendTo(Resource resource, Optional<Node> node, StateAfterDuties outcome) {
    Optional<Node> goal =
        node.filter(one -> resource.primitives().anyMatch(part -> outcome.isActive(part, one)));
    if (goal.isPresent()
        || running(resource).findAny().isPresent()
        || (resource.isPrimitive() && !resource.anonymousInstance() && stops(resource))) {
      goals.put(resource, goal);
    }
  }

  /** The nodes where a resource must end up, sorted by planned start, as ordered clones need. */
  private List<Node> nodes(ClusterState cluster, Resource resource, StateAfterDuties outcome) {
    List<String> names = resource.primitives().map(Resource::nameOnNodes).distinct().toList();
    return Stream.concat(
            names.stream()
                .flatMap(name -> binding.get(name).stream())
                .filter(duty -> duty.task() == Duty.Kind.START)
                .map(duty -> duty.node().value()),
            names.stream().flatMap(name -> outcome.active().get(name).stream()))
        .distinct()
        .flatMap(name -> Stream.ofNullable(cluster.node(name)))
        .toList();
  }

  private static Stream<Node> running(Resource resource) {
    return resource.primitives().flatMap(one -> one.status().running().stream());
  }
}
