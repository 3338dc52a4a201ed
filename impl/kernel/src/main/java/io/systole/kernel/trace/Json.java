package io.systole.kernel.trace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;

/** A JSON value in a trace. Numbers keep their text, and members keep their order. */
public sealed interface Json {

  record Missing() implements Json {}

  record Truth(boolean value) implements Json {}

  record Decimal(String text) implements Json {}

  record Text(String value) implements Json {}

  record Items(ImmutableList<Json> items) implements Json {}

  record Members(ImmutableMap<String, Json> members) implements Json {

    /** The member with this name, or {@link Missing}. */
    public Json get(String name) {
      return members.getOrDefault(name, MISSING);
    }
  }

  Missing MISSING = new Missing();

  /**
   * Parses one value.
   *
   * @throws JsonException with the column, if the text is not exactly one JSON value
   */
  static Json parse(String text) throws JsonException {
    return new JsonParser(text).document();
  }
}
