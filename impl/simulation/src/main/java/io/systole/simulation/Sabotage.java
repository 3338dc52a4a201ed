package io.systole.simulation;

import io.systole.cib.Cib;
import io.systole.kernel.Trace;
import io.systole.xml.Element;

/**
 * Breaks the cluster on purpose, to see the promises' checks fire. What is not overridden is left
 * as it is.
 */
public interface Sabotage {

  /** None. */
  Sabotage NONE = new Sabotage() {};

  /** May change a step before the checks see it. */
  default Trace.TracedStep observed(Trace.TracedStep step) {
    return step;
  }

  /** May change the CIB with which a cluster of a theme begins. */
  default Cib configured(Cib cib) {
    return cib;
  }

  /** May change a request on its way to a daemon. */
  default Element requested(Element request) {
    return request;
  }

  /** Whether power switches report success without switching. */
  default boolean switchesLie() {
    return false;
  }

  /** Whether disks confirm writes that a crash then loses. */
  default boolean disksLie() {
    return false;
  }

  /** Whether the plans are not the scheduler's, so that the ledger may refuse their orders. */
  default boolean damagesPlans() {
    return false;
  }

  /** May change a daemon's reply on its way to the client. */
  default Element replied(Element reply) {
    return reply;
  }
}
