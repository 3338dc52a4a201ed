package io.systole.cib.store;

import java.util.Optional;

/** The result of an attempt to save. */
public sealed interface SaveResult {

  /**
   * The CIB is on stable storage, in a new file with the number {@code generation}.
   *
   * @param warning the error, if older files could not be removed afterwards
   */
  record Saved(long generation, Optional<String> warning) implements SaveResult {}

  /**
   * The CIB is not on stable storage; the CIB that was saved before is intact.
   *
   * @param reason a message that names the folder and the cause
   */
  record Failed(String reason, String remedy) implements SaveResult {}
}
