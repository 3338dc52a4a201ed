package io.systole.scheduler.display;

import com.google.common.html.HtmlEscapers;
import java.util.ArrayDeque;
import java.util.Deque;

/** Writes nested lists as an HTML body. The header of an outermost list becomes a heading. */
public final class HtmlListWriter implements NestedListWriter {

  private final StringBuilder body = new StringBuilder();

  private final Deque<String> open = new ArrayDeque<>();

  @Override
  public void begin(String header) {
    if (open.isEmpty()) {
      body.append("<h2>").append(escaped(header)).append("</h2>\n<ul>\n");
      open.push("</ul>\n");
    } else {
      body.append("<li>").append(escaped(header)).append("\n<ul>\n");
      open.push("</ul>\n</li>\n");
    }
  }

  @Override
  public void indent() {
    body.append("<li>\n<ul>\n");
    open.push("</ul>\n</li>\n");
  }

  @Override
  public void end() {
    body.append(open.pop());
  }

  @Override
  public void item(String line) {
    body.append("<li>").append(escaped(line)).append("</li>\n");
  }

  @Override
  public void line(String words) {
    body.append("<p>").append(escaped(words)).append("</p>\n");
  }

  /** Writes nothing, because headings separate the sections. */
  @Override
  public void blank() {}

  public static String escaped(String text) {
    return HtmlEscapers.htmlEscaper().escape(text);
  }

  @Override
  public String toString() {
    return body.toString();
  }
}
