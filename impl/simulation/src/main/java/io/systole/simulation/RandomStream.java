package io.systole.simulation;

/** The independent random streams. An extra draw from one does not shift the others. */
enum RandomStream {
  /** Which faults strike, and when. */
  CHAOS,
  /** When nodes have power. */
  POWER,
  /** How long daemons take. */
  DAEMONS,
  /** The behaviour of agents. */
  AGENTS,
  /** How long disks take. */
  DISKS,
  /** The requests of administrators. */
  CLIENTS,
  /** Which fault stays, and where. */
  SICKNESS,
  /** The time of day at which each node starts. */
  CLOCKS
}
