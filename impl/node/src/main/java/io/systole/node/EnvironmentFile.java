package io.systole.node;

import com.google.common.collect.ImmutableSortedMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Reads a file of variables as systemd does. Source: {@code EnvironmentFile=} in systemd.exec(5).
 */
public final class EnvironmentFile {
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  private final String text;
  private int at;

  private EnvironmentFile(String text) {
    this.text = text;
  }

  /** Returns the variables that the text assigns. A variable's last assignment wins. */
  public static ImmutableSortedMap<String, String> parse(String text) {
    return new EnvironmentFile(text.replace("\r\n", "\n") + "\n").variables();
  }

  private ImmutableSortedMap<String, String> variables() {
    Map<String, String> all = new TreeMap<>();
    while (at < text.length()) {
      String line = text.substring(at, text.indexOf('\n', at));
      int equals = line.indexOf('=');
      if (equals < 0
          || line.stripLeading().startsWith("#")
          || line.stripLeading().startsWith(";")) {
        at += line.length() + 1;
        continue;
      }
      at += equals + 1;
      String name = line.substring(0, equals).strip();
      String value = value();
      if (NAME.matcher(name).matches() && value.indexOf(0) < 0) {
        all.put(name, value);
      }
    }
    return ImmutableSortedMap.copyOf(all);
  }

  /** Reads a value. Quotes count only at its start: {@code a"b"} keeps its quotes. */
  private String value() {
    StringBuilder value = new StringBuilder();
    while (at < text.length() && " \t'\"".indexOf(text.charAt(at)) >= 0) {
      char next = text.charAt(at++);
      if (next == '\'' || next == '"') {
        value.append(until(next));
      }
    }
    return value.append(until('\n').stripTrailing()).toString();
  }

  private String until(char end) {
    StringBuilder part = new StringBuilder();
    while (at < text.length()) {
      char next = text.charAt(at++);
      if (next == end) {
        break;
      }
      if (next != '\\' || end == '\'' || at == text.length()) {
        part.append(next);
        continue;
      }
      char escaped = text.charAt(at++);
      if (escaped != '\n') {
        part.append(end == '"' && "\"\\`$".indexOf(escaped) < 0 ? "\\" : "").append(escaped);
      }
    }
    return part.toString();
  }
}
