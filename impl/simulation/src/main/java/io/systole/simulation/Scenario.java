package io.systole.simulation;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.systole.simulation.calls.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A layout with a short piece of work: a move, a changed parameter, or the loss of a node.
 *
 * @param seed decides the parts of the nodes, and the timing
 */
record Scenario(long seed, ImmutableSet<Feature> features) {

  /** Calls of one action that begin within this time are one step. */
  private static final long TOGETHER_MILLIS = 300;

  /** The calls of one action that begin together on one node when nothing disturbs the scenario. */
  record Step(List<Call> calls) {

    Call first() {
      return calls.getFirst();
    }

    String name() {
      return first().action() + ":" + first().resource() + "@" + first().node();
    }
  }

  /** Draws each feature by itself. */
  static Scenario drawn(long seed) {
    return new Scenario(seed, Feature.complete(List.of(), new Draws(seed).fork(1)).orElseThrow());
  }

  /**
   * Reads a name such as {@code 7,to-remote,migrates}. Features that it lacks are the usual ones.
   */
  static Scenario parse(String name) {
    List<String> words = Splitter.on(',').splitToList(name);
    return new Scenario(
        Long.parseLong(words.getFirst()),
        Feature.complete(words.stream().skip(1).map(Feature::parse).toList())
            .orElseThrow(() ->
                new IllegalArgumentException("the features of " + name + " exclude each other")));
  }

  String name() {
    return features.stream()
        .filter(one -> !one.isUsual())
        .map(one -> "," + one.word())
        .collect(Collectors.joining("", Long.toString(seed), ""));
  }

  Layout layout() {
    return Layout.of(features, seed);
  }

  RecordedCluster cluster() {
    return new RecordedCluster(layout(), SimulationOptions.of(seed).quiet());
  }

  /** Starts the resources, and gives them their history. */
  static void prepare(RecordedCluster cluster, EventInjector events) {
    Layout layout = cluster.layout();
    events.inject(new Event(Event.Type.DISABLE, Layout.APP));
    if (layout.has(Feature.REFRESHED)) {
      events.inject(new Event(Event.Type.MOVE, layout.target()));
    }
    events.grant();
    cluster.awaitConnections();
    events.mend();
    cluster.awaitRest();
    if (layout.has(Feature.REFRESHED, Feature.FAILED)) {
      events.inject(
          new Event(
              layout.has(Feature.FAILED) ? Event.Type.BREAK : Event.Type.REFRESH, Layout.APP));
      events.settle();
    }
    if (layout.has(Feature.REFRESHED) || !cluster.isAtSource()) {
      events.inject(new Event(Event.Type.MOVE, layout.source()));
      cluster.awaitRest();
    }
    if (layout.has(Feature.AWAY)) {
      events.inject(new Event(Event.Type.LEAVE, layout.bystander()));
      cluster.awaitQuiet();
    }
    cluster.beginStory();
  }

  /** Causes the work. */
  void begin(EventInjector events) {
    Layout layout = layout();
    events.inject(
        switch (layout.feature(Dimension.WORK)) {
          // The cluster chooses the target, and a later plan may prefer another one.
          case EVICTION -> new Event(Event.Type.EVICT, layout.source());
          case CHANGE -> new Event(Event.Type.RELOAD, Layout.APP);
          case LOSS -> new Event(Event.Type.LOSE, layout.source());
          case MACHINE_MOVE -> new Event(Event.Type.MOVE_MACHINE, layout.nodes().get(1));
          default -> new Event(Event.Type.MOVE, layout.target());
        });
    layout.crowd().forEach(one -> events.move(one, "eq", layout.nodes().get(1)));
    var _ = events.takeHappened();
  }

  /** Plays the scenario with quick agents and no event. */
  List<Step> steps() {
    RecordedCluster cluster = cluster();
    EventInjector events = new EventInjector(cluster);
    List<Step> steps = new ArrayList<>();
    var _ =
        cluster.judgePromises(() -> {
          prepare(cluster, events);
          cluster
              .agents()
              .pace(call -> {
                add(steps, call);
                return RecordedAgents.Pace.QUICK;
              });
          begin(events);
          cluster.awaitQuiet();
        });
    return steps;
  }

  private static void add(List<Step> steps, Call call) {
    Step own = new Step(new ArrayList<>(List.of(call)));
    Optional<Step> known =
        steps.stream()
            .filter(step ->
                step.first().is(call.action())
                    && call.begin() - step.first().begin() < TOGETHER_MILLIS)
            .findFirst();
    if (known.isPresent() && known.get().first().node().equals(call.node())) {
      known.get().calls().add(call);
    } else if ((known.isEmpty() || !call.isNotification())
        && steps.stream().noneMatch(step -> step.name().equals(own.name()))) {
      steps.add(own);
    }
  }
}
