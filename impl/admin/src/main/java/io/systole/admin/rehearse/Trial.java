package io.systole.admin.rehearse;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.scheduler.simulate.Injections;
import io.systole.scheduler.simulate.OperationSpec;
import io.systole.scheduler.simulate.Playthrough;
import io.systole.scheduler.simulate.Presence;
import io.systole.scheduler.simulate.Services;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** One course of failures. A node that is lost or fenced stays away. */
final class Trial implements Playthrough.Conditions {
  /** Corosync's default token and consensus times. */
  private static final long LOSS_NOTICED_MILLIS = 6_600;

  private final SettledCluster stage;
  private final List<OperationSpec> failing = new ArrayList<>();
  private final Set<String> brokenDevices = new TreeSet<>();
  private final Set<String> unnoticed = new TreeSet<>();
  private ClusterState cluster;
  private ClusterState struck;
  private long noticedMillis;

  /**
   * The effect of the last failure.
   *
   * @param stopped the services that worked at first and do not now
   * @param outages how long each of the others was down, if at all, in milliseconds
   * @param causes what keeps the cluster from doing more
   * @param steps counted from when the failure was noticed
   */
  record Result(
      ImmutableSortedSet<String> stopped,
      ImmutableSortedMap<String, Long> outages,
      ImmutableList<String> causes,
      long noticedMillis,
      ImmutableList<Playthrough.Timed> steps) {}

  Trial(SettledCluster stage, ClusterState cluster) {
    this.stage = stage;
    this.cluster = cluster;
    this.struck = cluster;
  }

  @Override
  public ImmutableList<OperationSpec> failures() {
    return ImmutableList.copyOf(failing);
  }

  @Override
  public boolean canFence(ClusterState now, String target) {
    return stage.equipment().canFence(now, target, brokenDevices);
  }

  @Override
  public long millis(Element action) {
    return stage.millis(action);
  }

  ClusterState cluster() {
    return cluster;
  }

  /** The cluster after the last failure, before it has reacted. */
  ClusterState struck() {
    return struck;
  }

  Result inject(Failure failure) {
    return inject(List.of(failure));
  }

  /** The failures happen at the same moment. */
  Result inject(List<Failure> failures) {
    ClusterState before = cluster;
    noticedMillis = 0;
    for (Failure failure : failures) {
      switch (failure.kind()) {
        case NODE_LOST -> lose(failure.subject());
        case DEVICE_BROKEN -> brokenDevices.add(failure.subject());
        case CRASHES -> crash(failure.subject(), "");
        case BROKEN_THERE -> crash(failure.subject(), "start");
        case CANNOT_STOP -> crash(failure.subject(), "stop");
      }
    }
    struck = voted(cluster);
    List<String> hit = Services.lost(before, cluster);
    Playthrough played = Playthrough.from(struck, this);
    // A fencing may have taken the quorum.
    ClusterState after = voted(played.cluster());
    cluster = after.quorate() ? after : Playthrough.from(after, this).cluster();
    Set<String> stopped = new TreeSet<>(Services.lost(stage.cluster(), cluster));
    stopped.addAll(unnoticed);
    Map<String, Long> outages = new TreeMap<>();
    for (Resource service : cluster.topLevel()) {
      if (!stopped.contains(service.id()) && !Services.isFencing(service)) {
        outage(service, hit.contains(service.id()), played.steps())
            .ifPresent(millis -> outages.put(service.id(), millis));
      }
    }
    return new Result(
        ImmutableSortedSet.copyOf(stopped),
        ImmutableSortedMap.copyOf(outages),
        causes(played),
        noticedMillis,
        played.steps());
  }

  private void lose(String name) {
    Node node = cluster.node(name);
    if (node != null && node.isRemote()) {
      cluster
          .nodes()
          .forEach(host -> failing.add(new OperationSpec(name, "start", 0, host.name(), 1)));
      crash(name, "");
    } else if (node != null && node.online()) {
      noticedMillis = LOSS_NOTICED_MILLIS;
      cluster =
          Playthrough.inject(
              cluster,
              new Injections(
                  "",
                  "",
                  ImmutableList.of(new Injections.NodeChange(Presence.LOST, name)),
                  ImmutableList.of(),
                  ImmutableList.of()));
    }
  }

  /** The monitor fails, and on that node {@code task} from now on. */
  private void crash(String id, String task) {
    Optional<Resource> found =
        cluster.resources().stream()
            .filter(resource ->
                resource.configId().equals(id)
                    && resource.status().running().stream().anyMatch(Node::online))
            .max(Comparator.comparing(resource -> resource.status().role()));
    if (found.isEmpty()) {
      return;
    }
    Resource victim = found.get();
    boolean promoted = victim.status().role() == Role.PROMOTED;
    OptionalLong interval =
        victim.operations().stream()
            .filter(operation ->
                operation.name().equals("monitor")
                    && operation.enabled()
                    && promoted
                        == operation
                            .xml()
                            .attribute("role")
                            .flatMap(Role::parse)
                            .equals(Optional.of(Role.PROMOTED)))
            .mapToLong(Operation::intervalMillis)
            .filter(millis -> millis > 0)
            .min();
    if (interval.isEmpty()) {
      if (promoted || !victim.top().isClone()) {
        unnoticed.add(victim.top().id());
      }
      return;
    }
    String name = victim.anonymousInstance() ? id : victim.id();
    String node = victim.status().running().getFirst().name();
    noticedMillis = interval.getAsLong();
    if (!task.isEmpty()) {
      failing.add(new OperationSpec(name, task, 0, node, 1));
    }
    cluster =
        Playthrough.inject(
            cluster,
            new Injections(
                "",
                "",
                ImmutableList.of(),
                ImmutableList.of(),
                ImmutableList.of(name + "_monitor_" + noticedMillis + "@" + node + "=1")));
  }

  /**
   * Each node has one vote, and one of two is enough. The quorum of the CIB holds until a node is
   * lost, since a quorum device may give it.
   */
  private ClusterState voted(ClusterState now) {
    List<Node> members = now.nodes().stream().filter(Node::isMember).toList();
    long online = members.stream().filter(Node::online).count();
    return online == members.size() - stage.absent().size()
            || 2 * online > members.size()
            || (members.size() == 2 && online == 1)
        ? now
        : ClusterState.read(now.cib().with("have-quorum", "0"), now.now(), now.origin());
  }

  /**
   * From the failure, or from the service's first stop, until its last start. A clone lives through
   * the stop of an instance.
   */
  private OptionalLong outage(Resource service, boolean hit, List<Playthrough.Timed> steps) {
    List<Playthrough.Timed> own =
        steps.stream()
            .filter(step ->
                Stream.of("", ":0")
                    .map(number -> cluster.resource(step.resource() + number))
                    .anyMatch(resource -> resource != null && resource.top().equals(service)))
            .toList();
    String down = service.isClone() || service.isBundle() ? "demote" : "stop";
    OptionalLong from =
        hit
            ? OptionalLong.of(-noticedMillis)
            : own.stream()
                .filter(step -> step.task().equals(down))
                .mapToLong(Playthrough.Timed::fromMillis)
                .min();
    OptionalLong to =
        own.stream()
            .filter(step -> step.task().equals(service.promotable() ? "promote" : "start"))
            .mapToLong(Playthrough.Timed::toMillis)
            .max();
    return from.isPresent() && to.isPresent()
        ? OptionalLong.of(to.getAsLong() - from.getAsLong())
        : OptionalLong.empty();
  }

  private ImmutableList<String> causes(Playthrough played) {
    ImmutableList.Builder<String> causes = ImmutableList.builder();
    if (cluster.quorate() || cluster.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE) {
      cluster.nodes().stream()
          .filter(Node::unclean)
          .forEach(node -> causes.add(node.name() + " cannot be fenced"));
    } else {
      causes.add("there is no quorum");
    }
    unnoticed.forEach(service -> causes.add("no monitor notices the failure of " + service));
    return (played.atRest() ? causes : causes.add("the cluster does not come to rest")).build();
  }
}
