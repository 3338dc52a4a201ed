package io.systole.cib.edit;

import io.systole.cib.Cib;

/** The result of applying edits to a CIB. Either all were applied, or none. */
public sealed interface EditResult {

  /** The part of the CIB that a change affects. It decides when the change can be acknowledged. */
  enum Kind {
    /** The edits changed nothing; the version is unchanged. */
    NOTHING,
    /** The status, or the status attributes of {@code <cib>}; num_updates was raised. */
    STATUS,
    /** The configuration; the epoch was raised. */
    CONFIGURATION
  }

  /** The edits were applied. */
  record Applied(Cib cib, Kind kind) implements EditResult {}

  /**
   * The edits were refused, and the CIB is unchanged.
   *
   * @param fault the machine-readable reason
   * @param reason a readable reason that names the element and the value
   * @param remedy advice on how to correct the change
   */
  record Refused(EditFault fault, String reason, String remedy) implements EditResult {}
}
