package io.systole.scheduler.display;

import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;

/** The display texts for operation results. */
public final class ResultDisplayTexts {

  private static final long SECOND = 1000;
  private static final long MINUTE = 60 * SECOND;
  private static final long HOUR = 60 * MINUTE;
  private static final long DAY = 24 * HOUR;

  private ResultDisplayTexts() {}

  public static String ofExit(int code) {
    return switch (code) {
      case OcfResult.OK -> "OK";
      case OcfResult.ERROR -> "Error occurred";
      case OcfResult.INVALID_PARAMETER -> "Invalid parameter";
      case OcfResult.UNIMPLEMENTED -> "Unimplemented";
      case OcfResult.INSUFFICIENT_PRIVILEGES -> "Insufficient privileges";
      case OcfResult.NOT_INSTALLED -> "Not installed";
      case OcfResult.NOT_CONFIGURED -> "Not configured";
      case OcfResult.NOT_RUNNING -> "Not running";
      case OcfResult.PROMOTED -> "Promoted";
      case OcfResult.PROMOTED_FAILED -> "Failed in promoted role";
      case 124 -> "Timeout occurred";
      case OcfResult.DEGRADED -> "Service is active but might fail soon";
      case OcfResult.DEGRADED_PROMOTED -> "Service is promoted but might fail soon";
      case OcfResult.PENDING -> "No exit status available";
      default -> "Unknown exit status";
    };
  }

  /** The text for an operation's execution status, such as "Timed out". */
  public static String ofStatus(int status) {
    return switch (status) {
      case OperationRecord.PENDING -> "Pending";
      case OperationRecord.DONE -> "Done";
      case OperationRecord.CANCELLED -> "Cancelled";
      case OperationRecord.TIMEOUT -> "Timed out";
      case OperationRecord.NOT_SUPPORTED -> "Unsupported";
      case OperationRecord.ERROR -> "Error";
      case OperationRecord.ERROR_HARD -> "Hard error";
      case OperationRecord.ERROR_FATAL -> "Fatal error";
      case OperationRecord.NOT_INSTALLED -> "Not installed";
      case OperationRecord.NOT_CONNECTED -> "Internal communication failure";
      case OperationRecord.INVALID -> "Cannot execute now";
      case 10 -> "No fence device";
      case 11 -> "CIB secrets unavailable";
      default -> "Unrecognized status";
    };
  }

  static String ofDuration(long millis) {
    StringBuilder text = new StringBuilder();
    long rest = millis;
    rest = append(text, rest, DAY, "d");
    rest = append(text, rest, HOUR, "h");
    rest = append(text, rest, MINUTE, "m");
    if (rest >= SECOND) {
      text.append(rest / SECOND);
      if (rest % SECOND > 0) {
        text.append('.').append(Long.toString(SECOND + rest % SECOND).substring(1));
      }
      text.append('s');
    } else if (rest > 0) {
      text.append(rest).append("ms");
    }
    return text.isEmpty() ? "0s" : text.toString();
  }

  private static long append(StringBuilder text, long millis, long unit, String name) {
    if (millis >= unit) {
      text.append(millis / unit).append(name);
    }
    return millis % unit;
  }
}
