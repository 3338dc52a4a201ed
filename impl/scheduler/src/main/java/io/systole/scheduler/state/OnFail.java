package io.systole.scheduler.state;

/** The responses to a failed operation, from lenient to severe. */
public enum OnFail {
  IGNORE,
  DEMOTE,
  RESTART,
  RESET_REMOTE,
  RESTART_CONTAINER,
  BAN,
  BLOCK,
  STOP,
  STANDBY,
  FENCE
}
