package io.systole.admin.file;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.shell.Shell;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes command lines as a POSIX shell does, without any expansion. */
public final class CommandFile {

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}0-9_@%+=:,./-]+");
  private static final String SPECIAL = "$`|&;<>()";

  /**
   * A command.
   *
   * @param number of the line on which it begins, from 1
   */
  public record Line(int number, List<String> words) {}

  private final String text;
  private final List<Line> lines = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private int at;
  private int number = 1;
  private int begun = 1;

  private CommandFile(String text) {
    this.text = text;
  }

  /** The line that runs {@code systole} with these arguments. */
  public static String line(List<String> arguments) {
    return arguments.stream()
        .map(word -> PLAIN.matcher(word).matches() ? word : Shell.quoted(word))
        .collect(Collectors.joining(" ", "systole ", ""));
  }

  /** The commands of a text, without comments and empty lines. */
  public static List<Line> parse(String text) throws AdminException {
    CommandFile file = new CommandFile(text.replace("\r\n", "\n") + "\n");
    while (file.at < file.text.length()) {
      file.step();
    }
    file.endLine();
    return List.copyOf(file.lines);
  }

  private void step() throws AdminException {
    char next = text.charAt(at);
    if (next == '#') {
      at = text.indexOf('\n', at);
    } else if (text.startsWith("\\\n", at)) {
      at += 2;
      number++;
    } else if (Character.isWhitespace(next)) {
      if (take() == '\n') {
        endLine();
      }
    } else {
      words.add(word());
    }
  }

  private void endLine() {
    if (!words.isEmpty()) {
      lines.add(new Line(begun, List.copyOf(words)));
      words.clear();
    }
    begun = number;
  }

  private String word() throws AdminException {
    StringBuilder word = new StringBuilder();
    char quote = 0;
    while (at < text.length() && (quote != 0 || !Character.isWhitespace(text.charAt(at)))) {
      char next = take();
      if (quote == 0 ? next == '\'' || next == '"' : next == quote) {
        quote = quote == 0 ? next : 0;
      } else if (next == '\\'
          && (quote == 0 || (quote == '"' && "\"\\$`\n".indexOf(text.charAt(at)) >= 0))) {
        char escaped = take();
        word.append(escaped == '\n' ? "" : String.valueOf(escaped));
      } else if (quote == 0
          ? SPECIAL.indexOf(next) >= 0
          : quote == '"' && (next == '$' || next == '`')) {
        throw wrong(
            "'" + next + "' has a meaning in a shell, and none here",
            "Put the word in single quotes.");
      } else {
        word.append(next);
      }
    }
    if (quote != 0) {
      throw wrong("a quote is not closed", "Close it.");
    }
    return word.toString();
  }

  private char take() {
    char next = text.charAt(at++);
    number += next == '\n' ? 1 : 0;
    return next;
  }

  private AdminException wrong(String problem, String remedy) {
    return new AdminException(Kind.DATA, "line " + begun + ": " + problem, remedy);
  }
}
