package io.systole.refinement.mistakes;

import io.systole.simulation.BrokenPromise;
import io.systole.simulation.Simulation;
import io.systole.simulation.SimulationOptions;
import io.systole.simulation.Theme;
import java.util.Optional;

/** Runs one schedule. It is loaded together with the class that has the mistake. */
public final class Schedule {

  private Schedule() {}

  /** The promise that the schedule breaks, if it breaks one. */
  public static Optional<String> broken(int seed, String theme) {
    try {
      var _ = new Simulation(SimulationOptions.of(seed).with(Theme.valueOf(theme))).run();
      return Optional.empty();
    } catch (BrokenPromise e) {
      return Optional.of("seed " + seed + " breaks " + e.promise());
    }
  }
}
