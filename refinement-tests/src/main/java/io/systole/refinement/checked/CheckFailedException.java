package io.systole.refinement.checked;

/** TLC's result is not the one that the manifest expects. */
public final class CheckFailedException extends Exception {

  private static final long serialVersionUID = 1L;

  CheckFailedException(String faults) {
    super(faults);
  }

  /** Throws unless {@code faults} is empty. */
  static void throwIfAny(String faults) throws CheckFailedException {
    if (!faults.isEmpty()) {
      throw new CheckFailedException(faults);
    }
  }
}
