package io.systole.admin.file;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.edits.UnicodeLookalikes;
import io.systole.admin.shell.ScriptRunner;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes command lines as a POSIX shell does, without any expansion. */
public final class CommandFile {

  private static final Pattern PLAIN = Pattern.compile("[\\p{L}0-9_@%+=:,./-]+");
  private static final Pattern SPACED_END = Pattern.compile("\\\\\\h+(#.*)?\n");
  private static final String SPECIAL = "$`|&;<>()";

  /**
   * One command of the file.
   *
   * @param number the line on which the command begins, from 1
   * @param places the line number of each word
   */
  public record Line(int number, List<String> words, List<Integer> places) {

    /** The line of the word that an error message is about, or else the command's first line. */
    int numberFor(String message) {
      int best = 0;
      int found = number;
      for (int i = 0; i < words.size(); i++) {
        int weight = weight(words.get(i), message);
        if (weight > 0 && weight >= best) {
          best = weight;
          found = places.get(i);
        }
      }
      return found;
    }

    private static int weight(String word, String message) {
      List<String> plain = Splitter.on(' ').splitToList(message);
      if (message.contains("'" + word + "'") || (word.startsWith("-") && plain.contains(word))) {
        return 4;
      }
      int weight = 0;
      for (String part : Iterables.concat(List.of(word), Splitter.on(' ').split(word))) {
        List<String> pair = Splitter.on('=').limit(2).splitToList(part);
        boolean quoted = pair.stream().anyMatch(one -> message.contains("'" + one + "'"));
        boolean named = pair.size() == 2 && plain.contains(pair.getFirst());
        weight = Math.max(weight, (quoted ? 2 : 0) + (named ? 1 : 0));
      }
      return weight;
    }
  }

  private final String text;
  private final List<Line> lines = new ArrayList<>();
  private final List<String> words = new ArrayList<>();
  private final List<Integer> places = new ArrayList<>();
  private int at;
  private int number = 1;

  /** The last line on which a {@code #} comment ended a command; used in error messages. */
  private int cutAt;

  /** The first line whose quotes span lines, or 0. A missing quote is most likely there. */
  private int suspect;

  private CommandFile(String text) {
    this.text = text;
  }

  /** The line that runs {@code systole} with these arguments. */
  public static String line(List<String> arguments) {
    return arguments.stream()
        .map(word -> PLAIN.matcher(word).matches() ? word : ScriptRunner.quoted(word))
        .collect(Collectors.joining(" ", "systole ", ""));
  }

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
      cutAt = words.isEmpty() ? cutAt : number;
      at = text.indexOf('\n', at);
    } else if (text.startsWith("\\\n", at)) {
      at += 2;
      number++;
    } else if (Character.isWhitespace(next)) {
      if (take() == '\n') {
        endLine();
      }
    } else {
      boolean atMargin = at > 0 && text.charAt(at - 1) == '\n';
      int place = number;
      String word = word();
      checkStart(word, atMargin, place);
      words.add(word);
      places.add(place);
    }
  }

  /** Fails if a word shows that the previous line has a backslash too many or too few. */
  private void checkStart(String word, boolean atMargin, int place) throws AdminException {
    if (atMargin
        && word.equals("systole")
        && text.startsWith(" ", at)
        && !words.isEmpty()
        && words.getFirst().equals(word)) {
      throw wrong(place - 1, "a \\ joins the next command to this one", "Remove the \\.");
    }
    if (words.isEmpty() && !lines.isEmpty() && (word.contains("=") || word.startsWith("-"))) {
      int last = lines.getLast().places().getLast();
      throw cutAt >= last
          ? wrong(
              cutAt,
              "a comment ends the command, but line " + place + " goes on with it",
              "Put the comment before the command. Only its last line has no \\.")
          : wrong(
              place,
              "this continues the command of line "
                  + lines.getLast().number()
                  + ", but line "
                  + (place - 1)
                  + " does not end with \\",
              "End each line of a command but the last with \\, and leave no empty line.");
    }
  }

  private void endLine() {
    if (!words.isEmpty()) {
      lines.add(new Line(places.getFirst(), List.copyOf(words), List.copyOf(places)));
      words.clear();
      places.clear();
    }
  }

  private String word() throws AdminException {
    StringBuilder word = new StringBuilder();
    char quote = 0;
    int opened = number;
    while (at < text.length() && (quote != 0 || !Character.isWhitespace(text.charAt(at)))) {
      if (quote == 0) {
        checkUnquoted();
      }
      char next = take();
      if (quote == 0 ? next == '\'' || next == '"' : next == quote) {
        suspect = quote != 0 && opened < number && suspect == 0 ? opened : suspect;
        opened = number;
        quote = quote == 0 ? next : 0;
      } else if (next == '\\'
          && (quote == 0 || (quote == '"' && "\"\\$`\n".indexOf(text.charAt(at)) >= 0))) {
        char escaped = take();
        word.append(escaped == '\n' ? "" : String.valueOf(escaped));
      } else if (quote == 0
          ? SPECIAL.indexOf(next) >= 0
          : quote == '"' && (next == '$' || next == '`')) {
        throw wrong(
            number,
            "'" + next + "' has a meaning in a shell, and none here",
            "Put the word in single quotes.");
      } else {
        word.append(next);
      }
    }
    if (quote != 0) {
      throw wrong(suspect == 0 ? opened : suspect, "a quote is not closed", "Close it.");
    }
    return word.toString();
  }

  private void checkUnquoted() throws AdminException {
    int next = text.codePointAt(at);
    if (next == '\\' && SPACED_END.matcher(text).region(at, text.length()).lookingAt()) {
      throw wrong(
          number, "a space follows the \\ at the end of the line", "Remove all after the \\.");
    }
    Optional<String> odd =
        next < 0x80 ? Optional.empty() : UnicodeLookalikes.in(Character.toString(next));
    if (odd.isPresent()) {
      throw wrong(
          number,
          "there is " + odd.get() + " in column " + (at - text.lastIndexOf('\n', at)),
          "Type it again, with plain spaces, quotes and dashes."
              + " If you mean it, put the word in single quotes.");
    }
  }

  private char take() {
    char next = text.charAt(at++);
    number += next == '\n' ? 1 : 0;
    return next;
  }

  private static AdminException wrong(int line, String problem, String remedy) {
    return new AdminException(Kind.DATA, "line " + line + ": " + problem, remedy);
  }
}
