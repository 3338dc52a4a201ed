package io.systole.simulation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.systole.cib.edit.CibEdit;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Does routine work, and checks promise 8: no fencing, and no restart that nobody asked for. */
final class Administrator {

  private static final int TASKS_PER_RUN = 6;

  /** Longer than a monitor's interval, so that a late restart counts for its task. */
  private static final Duration AFTERMATH = Duration.ofSeconds(15);

  private static final Duration SOON = Duration.ofMinutes(2);

  private enum Task {
    RESTART_MANAGER,
    REBOOT,
    RESTART_MANAGER_IN_MAINTENANCE,
    MAINTENANCE,
    REPLACE_DAEMONS,
    REFRESH,
    EDIT
  }

  private static final ImmutableList<Task> TASKS = ImmutableList.copyOf(Task.values());

  private final Simulation run;
  private final World world;
  private final Draws draws;

  Administrator(Simulation run) {
    this.run = run;
    this.world = run.cluster().world();
    this.draws = run.cluster().draws(RandomStream.CLIENTS);
  }

  void work() {
    settle();
    for (int done = 0; done < TASKS_PER_RUN; done++) {
      Task task = TASKS.get(draws.below(TASKS.size()));
      SimNode node = run.nodes().values().asList().get(draws.below(run.nodes().size()));
      run.cluster().story().told("the administrator begins " + task + " on " + node.name());
      boolean drains = task == Task.RESTART_MANAGER || task == Task.REBOOT;
      Set<String> asked = drains ? world.runningOn(node.name()) : ImmutableSet.of();
      ImmutableSortedMap<String, Integer> before = world.startsByResource();
      int fencings = world.fencings();
      perform(task, node);
      settle();
      Set<String> restarted =
          Sets.filter(
              Sets.difference(
                  Sets.union(world.runOnce(), ImmutableSet.of(SimulatedCib.CLONE)), asked),
              resource ->
                  !Objects.equals(world.startsByResource().get(resource), before.get(resource)));
      if (world.fencings() > fencings || !restarted.isEmpty()) {
        String cost = world.fencings() > fencings ? "a fencing" : "a start of " + restarted;
        run.cluster()
            .promises()
            .broken(Promise.ROUTINE_IS_FREE, task + " on " + node.name() + " has cost " + cost);
      }
    }
  }

  private void perform(Task task, SimNode node) {
    switch (task) {
      case RESTART_MANAGER -> restart(node);
      case REBOOT -> {
        stop(node);
        node.crash();
        run.runFor(draws.seconds(5, 40));
        node.boot();
      }
      case RESTART_MANAGER_IN_MAINTENANCE -> inMaintenance(node, () -> restart(node));
      case MAINTENANCE -> inMaintenance(node, () -> run.runFor(draws.seconds(0, 20)));
      case REPLACE_DAEMONS -> node.install(false);
      case REFRESH -> edit(node, forgetting(node));
      case EDIT -> edit(node, ConfigurationClient.option("site", "room " + draws.below(1000)));
    }
  }

  private void restart(SimNode node) {
    stop(node);
    run.runFor(draws.seconds(0, 20));
    node.startManager();
  }

  private void stop(SimNode node) {
    node.stopInOrder();
    run.await(
        Promise.ROUTINE_IS_FREE,
        SOON,
        () ->
            node.hasLeft() ? ImmutableList.of() : ImmutableList.of(node.name() + " has not left"));
  }

  private void inMaintenance(SimNode node, Runnable work) {
    edit(node, ConfigurationClient.option("maintenance-mode", "true"));
    work.run();
    settle();
    edit(node, ConfigurationClient.option("maintenance-mode", "false"));
  }

  /** The edit of {@code crm_resource --refresh}. */
  private static CibEdit forgetting(SimNode node) {
    String path = "//node_state[@uname='" + node.name() + "']/lrm/lrm_resources/lrm_resource";
    return new CibEdit.At(path, CibEdit.At.Way.DELETE, Optional.<Element>empty(), true);
  }

  private void edit(SimNode node, CibEdit edit) {
    var answer = run.chaos().client().send(node, edit);
    run.await(
        Promise.ROUTINE_IS_FREE,
        SOON,
        () ->
            answer.isDone() && !answer.isCompletedExceptionally()
                ? ImmutableList.of()
                : ImmutableList.of(edit + " is not made: " + answer));
  }

  private void settle() {
    run.runFor(AFTERMATH);
    run.converge(SOON);
  }
}
