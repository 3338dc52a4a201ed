package io.systole.scheduler.simulate;

import io.systole.scheduler.state.ClusterState;
import java.util.List;

/** Receives the results of a simulation, in the order of its stages. */
interface Report {

  /** The time that the simulation takes to be now, if it is not the clock's. */
  void time(String words);

  void before(ClusterState cluster);

  void modifications(List<Modification> modifications);

  /**
   * Shows the scores or capacities on which the assignment is based.
   *
   * @param title what kind of figures these are; the empty string if nothing else is shown
   */
  void figures(String title, List<ScoreLine> figures);

  void changes(List<Change> changes);

  void transition(List<Executed> executed);

  void after(ClusterState cluster);

  /** All of it. */
  String finish();
}
