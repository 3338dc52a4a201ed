package io.systole.conformance.run;

/**
 * A line of a trace file.
 *
 * @param line the line number, counted from 1
 */
record TracePosition(String file, long line) {
  /** Names this line for a problem reported at {@code other}, with the file if it differs. */
  String from(TracePosition other) {
    return "line " + line + (file.equals(other.file) ? "" : " of " + file);
  }
}
