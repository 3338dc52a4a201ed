package io.systole.conformance.run;

/** One rule about a run. */
interface Check {
  /** Receives each step. The steps of one process come in their order. */
  void read(Line line);

  /** Reports the problems that need all steps. */
  default void finish() {}
}
