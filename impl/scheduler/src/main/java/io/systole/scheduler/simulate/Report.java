package io.systole.scheduler.simulate;

import io.systole.scheduler.state.ClusterState;
import java.util.List;

/** Receives the results of a simulation, in the order of its stages. */
interface Report {

  /** Shows the simulated time, if it is not the clock's time. */
  void time(String words);

  void before(ClusterState cluster);

  void modifications(List<SimulatedChangeDescription> modifications);

  /**
   * Shows the scores or capacities on which the assignment is based.
   *
   * @param title the heading; the empty string if the report shows nothing else
   */
  void figures(String title, List<ScoreLine> figures);

  void changes(List<Change> changes);

  void transition(List<ExecutedAction> executed);

  void after(ClusterState cluster);

  String finish();
}
