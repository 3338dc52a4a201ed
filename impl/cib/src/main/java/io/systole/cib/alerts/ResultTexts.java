package io.systole.cib.alerts;

import io.systole.kernel.OcfResult;

/** Pacemaker's words for the result of an operation, which alert agents compare and forward. */
final class ResultTexts {

  /** The {@code op-status} of an agent that ended by itself. */
  private static final int DONE = 0;

  private ResultTexts() {}

  static String of(int status, int rc) {
    return status == DONE ? exit(rc) : status(status);
  }

  private static String exit(int rc) {
    return switch (rc) {
      case OcfResult.OK -> "ok";
      case OcfResult.ERROR -> "error";
      case OcfResult.INVALID_PARAMETER -> "invalid parameter";
      case OcfResult.UNIMPLEMENTED -> "unimplemented feature";
      case OcfResult.INSUFFICIENT_PRIVILEGES -> "insufficient privileges";
      case OcfResult.NOT_INSTALLED -> "not installed";
      case OcfResult.NOT_CONFIGURED -> "not configured";
      case OcfResult.NOT_RUNNING -> "not running";
      case OcfResult.PROMOTED -> "promoted";
      case OcfResult.PROMOTED_FAILED -> "promoted (failed)";
      case OcfResult.DEGRADED -> "degraded";
      case OcfResult.DEGRADED_PROMOTED -> "promoted (degraded)";
      default -> "unknown";
    };
  }

  private static String status(int status) {
    return switch (status) {
      case -1 -> "Pending";
      case 1 -> "Cancelled";
      case 2 -> "Timed Out";
      case 3 -> "Unsupported";
      case 5 -> "Hard error";
      case 6 -> "Fatal error";
      case 7 -> "Not installed";
      case 8 -> "Internal communication failure";
      case 9 -> "Cannot execute now";
      case 10 -> "No fence device";
      case 11 -> "CIB secrets unavailable";
      default -> "Error";
    };
  }
}
