package io.systole.agents;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;

/**
 * Parses the output of the fence agent action {@code list}.
 *
 * <p>The format differs between agents: a line may have several targets, or an outlet's number and
 * state. So each word counts as a name, except for states and error messages.
 *
 * <p>Source: the behavior of Pacemaker's fencer.
 */
public final class FenceTargetList {

  private static final Splitter LINES = Splitter.on('\n').omitEmptyStrings();

  private static final Splitter FIELDS =
      Splitter.on(CharMatcher.anyOf(",;")).omitEmptyStrings().trimResults();
  private static final Splitter WORDS =
      Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().trimResults();

  /** The characters that end a name, such as the parenthesis in {@code node1(running)}. */
  private static final CharMatcher NOT_OF_A_NAME =
      CharMatcher.inRange('a', 'z')
          .or(CharMatcher.inRange('A', 'Z'))
          .or(CharMatcher.inRange('0', '9'))
          .or(CharMatcher.anyOf("_.-"))
          .negate();

  private static final ImmutableSet<String> STATES = ImmutableSet.of("on", "off");

  private FenceTargetList() {}

  /**
   * Extracts the node and outlet names from a fence agent's output for the action {@code list}. The
   * names are returned in lower case, since target names are case-insensitive.
   */
  public static ImmutableSet<String> names(String output) {
    ImmutableSet.Builder<String> names = ImmutableSet.builder();
    for (String line : LINES.split(output.replace("\\n", "\n"))) {
      if (!line.contains("invalid") && !line.contains("variable")) {
        addNames(Ascii.toLowerCase(line), names);
      }
    }
    return names.build();
  }

  private static void addNames(String line, ImmutableSet.Builder<String> names) {
    for (String field : FIELDS.split(line)) {
      if (!STATES.contains(field)) {
        // An outlet's name may contain spaces, so the unsplit text also counts as a name.
        names.add(field);
      }
      for (String word : WORDS.split(field)) {
        int end = NOT_OF_A_NAME.indexIn(word);
        String name = end < 0 ? word : word.substring(0, end);
        if (!name.isEmpty() && !STATES.contains(name)) {
          names.add(name);
        }
      }
    }
  }
}
