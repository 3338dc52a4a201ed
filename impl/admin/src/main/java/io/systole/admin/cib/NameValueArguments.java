package io.systole.admin.cib;

import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Converts between maps and the {@code NAME=VALUE} words of a command line. */
public final class NameValueArguments {

  private NameValueArguments() {}

  public static ImmutableMap<String, String> parse(List<String> words) throws AdminException {
    Map<String, String> pairs = new LinkedHashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      if (sign <= 0) {
        throw AdminException.usage("'" + word + "' is no setting", "Write it as NAME=VALUE.");
      }
      String name = word.substring(0, sign);
      if (pairs.put(name, word.substring(sign + 1)) != null) {
        throw AdminException.usage("'" + name + "' is set twice", "Give one value.");
      }
    }
    return ImmutableMap.copyOf(pairs);
  }

  /** Writes {@code NAME=VALUE} for each pair, after {@code option} unless that is empty. */
  public static List<String> words(String option, Map<String, String> pairs) {
    return pairs.entrySet().stream()
        .flatMap(pair -> Stream.of(option, pair.getKey() + "=" + pair.getValue()))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /**
   * The values set directly on an element, skipping attribute sets that have a rule. The effective
   * values can differ, because other sets can override these.
   */
  public static ImmutableMap<String, String> of(Element owner, SetKind kind) {
    Map<String, String> values = new LinkedHashMap<>();
    owner.children(kind.tag()).stream()
        .filter(CibFragments::isPlainSet)
        .flatMap(set -> set.children(NvPair.TAG).stream())
        .filter(pair -> pair.has("name"))
        .forEach(
            pair -> values.putIfAbsent(pair.attribute("name", ""), pair.attribute("value", "")));
    return ImmutableMap.copyOf(values);
  }
}
