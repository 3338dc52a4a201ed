package io.systole.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.change.Action;
import io.systole.admin.change.Changes;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.failover.EngineQuorumAndTimeouts;
import io.systole.admin.failover.Failover;
import io.systole.admin.nodes.NodeActions;
import io.systole.admin.problems.Problem;
import io.systole.admin.problems.StatusReport;
import io.systole.admin.rehearse.FailoverPredictor;
import io.systole.kernel.NodeName;
import io.systole.protocol.cib.CibState;
import io.systole.simulation.calls.Incident.Kind;
import io.systole.simulation.calls.Service;
import io.systole.testing.seeds.Seeds;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The list of problems and the forecast of failovers, judged by the simulated world. */
final class ProblemLawsTest {
  /** A monitor's interval and timeout, or the loss of a node and a new DC. */
  private static final long NOTICED_WITHIN_MILLIS = 60_000;

  private static final int WATCHED_SECONDS = 90;

  /** These are no faults, or need a slow operation. */
  private static final Set<Event.Type> LEFT_OUT =
      Set.of(Event.Type.NONE, Event.Type.FAIL, Event.Type.MEND);

  @Test
  void holdForFewClusters() {
    check(Seeds.range(6, 6));
  }

  /** Each has shown a wrong forecast. */
  @Test
  void holdForEarlierFindings() {
    check(LongStream.of(57, 342, 422, 490, 586, 589, 720, 820, 949));
  }

  @Test
  @Tag("slow")
  void holdForDrawnClusters() {
    check(Seeds.range(24, 1000));
  }

  private static void check(LongStream seeds) {
    assertEquals(
        "",
        seeds
            .parallel()
            .mapToObj(seed -> new Trial(seed).breaches())
            .flatMap(List::stream)
            .collect(Collectors.joining("\n")));
  }

  /** One drawn cluster with two drawn events. A node that loses its power stays off. */
  private static final class Trial {
    private final Scenario scenario;
    private final RecordedCluster cluster;
    private final Layout layout;
    private final EventInjector events;
    private final Draws draws;
    private final List<Event> happened = new ArrayList<>();
    private final List<String> breaches = new ArrayList<>();
    private final Map<String, Long> downSince = new HashMap<>();

    /** The services that have been down with advice since the last event. */
    private final Set<String> advised = new TreeSet<>();

    private Element judged = Element.of("cib");
    private List<Problem> problems = List.of();

    Trial(long seed) {
      scenario = Scenario.drawn(seed);
      cluster = scenario.cluster();
      layout = cluster.layout();
      events = new EventInjector(cluster);
      draws = new Draws(seed).fork(7);
    }

    List<String> breaches() {
      cluster.judgePromises(this::play).forEach(found -> broken(found.toString()));
      return breaches.stream().limit(1).toList();
    }

    /** Whether the notice names a monitor that has timed out in the world. */
    private boolean isTolerated(Problem problem) {
      return problem.kind() == Problem.Kind.TOLERATED
          && cluster
              .agents()
              .timedOut()
              .map(call ->
                  "The monitor of " + call.resource() + " has failed on " + call.node() + ",")
              .anyMatch(problem.summary()::startsWith);
    }

    private void play() {
      Scenario.prepare(cluster, events);
      cluster.awaitQuiet();
      if (!layout.has(Feature.AWAY, Feature.FAILED)
          && !problems().stream().allMatch(one -> lacksRoom(one) || isTolerated(one))) {
        broken("a healthy cluster has " + listed());
      }
      keepOff();
      for (int count = draws.pick(List.of(0, 1, 1, 2, 2, 2)); count > 0; count--) {
        happen(drawnEvent());
      }
      followAdvice();
      checkForecast();
    }

    private void keepOff() {
      cluster
          .run()
          .power()
          .keepOff(
              Stream.concat(
                      layout.nodes().stream(),
                      layout.remoteNodes().stream().filter(Layout.REMOTES::contains))
                  .map(NodeName::new)
                  .collect(Collectors.toSet()));
    }

    /** A rival can take the capacity that an instance of a clone would need. */
    private boolean lacksRoom(Problem problem) {
      return layout.has(Feature.UTILIZATION)
          && layout.services().stream()
              .filter(one -> one.is(Service.Trait.CLONED) && top(one).equals(problem.subject()))
              .anyMatch(one -> cluster.run().cluster().world().runningOn(one.id()).size() == 1);
    }

    private Event drawnEvent() {
      List<Event.Type> types =
          Stream.of(Event.Type.values())
              .filter(type -> !LEFT_OUT.contains(type) && !type.in(layout).isEmpty())
              .toList();
      // Only a failure makes most kinds of advice necessary.
      return draws.pick((draws.chance(300) ? Event.Type.BREAK : draws.pick(types)).in(layout));
    }

    private void happen(Event event) {
      happened.add(event);
      advised.clear();
      var _ = events.inject(event);
      for (int second = 0; second < WATCHED_SECONDS; second++) {
        cluster.runFor(Duration.ofSeconds(1));
        checkStep();
      }
      cluster.awaitQuiet();
      checkStep();
      advised.stream()
          .filter(this::works)
          .forEach(id -> broken(id + " had advice, and has come back by itself"));
    }

    private void checkStep() {
      long now = cluster.recorder().now();
      for (Service service : layout.services()) {
        String top = top(service);
        if (!isWanted(service) || runs(service) || cib().isEmpty()) {
          downSince.remove(service.id());
        } else if (now - downSince.computeIfAbsent(service.id(), _ -> now) > NOTICED_WITHIN_MILLIS
            && problems().stream().noneMatch(one -> covers(one, top))) {
          broken(service.id() + " is down, and the list has only " + listed());
        }
      }
      problems().stream()
          .filter(one -> one.kind() == Problem.Kind.DOWN && !one.response().remedies().isEmpty())
          .forEach(one -> advised.add(one.subject()));
      if (problems().stream()
          .anyMatch(one ->
              String.join(" ", one.details()).matches(".*(unblock|fence-confirm).*")
                  && one.kind() == Problem.Kind.UNCLEAN)) {
        broken("a fencing that works has advice: " + listed());
      }
    }

    /** No monitor runs in maintenance, so the list can only name that state. */
    private static boolean covers(Problem problem, String service) {
      return problem.subject().equals(service) || problem.kind() == Problem.Kind.MAINTENANCE;
    }

    private void followAdvice() {
      Optional<Problem> first =
          problems().stream()
              .filter(one -> one.severity() != Problem.Severity.NOTICE)
              .filter(one -> !one.response().remedies().isEmpty())
              .findFirst();
      if (first.isEmpty()) {
        return;
      }
      Problem problem = first.get();
      if (layout.remoteNodes().contains(problem.subject()) && !works(problem.subject())) {
        repair(problem.subject());
      }
      problem.response().remedies().forEach(this::follow);
      cluster.runFor(Duration.ofSeconds(30));
      cluster.awaitQuiet();
      downSince.clear();
      if (problems().stream()
              .anyMatch(
                  one -> one.kind() == problem.kind() && one.subject().equals(problem.subject()))
          || (problem.kind() == Problem.Kind.DOWN && !works(problem.subject()))) {
        broken("the advice has not solved " + text(List.of(problem)) + ", but left " + listed());
      }
    }

    /** The advice for a failed start begins with the correction of its cause. */
    private void repair(String remoteNode) {
      cluster.run().power().keepOff(Set.of());
      cluster.machine(remoteNode).crash();
      cluster.run().power().restore(cluster.machine(remoteNode));
      keepOff();
    }

    private void follow(Problem.Remedy remedy) {
      switch (remedy.action()) {
        case "cleanup" ->
            // The events can name only a service, so that of a connection cleans all up.
            (layout.remoteNodes().stream().anyMatch(node -> node.startsWith(remedy.subject()))
                    ? Stream.of("")
                    : layout.services().stream()
                        .filter(one -> top(one).equals(remedy.subject()))
                        .map(Service::primitive)
                        .distinct())
                .forEach(id -> events.inject(new Event(Event.Type.CLEANUP, id)));
        case "unstandby" -> run(NodeActions.set(remedy.subject(), NodeActions.STANDBY, false));
        case "ready" -> run(NodeActions.set(remedy.subject(), NodeActions.MAINTENANCE, false));
        case "set-options" ->
            run(
                new SetOptions(
                    SetOptions.Scope.CLUSTER, ImmutableMap.of("maintenance-mode", ""), false));
        default -> broken("no event can have needed " + remedy);
      }
    }

    private void run(Action<?> action) {
      try (SimulatedCommand command =
          new SimulatedCommand(cluster, cluster.run().node(cluster.dc()), _ -> {})) {
        var _ = Changes.apply(command, action, Instant.now(), _ -> {});
      } catch (AdminException e) {
        broken("the advice is refused: " + e.getMessage());
      }
    }

    private void checkForecast() {
      List<Failover> all =
          cib().stream()
              .flatMap(
                  cib -> FailoverPredictor.of(cib, seconds(), surroundings()).services().stream())
              .filter(one -> works(one.service()))
              .toList();
      if (all.isEmpty()) {
        return;
      }
      Event loss = new Event(Event.Type.LOSE, draws.pick(all).node());
      happen(loss);
      all.stream()
          .filter(
              one -> one.node().equals(loss.subject()) && one.isPossible() != works(one.service()))
          .forEach(one -> broken("wrong forecast: " + one.service() + " " + one.text()));
    }

    /** The engine of a node votes while the node has power. Two of three votes are a quorum. */
    private EngineQuorumAndTimeouts surroundings() {
      List<String> voters =
          layout.nodes().stream().filter(node -> cluster.run().node(node).isUp()).toList();
      return new EngineQuorumAndTimeouts(
          0, Optional.of(voters.size() > 2 ? ImmutableList.of() : ImmutableList.copyOf(voters)));
    }

    private String listed() {
      return text(problems());
    }

    private static String text(List<Problem> some) {
      return some.stream().map(one -> one.headline() + " " + one.details()).toList().toString();
    }

    private List<Problem> problems() {
      Element cib = cib().orElse(judged);
      if (!cib.equals(judged)) {
        judged = cib;
        problems = StatusReport.at(cib, seconds()).problems();
      }
      return cib().isPresent() ? problems : List.of();
    }

    /** That of the DC, while it runs. */
    private Optional<Element> cib() {
      return cluster.members().stream()
          .filter(node -> node.name().value().equals(cluster.dc()))
          .flatMap(node -> node.state(Role.CIB, CibState.class).stream())
          .findFirst()
          .map(state -> state.copy().cib().root())
          .filter(root -> root.has("dc-uuid"));
    }

    private long seconds() {
      return cluster.run().node(cluster.dc()).clock().millis() / 1000;
    }

    private String top(Service service) {
      return new LayoutCib(layout).top(service);
    }

    private boolean isWanted(Service service) {
      return Stream.of(Kind.DISABLED, Kind.DELETED)
          .noneMatch(kind -> cluster.recorder().holds(kind, service.id()));
    }

    private boolean runs(Service service) {
      World world = cluster.run().cluster().world();
      return layout.instances(service).stream()
          .map(one -> one.is(Service.Trait.PROMOTABLE) ? Service.promoted(one.id()) : one.id())
          .anyMatch(world::isRunning);
    }

    private boolean works(String top) {
      if (layout.remoteNodes().contains(top)) {
        return Objects.requireNonNull(cluster.run().cluster().remotes().get(new NodeName(top)))
            .isConnected();
      }
      List<Service> wanted =
          layout.services().stream().filter(one -> top(one).equals(top) && isWanted(one)).toList();
      return !wanted.isEmpty() && wanted.stream().allMatch(this::runs);
    }

    private void broken(String text) {
      breaches.add(scenario.name() + " after " + happened + ": " + text);
    }
  }
}
