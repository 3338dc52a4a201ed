package io.systole.agents;

import io.systole.kernel.OcfResult;
import java.util.Optional;

/** The codes of {@link OcfResult} that an agent can return, with a description of each. */
public enum OcfExitCode {
  OK(OcfResult.OK, "ok"),
  ERROR(OcfResult.ERROR, "error"),
  INVALID_PARAMETER(OcfResult.INVALID_PARAMETER, "invalid parameter"),
  UNIMPLEMENTED(OcfResult.UNIMPLEMENTED, "action not implemented"),
  INSUFFICIENT_PRIVILEGES(OcfResult.INSUFFICIENT_PRIVILEGES, "insufficient privileges"),
  NOT_INSTALLED(OcfResult.NOT_INSTALLED, "not installed"),
  NOT_CONFIGURED(OcfResult.NOT_CONFIGURED, "not configured"),
  NOT_RUNNING(OcfResult.NOT_RUNNING, "not running"),
  PROMOTED(OcfResult.PROMOTED, "promoted"),
  PROMOTED_FAILED(OcfResult.PROMOTED_FAILED, "promoted but failed"),
  DEGRADED(OcfResult.DEGRADED, "degraded"),
  DEGRADED_PROMOTED(OcfResult.DEGRADED_PROMOTED, "promoted and degraded");

  private final int code;
  private final String meaning;

  OcfExitCode(int code, String meaning) {
    this.code = code;
    this.meaning = meaning;
  }

  public static Optional<OcfExitCode> of(int code) {
    for (OcfExitCode known : values()) {
      if (known.code == code) {
        return Optional.of(known);
      }
    }
    return Optional.empty();
  }

  public static String describe(int code) {
    return of(code).map(OcfExitCode::meaning).orElse("unknown exit code " + code);
  }

  public int code() {
    return code;
  }

  /** A short description, such as "not running". */
  public String meaning() {
    return meaning;
  }
}
