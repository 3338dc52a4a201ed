package io.systole.conformance.run;

/** A line of a trace file, counted from 1. */
record TracePosition(String file, long line) {
  /** Returns "line 7", or "line 7 of FILE" if {@code other} is in a different file. */
  String from(TracePosition other) {
    return "line " + line + (file.equals(other.file) ? "" : " of " + file);
  }
}
