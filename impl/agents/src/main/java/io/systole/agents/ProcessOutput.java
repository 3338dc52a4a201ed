package io.systole.agents;

/**
 * One output stream of a process.
 *
 * @param text the end of the stream, decoded as UTF-8
 * @param dropped how many bytes came before {@code text} and were not kept
 */
public record ProcessOutput(String text, long dropped) {

  public static final ProcessOutput NONE = new ProcessOutput("", 0);

  /** The last line that is not blank, or the empty string. */
  public String lastLine() {
    String stripped = text.strip();
    return stripped.substring(stripped.lastIndexOf('\n') + 1).strip();
  }
}
