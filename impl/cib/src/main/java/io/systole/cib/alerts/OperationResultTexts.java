package io.systole.cib.alerts;

import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;

/** Pacemaker's exact texts for the result of an operation. Alert agents depend on them. */
final class OperationResultTexts {

  private OperationResultTexts() {}

  static String of(int status, int rc) {
    return status == OperationRecord.DONE ? exit(rc) : status(status);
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
      case OperationRecord.PENDING -> "Pending";
      case OperationRecord.CANCELLED -> "Cancelled";
      case OperationRecord.TIMEOUT -> "Timed Out";
      case OperationRecord.NOT_SUPPORTED -> "Unsupported";
      case OperationRecord.ERROR_HARD -> "Hard error";
      case OperationRecord.ERROR_FATAL -> "Fatal error";
      case OperationRecord.NOT_INSTALLED -> "Not installed";
      case OperationRecord.NOT_CONNECTED -> "Internal communication failure";
      case OperationRecord.INVALID -> "Cannot execute now";
      case OperationRecord.NO_FENCE_DEVICE -> "No fence device";
      case OperationRecord.NO_SECRETS -> "CIB secrets unavailable";
      default -> "Error";
    };
  }
}
