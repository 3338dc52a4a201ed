package io.systole.testing.cibs;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/** Converts pairs of the form {@code name=value}. */
final class Pairs {

  private Pairs() {}

  static Map<String, String> map(String... pairs) {
    Map<String, String> result = new LinkedHashMap<>();
    Stream.of(pairs).forEach(pair -> result.put(name(pair), value(pair)));
    return result;
  }

  /** The pairs as XML attributes, each after a space. */
  static String attributes(String... pairs) {
    return Stream.of(pairs)
        .map(pair -> " " + name(pair) + "='" + value(pair) + "'")
        .collect(joining());
  }

  static String set(String tag, String id, String... pairs) {
    return "<%1$s id='%2$s'>%3$s</%1$s>".formatted(tag, id, elements(id, pairs));
  }

  /** The pairs as {@code nvpair} elements, whose ids begin with the owner's. */
  static String elements(String owner, String... pairs) {
    return Stream.of(pairs)
        .map(pair ->
            "<nvpair id='%s-%s' name='%s' value='%s'/>"
                .formatted(owner, name(pair).replace('#', '.'), name(pair), value(pair)))
        .collect(joining());
  }

  private static String name(String pair) {
    return pair.substring(0, pair.indexOf('='));
  }

  private static String value(String pair) {
    return pair.substring(pair.indexOf('=') + 1);
  }
}
