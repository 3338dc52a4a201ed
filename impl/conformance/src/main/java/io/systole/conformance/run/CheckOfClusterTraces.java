package io.systole.conformance.run;

/** Checks one rule on the traces of a cluster run. */
interface CheckOfClusterTraces {
  /** Receives each step. The steps of one process arrive in the order in which they ran. */
  void read(TraceLine line);

  /** Called after the last step, to report the problems that only the whole run shows. */
  default void finish() {}
}
