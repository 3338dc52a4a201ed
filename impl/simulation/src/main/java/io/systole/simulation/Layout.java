package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.simulation.calls.Service;
import io.systole.simulation.calls.Service.Trait;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A drawn configuration of three cluster nodes. The resource {@code app} and its family have work
 * to do. Each node also runs an unrelated resource.
 *
 * @param nodes the source of the family's move, its target, and the bystander
 */
record Layout(Subject subject, List<String> nodes, List<Service> services) {

  static final String APP = "app";
  static final String REMOTE = "r1";
  static final String GUEST = "g1";
  static final String BUNDLE = "box";
  static final String BUNDLE_NODE = "box-0";

  private static final String UNRELATED = "other-";

  /** More than a node runs at once. */
  private static final int CROWD_SIZE = 6;

  /** The feature that a layout is sure to have. */
  enum Subject {
    ORDER,
    GROUP,
    MIGRATION,
    CLONE,
    PROMOTION,
    RELOAD,
    CAPACITY,
    CROWD,
    FENCING,
    REMOTE,
    REMOTE_PROMOTION,
    GUEST,
    BUNDLE
  }

  static final ImmutableList<Subject> SUBJECTS = ImmutableList.copyOf(Subject.values());

  /** The subjects take turns, and the seed draws everything else. */
  static Layout drawn(long seed) {
    Draws draws = new Draws(seed).fork(0);
    Subject subject = SUBJECTS.get(Math.floorMod(seed, SUBJECTS.size()));
    List<String> nodes = new ArrayList<>();
    for (String node : List.of("n1", "n2", "n3")) {
      nodes.add(draws.below(nodes.size() + 1), node);
    }
    List<Service> services = new ArrayList<>(family(subject, seed % 2 == 0, draws));
    for (String node : nodes) {
      services.add(
          Service.of(UNRELATED + node, node).withIf(node.equals(nodes.get(1)), Trait.TICKETED));
    }
    return new Layout(subject, List.copyOf(nodes), List.copyOf(services));
  }

  /** The same with {@code monitor-on-evidence} as a default. */
  Layout watched() {
    return new Layout(
        subject,
        nodes,
        services.stream().map(one -> one.withIf(!one.is(Trait.CONTAINER), Trait.WATCHED)).toList());
  }

  /** Notifications can hide a missing order, so every second promotable clone has none. */
  private static List<Service> family(Subject subject, boolean even, Draws draws) {
    Service app = member(APP, Trait.TICKETED);
    Service plain = app.withIf(draws.chance(300), Trait.UNPROBED);
    Service clone = app.withIf(true, Trait.CLONED);
    Service primary = clone.withIf(true, Trait.PROMOTABLE);
    Service front = member("front").after(APP);
    Service near = front.withIf(draws.chance(500), Trait.COLOCATED);
    int size = draws.chance(500) ? 2 : 1;
    boolean live = draws.chance(500);
    return switch (subject) {
      case ORDER, FENCING -> List.of(plain, near);
      case GROUP -> List.of(app, front.withIf(true, Trait.GROUPED));
      case MIGRATION -> List.of(plain.withIf(true, Trait.MIGRATES), near).subList(0, size);
      case CLONE -> List.of(clone.withIf(true, Trait.NOTIFIES), near).subList(0, size);
      case PROMOTION -> List.of(primary.withIf(even, Trait.NOTIFIES), near).subList(0, size);
      case RELOAD -> List.of(app, near).subList(0, size);
      case CAPACITY ->
          List.of(
              app.withIf(true, Trait.HEAVY).withIf(live, Trait.MIGRATES),
              member("rival", Trait.HEAVY));
      case CROWD ->
          Stream.concat(
                  Stream.of(app),
                  IntStream.rangeClosed(2, CROWD_SIZE)
                      .mapToObj(i -> Service.of(APP + i, APP + i, Trait.TICKETED)))
              .toList();
      case REMOTE -> List.of(plain.withIf(true, Trait.REMOTE), front).subList(0, size);
      case REMOTE_PROMOTION ->
          List.of(primary.withIf(true, Trait.REMOTE).withIf(!even, Trait.NOTIFIES), front)
              .subList(0, size);
      case GUEST ->
          List.of(
              member("vm", Trait.GUEST).withIf(live, Trait.MIGRATES),
              app.withIf(true, Trait.REMOTE));
      case BUNDLE ->
          List.of(
              member(BUNDLE + "-podman-0", Trait.CONTAINER, Trait.TICKETED),
              member(APP, Trait.BUNDLED, Trait.REMOTE));
    };
  }

  private static Service member(String id, Trait... traits) {
    return Service.of(id, APP, traits);
  }

  /** This layout with a second family: a machine that migrates, or a promotable clone. */
  Layout enlarged(Draws draws) {
    Service second =
        draws.chance(500)
            ? Service.of("machine", "machine", Trait.MIGRATES)
            : Service.of("database", "database", Trait.CLONED, Trait.NOTIFIES, Trait.PROMOTABLE);
    return new Layout(subject, nodes, Stream.concat(services.stream(), Stream.of(second)).toList());
  }

  /** The resource that the scenario moves. */
  Service lead() {
    return services.getFirst();
  }

  Service service(String id) {
    return services.stream()
        .filter(one -> one.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no resource is called " + id));
  }

  static String unrelatedOn(String node) {
    return UNRELATED + node;
  }

  String source() {
    return lead().is(Trait.REMOTE) ? REMOTE : nodes.getFirst();
  }

  String target() {
    return nodes.get(1);
  }

  String bystander() {
    return nodes.getLast();
  }

  /** The node that a resource prefers at first. */
  String home(Service service) {
    if (service.id().startsWith(UNRELATED)) {
      return service.family();
    }
    if (service.is(Trait.REMOTE)) {
      return remoteNode().orElseThrow();
    }
    return service.is(Trait.HEAVY) && !service.equals(lead()) ? target() : nodes.getFirst();
  }

  /** The remote node, the guest or the node of the bundle. */
  Optional<String> remoteNode() {
    return switch (subject) {
      case REMOTE, REMOTE_PROMOTION -> Optional.of(REMOTE);
      case GUEST -> Optional.of(GUEST);
      case BUNDLE -> Optional.of(BUNDLE_NODE);
      default -> Optional.empty();
    };
  }

  /** Whether the remote node lives inside of the lead resource. */
  boolean hasGuest() {
    return subject == Subject.GUEST || subject == Subject.BUNDLE;
  }

  /** A plain clone leaves one node free, so that an instance can move. */
  int cloneMax(Service clone) {
    return clone.is(Trait.PROMOTABLE) ? nodes.size() + (clone.is(Trait.REMOTE) ? 1 : 0) : 2;
  }

  List<Limit> limits() {
    return services.stream()
        .filter(one -> one.is(Trait.CLONED))
        .map(one -> new Limit(ImmutableSortedSet.of(one.id()), cloneMax(one)))
        .toList();
  }

  ImmutableSortedSet<String> runOnce() {
    return ImmutableSortedSet.copyOf(
        services.stream()
            .map(one -> one.is(Trait.CLONED) ? Service.promoted(one.id()) : one.id())
            .toList());
  }
}
