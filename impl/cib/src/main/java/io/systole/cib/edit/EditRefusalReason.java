package io.systole.cib.edit;

import com.google.common.base.Ascii;
import java.util.Optional;

/** The machine-readable reason why an edit is refused. */
public enum EditRefusalReason {
  /** The element to change does not exist. */
  MISSING,
  /** The element to create exists already. */
  EXISTS,
  /** The CIB has changed since the client prepared the change. */
  OUTDATED,
  /** The result would not be a valid CIB. */
  INVALID,
  /** The user lacks the permission. */
  DENIED,
  /** The request is malformed or exceeds a limit; for example, it names an unknown section. */
  NONSENSE;

  /** This reason as it is written in messages, such as "missing". */
  public String word() {
    return Ascii.toLowerCase(name());
  }

  /** The inverse of {@link #word}. */
  public static Optional<EditRefusalReason> of(String word) {
    for (EditRefusalReason fault : values()) {
      if (fault.word().equals(word)) {
        return Optional.of(fault);
      }
    }
    return Optional.empty();
  }
}
