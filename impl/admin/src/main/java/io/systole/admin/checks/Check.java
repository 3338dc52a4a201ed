package io.systole.admin.checks;

import com.google.common.base.Ascii;

/** The checks of a cluster. Never change an id: administrators silence checks by their ids. */
public enum Check {
  FENCING_OFF(Severity.ERROR),
  NODE_WITHOUT_DEVICE(Severity.ERROR),
  FENCING_UNTESTED(Severity.WARNING),
  FENCE_RACE(Severity.WARNING),
  PRIORITY_DELAY(Severity.WARNING),
  FENCING_TIMEOUT(Severity.WARNING),
  SERIAL_FENCING(Severity.WARNING),
  QUORUM_IGNORED(Severity.ERROR),
  TWO_NODE_MISSING(Severity.WARNING),
  TWO_NODE_WRONG(Severity.ERROR),
  WAIT_FOR_ALL(Severity.WARNING),
  EXPECTED_VOTES(Severity.WARNING),
  NODES_DIFFER(Severity.WARNING),
  CONF_DIFFERS(Severity.ERROR),
  CONF_NOT_LOADED(Severity.WARNING),
  SINGLE_LINK(Severity.NOTE),
  LINKS_SHARED(Severity.WARNING),
  TOKEN(Severity.WARNING),
  CONSENSUS(Severity.WARNING),
  OLD_TRANSPORT(Severity.WARNING),
  WEAK_CRYPTO(Severity.WARNING),
  NAME_RESOLUTION(Severity.WARNING),
  FIREWALL(Severity.WARNING),
  CLOCK(Severity.WARNING),
  SBD_INACTIVE(Severity.WARNING),
  SBD_PACEMAKER(Severity.WARNING),
  SBD_START_MODE(Severity.WARNING),
  SBD_MSGWAIT(Severity.WARNING),
  SBD_DISKS(Severity.WARNING),
  WATCHDOG_TIMEOUT(Severity.WARNING),
  QDEVICE_TIMEOUT(Severity.WARNING),
  WATCHDOG_DEVICE(Severity.WARNING),
  WATCHDOG_FENCING(Severity.ERROR),
  UNIT_ENABLED(Severity.WARNING),
  FSTAB(Severity.WARNING),
  LEFTOVER_CONSTRAINT(Severity.WARNING),
  MONITOR(Severity.WARNING),
  SHORT_TIMEOUT(Severity.WARNING),
  NEAR_TIMEOUT(Severity.WARNING),
  FAILBACK(Severity.WARNING),
  PERMANENT_BAN(Severity.WARNING),
  FORGOTTEN_MAINTENANCE(Severity.WARNING),
  VERSIONS_DIFFER(Severity.WARNING),
  FOREIGN_COMMANDS(Severity.ERROR),
  AGENT_MISSING(Severity.WARNING),
  AGENT_REFUSED(Severity.WARNING),
  DEFAULT_PASSWORD(Severity.WARNING),
  KEY_DIFFERS(Severity.ERROR),
  NODELIST(Severity.ERROR),
  QUORUM_PROVIDER(Severity.ERROR),
  UNIT_RESTART(Severity.WARNING),
  UNIT_LOOP(Severity.WARNING),
  UNIT_TIMEOUT(Severity.WARNING),
  CERTIFICATE_INVALID(Severity.ERROR),
  CERTIFICATE_EXPIRY(Severity.WARNING),
  PORT_CLOSED(Severity.ERROR),
  STORE_CONDITION(Severity.WARNING),
  LEASE_TIME(Severity.WARNING),
  EVIDENCE_UNUSED(Severity.WARNING),
  STORE_PAUSE(Severity.NOTE),
  VAIN_OPTION(Severity.NOTE),
  DETECTION_TIME(Severity.NOTE),
  NOT_CHECKED(Severity.NOTE);

  /** An error will cost data or service, a warning might, and a note only informs. */
  enum Severity {
    ERROR,
    WARNING,
    NOTE
  }

  private final Severity severity;

  Check(Severity severity) {
    this.severity = severity;
  }

  public String id() {
    return Ascii.toLowerCase(name()).replace('_', '-');
  }

  public String severity() {
    return Ascii.toLowerCase(severity.name());
  }
}
