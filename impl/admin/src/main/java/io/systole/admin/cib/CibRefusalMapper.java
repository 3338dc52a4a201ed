package io.systole.admin.cib;

import io.systole.admin.AdminException;
import io.systole.cib.edit.EditRefusalReason;

/** Maps the refusal of a CIB change to a kind of failure. */
public final class CibRefusalMapper {

  private static final String EDIT_FAULT = "edit-";

  private CibRefusalMapper() {}

  /** The kind of failure for an error code of the CIB manager. */
  public static AdminException.Kind kind(String code) {
    if (code.equals("permission-denied")) {
      return AdminException.Kind.NOT_ALLOWED;
    }
    return code.startsWith(EDIT_FAULT)
        ? EditRefusalReason.of(code.substring(EDIT_FAULT.length()))
            .map(CibRefusalMapper::kind)
            .orElse(AdminException.Kind.ERROR)
        : AdminException.Kind.ERROR;
  }

  public static AdminException.Kind kind(EditRefusalReason fault) {
    return switch (fault) {
      case MISSING -> AdminException.Kind.NO_SUCH;
      case EXISTS -> AdminException.Kind.EXISTS;
      case OUTDATED -> AdminException.Kind.OLD;
      case INVALID -> AdminException.Kind.CONFIGURATION;
      case DENIED -> AdminException.Kind.NOT_ALLOWED;
      case NONSENSE -> AdminException.Kind.ERROR;
    };
  }
}
