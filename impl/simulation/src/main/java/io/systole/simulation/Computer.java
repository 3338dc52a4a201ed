package io.systole.simulation;

import io.systole.kernel.NodeName;

/** A computer with a power supply: a cluster node or a remote node. */
interface Computer {

  NodeName name();

  boolean isUp();

  Health health();

  void boot();

  /** Everything on the machine ends at once. */
  void crash();
}
