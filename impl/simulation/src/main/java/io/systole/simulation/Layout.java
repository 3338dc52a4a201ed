package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Lists;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Service.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A configuration of three cluster nodes. The resource {@code app} has the drawn features, and may
 * run on a source, a target and a bystander. Each cluster node also runs an unrelated resource.
 *
 * @param nodes the cluster nodes that are, or that host, the source, the target and the bystander
 */
record Layout(ImmutableSet<Feature> features, List<String> nodes, List<Service> services) {

  static final String APP = "app";
  static final String BUNDLE = "box";
  static final String BUNDLE_NODE = "box-0";

  /** The names of the source and the target, if they are remote nodes. */
  static final ImmutableList<String> REMOTES = ImmutableList.of("r1", "r2");

  /** The same for guests. */
  static final ImmutableList<String> GUESTS = ImmutableList.of("g1", "g2");

  private static final String CONTAINER = BUNDLE + "-podman-0";
  private static final String RIVAL = "rival";
  private static final String UNRELATED = "other-";
  private static final String CROWD = "crowd-";

  /** With {@code app}, more than a node runs at once. */
  private static final int CROWD_SIZE = 5;

  /** The seed decides which cluster node has which part. */
  static Layout of(ImmutableSet<Feature> features, long seed) {
    List<String> nodes = List.copyOf(new Draws(seed).fork(0).shuffled(List.of("n1", "n2", "n3")));
    Layout bare = new Layout(features, nodes, List.of());
    return new Layout(
        features,
        nodes,
        Stream.of(bare.family(), bare.machines(), bare.neighbours())
            .flatMap(List::stream)
            .map(bare::withDefaults)
            .toList());
  }

  /** This layout with a second family: a machine that migrates, or a promotable clone. */
  Layout enlarged(Draws draws) {
    Service second =
        draws.chance(500)
            ? Service.of("machine", "machine", Trait.MIGRATES)
            : Service.of("database", "database", Trait.CLONED, Trait.NOTIFIES, Trait.PROMOTABLE);
    return new Layout(
        features,
        nodes,
        Stream.concat(services.stream(), Stream.of(withDefaults(second))).toList());
  }

  /** Whether the layout has any of these. */
  boolean has(Feature... any) {
    return Stream.of(any).anyMatch(features::contains);
  }

  Feature feature(Dimension dimension) {
    return features.stream().filter(one -> one.dimension() == dimension).findFirst().orElseThrow();
  }

  /** The resource that the scenario moves: {@code app}, or the container of its bundle. */
  Service lead() {
    return services.getFirst();
  }

  /** For a unique clone, the name without a number means the first instance. */
  Service service(String id) {
    return services.stream()
        .filter(one -> one.id().equals(id) || one.primitive().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no resource is called " + id));
  }

  /** The instances of a unique clone's member, or else the resource itself. */
  List<Service> instances(Service service) {
    return services.stream().filter(one -> one.primitive().equals(service.primitive())).toList();
  }

  List<Service> crowd() {
    return services.stream().filter(one -> one.id().startsWith(CROWD)).toList();
  }

  static String unrelatedOn(String node) {
    return UNRELATED + node;
  }

  String source() {
    return place(0, Feature.FROM_REMOTE, Feature.FROM_GUEST);
  }

  String target() {
    return place(1, Feature.TO_REMOTE, Feature.TO_GUEST);
  }

  String bystander() {
    return nodes.getLast();
  }

  List<String> places() {
    return List.of(source(), target(), bystander());
  }

  /** The nodes on which a resource may run. */
  List<String> places(Service service) {
    boolean placed = isOfApp(service) || service.is(Trait.HEAVY) || service.is(Trait.COLOCATED);
    return placed ? places() : nodes;
  }

  /** Whether the resource has the drawn features. */
  boolean isOfApp(Service service) {
    return service.id().startsWith(APP) || service.is(Trait.CONTAINER);
  }

  /** The node that a resource prefers at first. */
  String home(Service service) {
    if (service.id().startsWith(UNRELATED)) {
      return service.family();
    }
    if (service.is(Trait.GUEST)) {
      return host(guestOf(service));
    }
    return service.id().equals(RIVAL) ? target() : places(service).getFirst();
  }

  /** The cluster node that connects to a remote node or runs a guest at first. */
  String host(String remote) {
    return nodes.get(remote.equals(target()) ? 1 : 0);
  }

  /** The remote nodes, the guests, and the node of the bundle. */
  List<String> remoteNodes() {
    return Stream.concat(
            places().stream().filter(node -> !nodes.contains(node)),
            Stream.of(BUNDLE_NODE).filter(_ -> has(Feature.FROM_BUNDLE)))
        .toList();
  }

  /** The virtual machine or the container of each node that has one. */
  Map<String, String> guests() {
    return services.stream()
        .filter(one -> one.is(Trait.GUEST) || one.is(Trait.CONTAINER))
        .collect(
            ImmutableSortedMap.toImmutableSortedMap(
                Comparator.<String>naturalOrder(), Layout::guestOf, Service::id));
  }

  static String machineOf(String guest) {
    return "vm-" + guest;
  }

  static String guestOf(Service machine) {
    return machine.guest().orElseThrow();
  }

  int cloneMax(Service clone) {
    return isOfApp(clone) ? instancesOfApp() : nodes.size();
  }

  /** The limits of each clone. Those of a unique one count all its instances together. */
  List<Limit> limits() {
    List<Limit> limits = new ArrayList<>();
    for (Service clone : services) {
      if (clone.is(Trait.CLONED) && clone.equals(service(clone.primitive()))) {
        List<String> ids = instances(clone).stream().map(Service::id).toList();
        limits.add(new Limit(ImmutableSortedSet.copyOf(ids), cloneMax(clone)));
        limits.add(
            new Limit(ImmutableSortedSet.copyOf(Lists.transform(ids, Service::promoted)), 1));
      }
    }
    return limits;
  }

  ImmutableSortedSet<String> runOnce() {
    return ImmutableSortedSet.copyOf(
        services.stream()
            .map(one ->
                one.is(Trait.CLONED) && !one.is(Trait.UNIQUE)
                    ? Service.promoted(one.id())
                    : one.id())
            .toList());
  }

  @Override
  public String toString() {
    return "source, target and bystander: "
        + places()
        + "; cluster nodes: "
        + nodes
        + "\n"
        + services;
  }

  private String place(int index, Feature remote, Feature guest) {
    if (has(remote)) {
      return REMOTES.get(index);
    }
    return has(guest) ? GUESTS.get(index) : nodes.get(index);
  }

  /** A plain clone leaves the target free, so that an instance can move. A rival needs a node. */
  private int instancesOfApp() {
    boolean bystander = !has(Feature.SCORE_NEGATIVE, Feature.SCORE_BAN, Feature.UTILIZATION);
    return (has(Feature.PROMOTABLE) ? 2 : 1) + (bystander ? 1 : 0);
  }

  private List<Service> family() {
    List<Service> family = new ArrayList<>();
    if (has(Feature.FROM_BUNDLE)) {
      family.add(ticketed(member(CONTAINER)).withIf(true, Trait.CONTAINER).running(BUNDLE_NODE));
    }
    for (int i = 0; i < (has(Feature.UNIQUE) ? instancesOfApp() : 1); i++) {
      String number = has(Feature.UNIQUE) ? ":" + i : "";
      family.add(featured(APP + number).withIf(has(Feature.UTILIZATION), Trait.HEAVY));
      if (has(Feature.GROUP)) {
        family.add(featured(APP + 2 + number).after(APP + number).withIf(true, Trait.GROUPED));
      }
    }
    if (has(Feature.FOLLOWER, Feature.COMPANION)) {
      family.add(
          member("front")
              .after(family.getLast().id())
              .withIf(has(Feature.COMPANION), Trait.COLOCATED));
    }
    if (has(Feature.UTILIZATION)) {
      family.add(member(RIVAL).withIf(true, Trait.HEAVY));
    }
    return family;
  }

  private Service withDefaults(Service service) {
    return service
        .withIf(has(Feature.WATCHED) && !service.is(Trait.CONTAINER), Trait.WATCHED)
        .withIf(has(Feature.FATAL_STARTS), Trait.FATAL_STARTS);
  }

  private Service member(String id) {
    return Service.of(id, APP).withIf(!remoteNodes().isEmpty(), Trait.REMOTE);
  }

  private Service featured(String id) {
    return ticketed(member(id))
        .withIf(has(Feature.FROM_BUNDLE), Trait.BUNDLED)
        .withIf(has(Feature.CLONE, Feature.PROMOTABLE), Trait.CLONED)
        .withIf(has(Feature.PROMOTABLE), Trait.PROMOTABLE)
        .withIf(has(Feature.UNIQUE), Trait.UNIQUE)
        .withIf(has(Feature.NOTIFIES), Trait.NOTIFIES)
        .withIf(has(Feature.MIGRATES), Trait.MIGRATES)
        .withIf(has(Feature.START_DELAY), Trait.DELAYED)
        .withIf(has(Feature.ON_FAIL_FENCE), Trait.FAILURE_FENCES)
        .withIf(
            has(
                Feature.ON_FAIL_IGNORE,
                Feature.ON_FAIL_BLOCK,
                Feature.ON_FAIL_STOP,
                Feature.ON_FAIL_MIGRATE,
                Feature.ON_FAIL_STANDBY,
                Feature.TOLERANT,
                Feature.ESCALATES,
                Feature.HOLDS),
            Trait.AWAITS_CLEANUP)
        .withIf(has(Feature.HOLDS), Trait.HOLDS_PRIMARY);
  }

  private Service ticketed(Service service) {
    return service
        .withIf(!has(Feature.NO_TICKET), Trait.TICKETED)
        .withIf(has(Feature.TICKET_DEMOTE) && has(Feature.PROMOTABLE), Trait.TICKET_DEMOTES)
        .withIf(has(Feature.TICKET_FENCE), Trait.TICKET_FENCES)
        .withIf(has(Feature.TICKET_FREEZE), Trait.TICKET_FREEZES);
  }

  private List<Service> machines() {
    return places().stream()
        .filter(GUESTS::contains)
        .map(guest ->
            Service.of(machineOf(guest), APP, Trait.GUEST)
                .running(guest)
                .withIf(guest.equals(source()) && has(Feature.LIVE_MACHINE), Trait.MIGRATES))
        .toList();
  }

  private List<Service> neighbours() {
    return Stream.concat(
            IntStream.range(0, has(Feature.CROWD) ? CROWD_SIZE : 0)
                .mapToObj(i -> Service.of(CROWD + i, CROWD + i, Trait.TICKETED)),
            nodes.stream()
                .map(node ->
                    Service.of(UNRELATED + node, node)
                        .withIf(node.equals(nodes.get(1)), Trait.TICKETED)))
        .toList();
  }
}
