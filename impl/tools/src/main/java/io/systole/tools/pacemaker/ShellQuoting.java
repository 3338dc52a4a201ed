package io.systole.tools.pacemaker;

import java.util.List;

/** Quotes a command line for a shell. */
public final class ShellQuoting {

  private ShellQuoting() {}

  /** Joins a command and its arguments, and quotes any that a shell would not read as one word. */
  public static String line(String command, List<String> words) {
    StringBuilder line = new StringBuilder(command);
    for (String word : words) {
      line.append(' ').append(isOneWord(word) ? word : quoted(word));
    }
    return line.toString();
  }

  private static String quoted(String word) {
    return "'" + word.replace("'", "'\\''") + "'";
  }

  private static boolean isOneWord(String word) {
    char quote = 0;
    for (int at = 0; at < word.length(); at++) {
      char c = word.charAt(at);
      if (c == '\\' && quote != '\'') {
        at++;
        if (at == word.length()) {
          return false;
        }
      } else if (quote != 0) {
        quote = c == quote ? 0 : quote;
      } else if (c == '\'' || c == '"') {
        quote = c;
      } else if (Character.isWhitespace(c)) {
        return false;
      }
    }
    return quote == 0 && !word.isEmpty() && !word.startsWith("#");
  }
}
