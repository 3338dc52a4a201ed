package io.systole.admin;

import com.google.common.collect.ImmutableList;
import io.systole.cib.SpellingSuggestions;
import java.util.Collection;

/** Suggests the names that a user may have meant. */
public final class NameSuggestions {

  private static final int MAX_COUNT = 3;

  private NameSuggestions() {}

  /**
   * A sentence that suggests known words similar to {@code word}. If none is similar, it lists all
   * known words.
   */
  public static String sentence(String word, Collection<String> known) {
    ImmutableList<String> near = SpellingSuggestions.nearest(word, known, MAX_COUNT);
    if (!near.isEmpty()) {
      return "Did you mean " + String.join(" or ", near) + "?";
    }
    return known.isEmpty()
        ? "There is none yet."
        : "There are: " + String.join(", ", known.stream().distinct().sorted().toList()) + ".";
  }
}
