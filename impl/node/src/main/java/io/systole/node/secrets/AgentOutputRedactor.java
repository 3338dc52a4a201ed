package io.systole.node.secrets;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import io.systole.agents.AgentResult;
import io.systole.agents.ProcessOutput;
import io.systole.cib.secrets.SecretNames;
import io.systole.cib.secrets.SecretRedaction;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the secrets that an agent was given from the text that it has printed. */
public final class AgentOutputRedactor {

  /** Secrets below this length are hidden only as whole words, to keep the text readable. */
  private static final int SHORTEST_PART = 4;

  /** Matches the characters that a shell treats as separators, or escapes in its trace. */
  private static final Pattern BETWEEN_PARTS = Pattern.compile("[\\s'\"\\\\\\p{Cntrl}\\P{ASCII}]+");

  private static final String ESCAPED = "\007\b\033\f\r\t\013'\\";
  private static final String ESCAPES = "abEfrtv'\\";

  private final ImmutableList<String> values;

  private AgentOutputRedactor(ImmutableList<String> values) {
    this.values = values;
  }

  /**
   * Creates a redactor for one agent call. A parameter counts as secret if {@code cibsecret} stores
   * it, or if {@link SecretRedaction} recognizes it.
   *
   * @param configured the parameters in the CIB, with placeholders for stored secrets
   * @param given the parameters that the agent receives
   */
  public static AgentOutputRedactor of(Map<String, String> configured, Map<String, String> given) {
    return new AgentOutputRedactor(
        given.entrySet().stream()
            .flatMap(parameter ->
                Secrets.ELSEWHERE.equals(configured.get(parameter.getKey()))
                    ? Stream.of(parameter.getValue())
                    : SecretRedaction.STANDARD
                        .secrets(parameter.getKey(), parameter.getValue())
                        .stream())
            .flatMap(value -> value.lines().map(String::strip))
            .filter(value -> !value.isEmpty() && !value.equals(Secrets.ELSEWHERE))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .collect(ImmutableList.toImmutableList()));
  }

  /** The result without secrets in its reason, its standard error and its timeout report. */
  public AgentResult hiddenIn(AgentResult result) {
    return new AgentResult(
        result.status(),
        result.exitCode(),
        hiddenIn(result.reason()),
        result.output(),
        hiddenIn(result.errors()),
        result.took(),
        hiddenInCommands(result.report()));
  }

  /**
   * Hides the agent's secrets in command lines, even if a shell has split or quoted them. Any other
   * text that looks like a secret is hidden too.
   */
  public String hiddenInCommands(String text) {
    ImmutableList<String> forms =
        values.stream()
            .flatMap(value ->
                Stream.concat(
                    Stream.of(
                        value,
                        value.replace("'", "'\\''"),
                        escaped(value),
                        value.replaceAll("\\s+", " "),
                        quotedWords(value)),
                    BETWEEN_PARTS
                        .splitAsStream(value)
                        .filter(part -> part.length() >= SHORTEST_PART)))
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .collect(ImmutableList.toImmutableList());
    return SecretRedaction.STANDARD.text(new AgentOutputRedactor(forms).hiddenIn(text));
  }

  /** Hides secrets in a result's reason, standard error and standard output, for display. */
  public AgentResult hiddenInAll(AgentResult result) {
    return values.isEmpty()
        ? result
        : hiddenIn(
            new AgentResult(
                result.status(),
                result.exitCode(),
                result.reason(),
                hiddenIn(result.output()),
                result.errors(),
                result.took()));
  }

  /** A secret as it appears in a trace of bash: split into words, each quoted if necessary. */
  private static String quotedWords(String value) {
    return Splitter.on(CharMatcher.whitespace())
        .omitEmptyStrings()
        .splitToStream(value)
        .map(word -> word.matches("[\\w%+,./:=@-]+") ? word : quoted(word))
        .collect(Collectors.joining(" "));
  }

  private static String quoted(String word) {
    return word.matches("\\p{Print}+")
        ? "'" + word.replace("'", "'\\''") + "'"
        : "$'" + escaped(word) + "'";
  }

  /** A secret with the escapes that bash writes inside {@code $'...'} in the C locale. */
  private static String escaped(String value) {
    StringBuilder text = new StringBuilder();
    for (byte one : value.getBytes(StandardCharsets.UTF_8)) {
      int known = ESCAPED.indexOf(one);
      if (known >= 0) {
        text.append('\\').append(ESCAPES.charAt(known));
      } else if (one < ' ' || one == 127) {
        text.append(String.format(Locale.ROOT, "\\%03o", one & 0xff));
      } else {
        text.append((char) one);
      }
    }
    return text.toString();
  }

  private ProcessOutput hiddenIn(ProcessOutput output) {
    if (values.isEmpty()) {
      return output;
    }
    // Truncated output may begin inside a secret. So skip the length of the longest secret.
    String hidden = hiddenIn(output.text());
    int from = output.dropped() > 0 ? Math.min(hidden.length(), values.getFirst().length()) : 0;
    return new ProcessOutput(hidden.substring(from), output.dropped() + from);
  }

  /** Replaces each of the agent's secrets in {@code text} with a placeholder. */
  public String hiddenIn(String text) {
    if (text.isEmpty() || values.isEmpty()) {
      return text;
    }
    String any =
        values.stream()
            .map(value ->
                value.length() < SHORTEST_PART
                    ? "(?<!\\w)" + Pattern.quote(value) + "(?!\\w)"
                    : Pattern.quote(value))
            .collect(Collectors.joining("|"));
    return Pattern.compile(any).matcher(text).replaceAll(SecretNames.HIDDEN);
  }
}
