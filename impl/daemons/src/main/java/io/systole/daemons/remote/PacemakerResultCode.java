package io.systole.daemons.remote;

import io.systole.cib.edit.EditRefusalReason;
import io.systole.ipc.IpcError;
import java.util.List;

/** Pacemaker's result code of a command: a negated errno, or its own code from -201 down. */
enum PacemakerResultCode {
  OK(0),
  NOT_THERE(-6),
  DENIED(-13),
  INVALID(-22),
  TIMED_OUT(-62),
  ALREADY_THERE(-17),
  NOT_SUPPORTED(-95),
  FAILED(-201),
  NO_QUORUM(-202),
  BAD_SCHEMA(-203),
  OLD_DATA(-205),
  BAD_PATCH(-206);

  /** The CIB manager's error codes for a refused edit begin with this. */
  private static final String EDIT_FAULT = "edit-";

  private final int code;

  PacemakerResultCode(int code) {
    this.code = code;
  }

  int code() {
    return code;
  }

  static PacemakerResultCode of(IpcError error, PacemakerCibCommand command) {
    String code = error.code();
    if (code.startsWith(EDIT_FAULT)) {
      return EditRefusalReason.of(code.substring(EDIT_FAULT.length()))
          .map(fault -> of(fault, command))
          .orElse(FAILED);
    }
    return switch (code) {
      case "permission-denied" -> DENIED;
      case "no-quorum", "awaits-fencing", "not-synchronised" -> NO_QUORUM;
      case "unknown-outcome" -> TIMED_OUT;
      case "bad-request" -> INVALID;
      case "unknown-request" -> NOT_SUPPORTED;
      default -> FAILED;
    };
  }

  private static PacemakerResultCode of(EditRefusalReason fault, PacemakerCibCommand command) {
    boolean patch = List.of("cib_apply_diff", "cib_patch").contains(command.operation());
    return switch (fault) {
      case MISSING -> patch ? BAD_PATCH : NOT_THERE;
      case EXISTS -> ALREADY_THERE;
      case OUTDATED -> OLD_DATA;
      case INVALID -> BAD_SCHEMA;
      case DENIED -> DENIED;
      case NONSENSE -> INVALID;
    };
  }
}
