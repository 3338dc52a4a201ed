package io.systole.node.secrets;

import com.google.common.collect.ImmutableList;
import io.systole.agents.AgentResult;
import io.systole.agents.Output;
import io.systole.cib.SecretNames;
import io.systole.cib.SecretRule;
import java.util.Comparator;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Removes the secrets that an agent was given from the text that it has printed. */
public final class AgentSecrets {

  /** A shorter value is hidden only as a whole word, or no text would stay readable. */
  private static final int SHORTEST_PART = 4;

  /** The characters at which a shell splits a value, or which its trace escapes. */
  private static final Pattern BETWEEN_PARTS = Pattern.compile("[\\s'\"\\\\\\p{Cntrl}]+");

  private final ImmutableList<String> values;

  private AgentSecrets(ImmutableList<String> values) {
    this.values = values;
  }

  /**
   * The values that {@code cibsecret} keeps, and those that {@link SecretRule} finds.
   *
   * @param configured the parameters as the CIB has them
   * @param given the parameters as the agent receives them
   */
  public static AgentSecrets of(Map<String, String> configured, Map<String, String> given) {
    return new AgentSecrets(
        given.entrySet().stream()
            .flatMap(parameter ->
                Secrets.ELSEWHERE.equals(configured.get(parameter.getKey()))
                    ? Stream.of(parameter.getValue())
                    : SecretRule.STANDARD
                        .secrets(parameter.getKey(), parameter.getValue())
                        .stream())
            .flatMap(value -> value.lines().map(String::strip))
            .filter(value -> !value.isEmpty() && !value.equals(Secrets.ELSEWHERE))
            .sorted(Comparator.comparingInt(String::length).reversed())
            .collect(ImmutableList.toImmutableList()));
  }

  /** The result without secrets in its reason, its standard error and its report. */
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
   * The lines of commands without secrets. A shell splits and quotes a value, and a command may
   * have a secret that is no parameter.
   */
  public String hiddenInCommands(String text) {
    ImmutableList<String> forms =
        values.stream()
            .flatMap(value ->
                Stream.concat(
                    Stream.of(value, value.replace("'", "'\\''")),
                    BETWEEN_PARTS
                        .splitAsStream(value)
                        .filter(part -> part.length() >= SHORTEST_PART)))
            .distinct()
            .sorted(Comparator.comparingInt(String::length).reversed())
            .collect(ImmutableList.toImmutableList());
    return SecretRule.STANDARD.text(new AgentSecrets(forms).hiddenIn(text));
  }

  /** Also hides them in the standard output, where a person reads that. */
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

  private Output hiddenIn(Output output) {
    if (values.isEmpty()) {
      return output;
    }
    // Output that was cut may begin with the end of a secret.
    String hidden = hiddenIn(output.text());
    int from = output.dropped() > 0 ? Math.min(hidden.length(), values.getFirst().length()) : 0;
    return new Output(hidden.substring(from), output.dropped() + from);
  }

  /** The text without these secrets. */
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
