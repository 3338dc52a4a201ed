package io.systole.testing.cibs;

import static com.google.common.base.Strings.lenientFormat;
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
    return lenientFormat("<%s id='%s'>%s</%s>", tag, id, elements(id, pairs), tag);
  }

  /** The pairs as {@code nvpair} elements, whose ids begin with the owner's. */
  static String elements(String owner, String... pairs) {
    return Stream.of(pairs)
        .map(pair ->
            lenientFormat(
                "<nvpair id='%s-%s' name='%s' value='%s'/>",
                owner, name(pair).replace('#', '.'), name(pair), value(pair)))
        .collect(joining());
  }

  private static String name(String pair) {
    return pair.substring(0, pair.indexOf('='));
  }

  private static String value(String pair) {
    return pair.substring(pair.indexOf('=') + 1);
  }
}
