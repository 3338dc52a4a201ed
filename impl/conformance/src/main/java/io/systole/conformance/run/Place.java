package io.systole.conformance.run;

/**
 * A line of a file.
 *
 * @param line from 1
 */
record Place(String file, long line) {
  /** Names this line in a problem of another one. */
  String from(Place other) {
    return "line " + line + (file.equals(other.file) ? "" : " of " + file);
  }
}
