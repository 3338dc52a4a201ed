package io.systole.simulation;

import io.systole.simulation.calls.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * A short piece of work for a drawn layout: a move, a reload, or the recovery from a lost node.
 *
 * @param bystanderAway whether the bystander has left before, so that it can join
 */
record Scenario(long seed, boolean bystanderAway) {

  /** Calls of one action that begin within this time are one step. */
  private static final long TOGETHER_MILLIS = 300;

  /**
   * The calls of one action that begin together on one node when nothing disturbs the scenario.
   *
   * @param dc at the beginning of the scenario
   */
  record Step(List<Call> calls, String dc) {
    Call first() {
      return calls.getFirst();
    }
  }

  /** The past of the resource {@code app}. */
  private enum History {
    CLEAN,
    /** A probe has found it running, and it has moved since. */
    REFRESHED,
    /** A monitor has failed, and the resource was recovered. */
    FAILED
  }

  Layout layout() {
    return Layout.drawn(seed);
  }

  RecordedCluster cluster() {
    return new RecordedCluster(layout(), SimulationOptions.of(seed).quiet());
  }

  /** Starts the resources, and gives them a history: a recovered failure, a refresh, or none. */
  void prepare(RecordedCluster cluster, EventInjector events) {
    Layout layout = cluster.layout();
    List<History> histories = List.of(History.values());
    History history = histories.get(Math.floorMod(seed, histories.size()));
    if (history == History.REFRESHED) {
      events.inject(new Event(Event.Type.MOVE, layout.target()));
    }
    events.grant();
    cluster.awaitRest();
    if (history != History.CLEAN) {
      events.inject(
          new Event(
              history == History.REFRESHED ? Event.Type.REFRESH : Event.Type.BREAK, Layout.APP));
      cluster.awaitRest();
    }
    if (history == History.REFRESHED || !cluster.isAtSource()) {
      events.inject(new Event(Event.Type.MOVE, layout.source()));
      cluster.awaitRest();
    }
    if (bystanderAway) {
      events.inject(new Event(Event.Type.LEAVE, layout.bystander()));
      cluster.awaitRest();
    }
    cluster.beginStory();
  }

  /** Causes the work. */
  void begin(EventInjector events) {
    Layout layout = layout();
    switch (layout.subject()) {
      case RELOAD -> events.inject(new Event(Event.Type.RELOAD, Layout.APP));
      case FENCING -> events.inject(new Event(Event.Type.LOSE, layout.source()));
      // The cluster chooses the target, and a later plan may prefer another one.
      case CLONE, MIGRATION, ORDER -> events.move(layout.lead(), "ne", layout.source());
      default -> events.inject(new Event(Event.Type.MOVE, layout.target()));
    }
  }

  /** Plays the scenario with quick agents and no event. */
  List<Step> steps() {
    RecordedCluster cluster = cluster();
    EventInjector events = new EventInjector(cluster);
    List<Step> steps = new ArrayList<>();
    var _ =
        cluster.judge(() -> {
          prepare(cluster, events);
          String dc = cluster.dc();
          cluster
              .agents()
              .pace(call -> {
                add(steps, call, dc);
                return RecordedAgents.Pace.QUICK;
              });
          begin(events);
          cluster.awaitQuiet();
        });
    return steps;
  }

  private static void add(List<Step> steps, Call call, String dc) {
    Optional<Step> known =
        steps.stream()
            .filter(step ->
                step.first().is(call.action())
                    && call.begin() - step.first().begin() < TOGETHER_MILLIS)
            .findFirst();
    if (known.isEmpty()) {
      steps.add(new Step(new ArrayList<>(List.of(call)), dc));
    } else if (known.get().first().node().equals(call.node())) {
      known.get().calls().add(call);
    }
  }
}
