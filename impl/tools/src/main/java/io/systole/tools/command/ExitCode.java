package io.systole.tools.command;

import io.systole.admin.AdminException;
import io.systole.cib.rules.RuleStatus;
import java.util.Arrays;

/** The exit statuses of Pacemaker's tools, so that scripts keep working. */
public enum ExitCode {
  OK(0),
  /** A failure that no other status describes. */
  ERROR(1),
  /** A value that was given is wrong. */
  INVALID_PARAMETER(2),
  /** An agent does not implement the action. */
  UNIMPLEMENTED(3),
  /** The caller lacks the permission. */
  NOT_ALLOWED(4),
  /** An agent, or a dependency of the agent, is missing. */
  NOT_INSTALLED(5),
  /** An agent refuses its parameters. */
  NOT_CONFIGURED(6),
  /** An agent reports that its resource is stopped. */
  NOT_RUNNING(7),
  /** An agent reports that its resource is promoted. */
  PROMOTED(8),
  /** An agent reports that its resource is promoted, but has failed. */
  FAILED_PROMOTED(9),
  /** The command line was wrong. */
  USAGE(64),
  /** The input was wrong. */
  DATA(65),
  /** The input could not be read. */
  NO_INPUT(66),
  /** The cluster or the daemon cannot be reached. */
  UNAVAILABLE(69),
  /** A defect in this program. */
  SOFTWARE(70),
  /** A file could not be written. */
  CANNOT_CREATE(73),
  /** The configuration of the node was wrong. */
  CONFIGURATION(78),
  /** The connection to the daemon was lost before the reply. */
  DISCONNECTED(102),
  /** The change is based on an outdated state. */
  OLD(103),
  /** The named object does not exist. */
  NO_SUCH(105),
  /** The cluster does not have quorum. */
  NO_QUORUM(106),
  /** The action could do harm, and was not forced. */
  UNSAFE(107),
  /** The object to create exists already. */
  EXISTS(108),
  /** Several objects match where only one is allowed. */
  MULTIPLE(109),
  /** The rule has expired. */
  EXPIRED(110),
  /** The rule is not yet in effect. */
  NOT_YET_IN_EFFECT(111),
  /** The rule is not satisfied. */
  UNSATISFIED(113),
  TIMEOUT(124),
  /** An agent reports that its resource runs, but may fail soon. */
  DEGRADED(190),
  /** An agent reports that its resource is promoted, but may fail soon. */
  DEGRADED_PROMOTED(191);

  private final int status;

  ExitCode(int status) {
    this.status = status;
  }

  /** The code with the given number, or {@link #ERROR} for an unknown number. */
  public static ExitCode of(int status) {
    return Arrays.stream(values()).filter(code -> code.status == status).findFirst().orElse(ERROR);
  }

  /** The status with which a command ends after this failure. */
  public static ExitCode of(AdminException failure) {
    return failure instanceof ToolException own ? own.code() : valueOf(failure.kind().name());
  }

  /** The exit code of a command that has checked a rule with this result. */
  public static ExitCode of(RuleStatus status) {
    return switch (status) {
      case IN_EFFECT -> OK;
      case NOT_YET -> NOT_YET_IN_EFFECT;
      case EXPIRED -> EXPIRED;
      case UNSATISFIED -> UNSATISFIED;
    };
  }

  public int status() {
    return status;
  }

  /** Pacemaker's description of this exit status. */
  public String description() {
    return ResultCode.Family.EXIT.of(status).description();
  }
}
