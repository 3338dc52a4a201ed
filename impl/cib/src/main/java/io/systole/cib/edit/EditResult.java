package io.systole.cib.edit;

import io.systole.cib.Cib;

/** The result of applying edits to a CIB. Either all were applied, or none. */
public sealed interface EditResult {

  /** Which part of the CIB the edits changed. This decides when the client gets its reply. */
  enum Kind {
    /** The edits changed nothing; the version is unchanged. */
    NOTHING,
    /** Only the status changed, or a root attribute such as dc-uuid. num_updates was raised. */
    STATUS,
    /** The edits changed the configuration; the CIB's attribute {@code epoch} was raised. */
    CONFIGURATION
  }

  record Applied(Cib cib, Kind kind) implements EditResult {}

  /**
   * The edits were refused, and the CIB is unchanged.
   *
   * @param reason a readable reason that names the element and the value
   * @param remedy advice on how to correct the change
   */
  record Refused(EditRefusalReason fault, String reason, String remedy) implements EditResult {}
}
