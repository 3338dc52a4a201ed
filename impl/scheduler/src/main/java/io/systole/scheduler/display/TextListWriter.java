package io.systole.scheduler.display;

/** Writes nested lists as indented text with bullets, as Pacemaker's tools do. */
public final class TextListWriter implements NestedListWriter {

  private final StringBuilder text = new StringBuilder();
  private int depth;

  @Override
  public void begin(String header) {
    if (depth == 0) {
      text.append(header).append(":\n");
    } else {
      item(header + ":");
    }
    depth++;
  }

  @Override
  public void indent() {
    depth++;
  }

  @Override
  public void end() {
    depth--;
  }

  @Override
  public void item(String line) {
    // A line feed in a value must not look like a new line of the display.
    String shown = line.replace("\n", "\\n");
    text.append("  ".repeat(depth)).append("* ").append(shown).append('\n');
  }

  @Override
  public void line(String words) {
    text.append(words).append('\n');
  }

  @Override
  public void blank() {
    text.append('\n');
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
