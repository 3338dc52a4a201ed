package io.systole.cib.store;

import java.util.Optional;

/** The result of an attempt to save. */
public sealed interface SaveResult {

  /**
   * The CIB is on stable storage, as a new generation.
   *
   * @param warning the error, if older generations could not be removed afterwards
   */
  record Saved(long generation, Optional<String> warning) implements SaveResult {}

  /**
   * The CIB is not on stable storage; the previous generation is intact.
   *
   * @param reason a message that names the folder and the cause
   */
  record Failed(String reason, String remedy) implements SaveResult {}
}
