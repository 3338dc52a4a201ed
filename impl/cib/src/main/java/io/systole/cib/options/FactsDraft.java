package io.systole.cib.options;

import com.google.common.collect.ImmutableList;
import java.util.OptionalLong;

/** A builder for the definition of an option ({@code OptionFacts}). */
final class FactsDraft {

  private final String word;
  private final OptionType type;
  private final String standard;
  private ImmutableList<String> olderNames = ImmutableList.of();
  private String standardInWords = "";
  private ImmutableList<String> choices = ImmutableList.of();
  private OptionalLong least = OptionalLong.empty();

  /** The version that introduced the option; 1.0 unless the definition sets another. */
  private String since = "1.0";

  private boolean outworn;
  private boolean obeyed = true;
  private String meaning = "";

  private FactsDraft(String word, OptionType type, String standard) {
    this.word = word;
    this.type = type;
    this.standard = standard;
  }

  static FactsDraft flag(String word, boolean standard) {
    return new FactsDraft(word, OptionType.FLAG, Boolean.toString(standard));
  }

  static FactsDraft number(String word, long standard) {
    return new FactsDraft(word, OptionType.NUMBER, Long.toString(standard));
  }

  static FactsDraft score(String word, String standard) {
    return new FactsDraft(word, OptionType.SCORE, standard);
  }

  static FactsDraft time(String word, String standard) {
    return new FactsDraft(word, OptionType.TIME, standard);
  }

  static FactsDraft share(String word, String standard) {
    return new FactsDraft(word, OptionType.SHARE, standard);
  }

  static FactsDraft date(String word) {
    return new FactsDraft(word, OptionType.DATE, "");
  }

  static FactsDraft zone(String word, String standard) {
    return new FactsDraft(word, OptionType.ZONE, standard);
  }

  static FactsDraft text(String word, String standard) {
    return new FactsDraft(word, OptionType.TEXT, standard);
  }

  /** An option with a fixed list of values. The default may be "", which means no value. */
  static FactsDraft choice(String word, String standard, String... choices) {
    FactsDraft draft = new FactsDraft(word, OptionType.CHOICE, standard);
    draft.choices = ImmutableList.copyOf(choices);
    return draft;
  }

  /** Allows one special text in addition to the values of the type. */
  FactsDraft orElse(String text) {
    choices = ImmutableList.of(text);
    return this;
  }

  FactsDraft older(String... names) {
    olderNames = ImmutableList.copyOf(names);
    return this;
  }

  FactsDraft otherwise(String inWords) {
    standardInWords = inWords;
    return this;
  }

  FactsDraft atLeast(long number) {
    least = OptionalLong.of(number);
    return this;
  }

  FactsDraft since(String version) {
    since = version;
    return this;
  }

  FactsDraft adviseAgainst() {
    outworn = true;
    return this;
  }

  /** Marks the option as accepted but without effect. */
  FactsDraft notObeyed() {
    obeyed = false;
    return this;
  }

  FactsDraft means(String words) {
    meaning = words;
    return this;
  }

  OptionFacts facts() {
    return new OptionFacts(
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
