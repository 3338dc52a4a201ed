package io.systole.tools.pacemaker;

import com.google.common.collect.ImmutableList;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.apache.commons.cli.CommandLine;
import org.apache.commons.cli.Option;

/** An option that expands to zero or more other options. Commands see only the expansion. */
public final class OptionAlias extends Option {

  private static final long serialVersionUID = 1;

  /** The long options that replace the alias. The last option receives the alias's value. */
  private final ImmutableList<String> meaning;

  OptionAlias(String letter, String name, String argument, ImmutableList<String> meaning) {
    super(letter.isEmpty() ? null : letter, name, !argument.isEmpty(), description(meaning));
    this.meaning = meaning;
    setArgName(argument);
  }

  private static String description(List<String> meaning) {
    return meaning.isEmpty()
        ? "Accepted, and without effect."
        : "The same as " + String.join(" ", meaning) + ".";
  }

  /** Returns the arguments with all aliases expanded; empty if the arguments have no alias. */
  public static Optional<List<String>> resolved(CommandLine line) {
    if (Arrays.stream(line.getOptions()).noneMatch(OptionAlias.class::isInstance)) {
      return Optional.empty();
    }
    List<String> words = new ArrayList<>();
    for (Option option : line.getOptions()) {
      List<String> meant =
          option instanceof OptionAlias alias
              ? alias.meaning
              : ImmutableList.of("--" + option.getLongOpt());
      words.addAll(meant);
      if (!meant.isEmpty() && option.getValue() != null) {
        words.add(words.removeLast() + "=" + option.getValue());
      }
    }
    words.add("--");
    words.addAll(line.getArgList());
    return Optional.of(words);
  }
}
