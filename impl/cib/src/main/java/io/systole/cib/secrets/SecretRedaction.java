package io.systole.cib.secrets;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Range;
import com.google.common.collect.RangeSet;
import com.google.common.collect.TreeRangeSet;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Hides secrets in all outputs, journals and logs. A secret is the {@code user:password} of a URL,
 * or the value of a setting with a name such as {@code passwd}. Secrets are also found inside
 * longer text, as in {@code --passwd x}.
 */
public final class SecretRedaction {

  /** The default redaction, which treats only the names of {@link SecretNames} as secret. */
  public static final SecretRedaction STANDARD = new SecretRedaction(_ -> false);

  /** A name before its value: {@code name=}, {@code --name } or {@code "name":}. */
  private static final Pattern NAME =
      Pattern.compile("(?<![\\w-])(?:--[\\w-]++[ \\t]++(?!-)|[\\w-]++(?:=| = |(?:\"|&quot;): ?))");

  /** The value after a {@code NAME} match, quoted or plain. It is captured without the quotes. */
  private static final Pattern VALUE =
      Pattern.compile(
          "'([^'\\n]*+)'|\"([^\"\\n]*+)\"|&quot;(.*?)&quot;|\\{([^}\\n]*+)}|([^\\s,\"]++)");

  /** Matches {@code a b} in the shell-quoted word {@code 'name=a b'}. */
  private static final Pattern QUOTED_REST = Pattern.compile("([^'\\n]++)(?=')");

  /** Captures a URL's {@code user:password}, or the password in CIFS's {@code user=NAME%PASS}. */
  private static final Pattern LOGIN =
      Pattern.compile("://([^/@\\s:]*+:[^/\\s\"]+)@|\\buser(?:name)?=[^\\s,%=]++%([^\\s,\"]++)");

  private final Predicate<String> further;

  /** Creates a redaction that also hides each setting whose name {@code further} accepts. */
  public SecretRedaction(Predicate<String> further) {
    this.further = further;
  }

  public boolean isSecret(String name) {
    return SecretNames.isSecret(name) || further.test(name);
  }

  /** The value of a setting, with secrets hidden. */
  public String value(String name, String value) {
    return isSecret(name) ? SecretNames.HIDDEN : text(value);
  }

  /** Hides the secrets in a word of a command line, which may be {@code NAME=VALUE}. */
  public String word(String word) {
    int sign = word.indexOf('=');
    return sign > 0 && sign < word.length() - 1 && isSecret(word.substring(0, sign))
        ? word.substring(0, sign + 1) + SecretNames.HIDDEN
        : text(word);
  }

  /** Hides the secrets in any text. */
  public String text(String text) {
    StringBuilder shown = new StringBuilder();
    int from = 0;
    for (Range<Integer> secret : find(text)) {
      shown.append(text, from, secret.lowerEndpoint()).append(SecretNames.HIDDEN);
      from = secret.upperEndpoint();
    }
    return from == 0 ? text : shown.append(text, from, text.length()).toString();
  }

  /** Hides the secrets in the attributes of an element and of its descendants. */
  public Element element(Element element) {
    return attributes(element)
        .withChildren(element.children().stream().map(this::element).toList());
  }

  /** Hides the secrets in an element's own attributes. */
  public Element attributes(Element element) {
    Element shown = element;
    for (Map.Entry<String, String> attribute : element.attributes().entrySet()) {
      String value = value(settingName(element, attribute.getKey()), attribute.getValue());
      shown = value.equals(attribute.getValue()) ? shown : shown.with(attribute.getKey(), value);
    }
    return shown;
  }

  /** The secrets in the attributes of one element. */
  public List<String> secrets(Element element) {
    return element.attributes().entrySet().stream()
        .flatMap(one -> secrets(settingName(element, one.getKey()), one.getValue()).stream())
        .toList();
  }

  /**
   * Lists the secrets in a setting's value. For a secret setting, that is the whole value. Other
   * values are searched: {@code ftp://joe:pw@host} yields {@code joe:pw} and {@code pw}.
   */
  public List<String> secrets(String name, String value) {
    return isSecret(name)
        ? List.of(value)
        : find(value).stream()
            .map(secret -> value.substring(secret.lowerEndpoint(), secret.upperEndpoint()))
            .flatMap(secret -> Stream.of(secret, secret.substring(secret.indexOf(':') + 1)))
            .distinct()
            .toList();
  }

  /**
   * The name of the setting whose value an XML attribute holds. For example, {@code value} in
   * {@code <nvpair name="passwd" value="x">} belongs to {@code passwd}. The result is empty if
   * {@code value-source} makes the XML attribute a reference instead of a value.
   */
  private static String settingName(Element element, String attribute) {
    return switch (attribute) {
      case "value" ->
          element.attribute("value-source", "literal").equals("literal")
              ? element.attribute("name", element.attribute("attribute", ""))
              : "";
      case "target-value" -> element.attribute("target-attribute", "");
      default -> attribute;
    };
  }

  private Set<Range<Integer>> find(String text) {
    if (!text.contains("=")
        && !text.contains("--")
        && !text.contains("://")
        && !text.contains("\":")
        && !text.contains(";:")) {
      return ImmutableSet.of();
    }
    RangeSet<Integer> found = TreeRangeSet.create();
    LOGIN.matcher(text).results().forEach(login -> add(login, found));
    for (Matcher name = NAME.matcher(text); name.find(); ) {
      if (isSecret(name.group().replaceFirst("[^\\w-].*", ""))
          && !found.contains(name.start())
          && !text.startsWith(SecretNames.HIDDEN, name.end())) {
        for (Pattern form :
            text.startsWith("'", name.start() - 1) ? List.of(QUOTED_REST, VALUE) : List.of(VALUE)) {
          Matcher value = form.matcher(text).region(name.end(), text.length());
          if (value.lookingAt()) {
            add(value, found);
            break;
          }
        }
      }
    }
    return found.asRanges();
  }

  private static void add(MatchResult match, RangeSet<Integer> found) {
    for (int group = 1; group <= match.groupCount(); group++) {
      if (match.start(group) >= 0) {
        found.add(Range.closedOpen(match.start(group), match.end(group)));
      }
    }
  }
}
