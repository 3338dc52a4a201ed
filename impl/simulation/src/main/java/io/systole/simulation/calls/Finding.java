package io.systole.simulation.calls;

/**
 * A violation that a check has found.
 *
 * @param kind the name of a {@link Rule} or of a promise
 */
public record Finding(String kind, long at, String text) {

  @Override
  public String toString() {
    return kind + " at " + Span.seconds(at) + ": " + text;
  }
}
