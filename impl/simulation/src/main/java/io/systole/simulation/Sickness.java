package io.systole.simulation;

/** A fault that stays on one node until it is repaired, also across reboots. */
enum Sickness {
  /** No write of a worker thread ends. */
  DISK_HANGS,
  DISK_FULL,
  DISK_READ_ONLY,
  /** The node stands still, and its engine with it. */
  NODE_PAUSED,
  /** The engine sends and delivers nothing, so the daemons keep their last view. */
  ENGINE_HANGS,
  DAEMON_PAUSED,
  DAEMON_CANNOT_START,
  /** The node receives messages, but its own are lost. */
  MUTE,
  /** Each resource agent runs until its timeout. */
  AGENTS_HANG,
  /** The devices of the node's first fencing level never answer. */
  DEVICES_SILENT
}
