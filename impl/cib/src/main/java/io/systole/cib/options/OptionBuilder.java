package io.systole.cib.options;

import com.google.common.collect.ImmutableList;
import java.util.OptionalLong;

/** Builds an {@code OptionDefinition}. */
final class OptionBuilder {

  private final String word;
  private final OptionType type;
  private final String standard;
  private ImmutableList<String> olderNames = ImmutableList.of();
  private String standardInWords = "";
  private ImmutableList<String> choices = ImmutableList.of();
  private OptionalLong least = OptionalLong.empty();

  private String since = "1.0";

  private boolean outworn;
  private boolean obeyed = true;
  private String meaning = "";

  private OptionBuilder(String word, OptionType type, String standard) {
    this.word = word;
    this.type = type;
    this.standard = standard;
  }

  static OptionBuilder flag(String word, boolean standard) {
    return new OptionBuilder(word, OptionType.FLAG, Boolean.toString(standard));
  }

  static OptionBuilder number(String word, long standard) {
    return new OptionBuilder(word, OptionType.NUMBER, Long.toString(standard));
  }

  static OptionBuilder score(String word, String standard) {
    return new OptionBuilder(word, OptionType.SCORE, standard);
  }

  static OptionBuilder time(String word, String standard) {
    return new OptionBuilder(word, OptionType.TIME, standard);
  }

  static OptionBuilder share(String word, String standard) {
    return new OptionBuilder(word, OptionType.SHARE, standard);
  }

  static OptionBuilder date(String word) {
    return new OptionBuilder(word, OptionType.DATE, "");
  }

  static OptionBuilder zone(String word, String standard) {
    return new OptionBuilder(word, OptionType.ZONE, standard);
  }

  static OptionBuilder text(String word, String standard) {
    return new OptionBuilder(word, OptionType.TEXT, standard);
  }

  /** An option with a fixed list of values. The default may be "", which means no value. */
  static OptionBuilder choice(String word, String standard, String... choices) {
    OptionBuilder draft = new OptionBuilder(word, OptionType.CHOICE, standard);
    draft.choices = ImmutableList.copyOf(choices);
    return draft;
  }

  /** Allows one special text in addition to the values of the type. */
  OptionBuilder orElse(String text) {
    choices = ImmutableList.of(text);
    return this;
  }

  OptionBuilder older(String... names) {
    olderNames = ImmutableList.copyOf(names);
    return this;
  }

  OptionBuilder otherwise(String inWords) {
    standardInWords = inWords;
    return this;
  }

  OptionBuilder atLeast(long number) {
    least = OptionalLong.of(number);
    return this;
  }

  OptionBuilder since(String version) {
    since = version;
    return this;
  }

  OptionBuilder adviseAgainst() {
    outworn = true;
    return this;
  }

  /** Marks the option as one that a CIB may set, but that Systole ignores. */
  OptionBuilder notObeyed() {
    obeyed = false;
    return this;
  }

  OptionBuilder means(String words) {
    meaning = words;
    return this;
  }

  OptionDefinition facts() {
    return new OptionDefinition(
        word,
        type,
        olderNames,
        standard,
        standardInWords,
        choices,
        least,
        since,
        outworn,
        obeyed,
        meaning);
  }
}
