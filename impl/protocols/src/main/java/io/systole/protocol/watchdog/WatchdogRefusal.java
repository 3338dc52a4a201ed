package io.systole.protocol.watchdog;

import com.google.common.base.Ascii;

/** The reasons to refuse watchdog fencing. The manual lists them by their ids. */
public enum WatchdogRefusal {
  TWO_NODE("each of two nodes has quorum alone", "use a fence device, or add a third vote"),
  TOO_FEW_VOTES(
      "the engine has fewer than three votes",
      "use a fence device, or add a node or a quorum device"),
  EXPECTED_VOTES(
      "the engine needs so few votes that two parts can have quorum",
      "let it expect the votes of all nodes, and reload its configuration"),
  LAST_MAN_STANDING(
      "last_man_standing can give quorum to two parts", "remove it from corosync.conf"),
  ALLOW_DOWNSCALE("allow_downscale can give quorum to two parts", "remove it from corosync.conf"),
  QDEVICE_TIMEOUT(
      "the quorum device may take as long as the watchdog, or longer",
      "set sync_timeout in corosync.conf below watchdog-timeout"),
  QUORUM_IGNORED(
      "a node without quorum starts resources",
      "set no-quorum-policy to another value than ignore"),
  WATCHDOG_TIMEOUT(
      "fencing-watchdog-timeout is less than twice the target's watchdog-timeout",
      "raise the option"),
  OLD_TARGET(
      "the target runs a version that may feed its watchdog while it is fenced",
      "update it; if it is lost, switch it off and run 'systole fence-confirm NODE'"),
  NO_WATCHDOG(
      "the cluster does not rely on a watchdog on the target or on this node",
      "configure one on each node, and set fencing-watchdog-timeout");

  private final String cause;
  private final String remedy;

  WatchdogRefusal(String cause, String remedy) {
    this.cause = cause;
    this.remedy = remedy;
  }

  /** The name in messages and in the manual, such as {@code two-node}. */
  public String id() {
    return Ascii.toLowerCase(name()).replace('_', '-');
  }

  /** The error text with the refusal's id and cause, but without the remedy. */
  public String finding() {
    return "watchdog fencing is refused (" + id() + "): " + cause;
  }

  public String remedy() {
    return remedy;
  }

  /** The whole message for a log or a fencing result. */
  public String message() {
    return finding() + "; " + remedy;
  }
}
