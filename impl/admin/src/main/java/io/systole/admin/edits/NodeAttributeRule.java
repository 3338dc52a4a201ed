package io.systole.admin.edits;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableSet;
import io.systole.admin.AdminException;
import io.systole.cib.secrets.RedactedData;
import io.systole.xml.Element;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A rule on node attributes as people write it: {@code site eq east and defined pingd}. */
public final class NodeAttributeRule {

  private static final ImmutableSet<String> COMPARISONS =
      ImmutableSet.of("eq", "ne", "lt", "lte", "gt", "gte");
  private static final ImmutableSet<String> TESTS = ImmutableSet.of("defined", "not_defined");

  /** Matches one word of a rule. A word in quotes can contain spaces. */
  private static final Pattern WORD = Pattern.compile("(['\"])(.*?)\\1(?= |$)|[^ ]+");

  private NodeAttributeRule() {}

  /** The text of a rule, with secret values masked. */
  public static String withoutSecrets(String text) throws AdminException {
    Element rule = parse(text, "rule");
    Element shown = RedactedData.of(rule).get();
    return shown.equals(rule) ? text : text(shown);
  }

  static Element parse(String text, String id) throws AdminException {
    return parse(text, words(text), id);
  }

  /**
   * Parses a rule from an exported file. Quotes normally belong to the value, so {@code site eq
   * 'a'} matches 'a' with its quotes. Exception: if the rule has a quoted space, as in {@code 'a
   * b'}, quotes only group words, as in a shell.
   */
  static Element parseExported(String text, String id) throws AdminException {
    List<String> plain = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    return plain.size() == words(text).size() ? parse(text, plain, id) : parse(text, id);
  }

  static boolean hasQuotes(String text) {
    return WORD.matcher(text).results().anyMatch(word -> word.group(2) != null);
  }

  private static List<String> words(String text) {
    return WORD.matcher(text)
        .results()
        .map(word -> word.group(2) == null ? word.group() : word.group(2))
        .toList();
  }

  private static Element parse(String text, List<String> words, String id) throws AdminException {
    Element rule = Element.of("rule", "id", id);
    for (int at = 0; ; at++) {
      List<String> rest = words.subList(at, words.size());
      Element expression = Element.of("expression", "id", id + "-expression");
      if (rest.size() >= 2 && TESTS.contains(rest.getFirst())) {
        rule =
            rule.plus(expression.with("attribute", rest.get(1)).with("operation", rest.getFirst()));
        at += 2;
      } else if (rest.size() >= 3 && COMPARISONS.contains(rest.get(1))) {
        rule =
            rule.plus(
                expression
                    .with("attribute", rest.getFirst())
                    .with("operation", rest.get(1))
                    .with("value", rest.get(2)));
        at += 3;
      } else {
        throw unreadable(text);
      }
      if (at == words.size()) {
        return rule;
      }
      String joiner = words.get(at);
      if (!joiner.matches("and|or") || !rule.attribute("boolean-op", joiner).equals(joiner)) {
        throw unreadable(text);
      }
      rule = rule.with("boolean-op", joiner);
    }
  }

  /** The text of a rule. Other conditions than attribute tests appear in parentheses. */
  static String text(Element rule) {
    return rule.children().stream()
        .map(NodeAttributeRule::part)
        .collect(Collectors.joining(" " + rule.attribute("boolean-op", "and") + " "));
  }

  private static String part(Element part) {
    String operation = part.attribute("operation", "");
    if (part.is("rule")) {
      return "(" + text(part) + ")";
    }
    if (!part.is("expression")) {
      return "("
          + String.join(
              " ",
              new CommandLineBuilder(part.name()).pairs("", part.without("id").attributes()).list())
          + ")";
    }
    return TESTS.contains(operation)
        ? operation + " " + part.attribute("attribute", "")
        : part.attribute("attribute", "") + " " + operation + " " + part.attribute("value", "");
  }

  private static AdminException unreadable(String text) {
    return AdminException.usage(
        "'" + text + "' is no rule",
        "Write ATTRIBUTE eq|ne|lt|lte|gt|gte VALUE, or defined|not_defined ATTRIBUTE. Join several"
            + " with 'and', or with 'or'.");
  }
}
