package io.systole.cib.rules;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.cib.secrets.RedactedData;
import io.systole.xml.Element;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * Explains rules in words. Only {@link Rules} evaluates them, on the real values. The explanations
 * are built from {@link RedactedData} values, so they contain no secret.
 */
public final class RuleExplainer {

  private RuleExplainer() {}

  public static Explanation explain(Element rule, RuleInput input) {
    ImmutableList.Builder<Explanation> parts = ImmutableList.builder();
    for (Element condition : rule.children()) {
      if (Rules.isCondition(condition)) {
        parts.add(condition.is("rule") ? explain(condition, input) : leaf(condition, input));
      }
    }
    ImmutableList<Explanation> all = parts.build();
    boolean holds = Rules.holds(rule, input);
    boolean any = Ascii.equalsIgnoreCase(rule.attribute("boolean-op", "and"), "or");
    long held = all.stream().filter(Explanation::holds).count();
    String reason =
        all.isEmpty()
            ? "it has no condition, so it always holds"
            : lenientFormat(
                "%s of %s conditions hold, and %s has to", held, all.size(), any ? "any" : "each");
    RuleStatus status =
        holds
            ? RuleStatus.IN_EFFECT
            : all.stream()
                .filter(part -> !part.holds())
                .reduce((first, second) -> any ? second : first)
                .map(Explanation::status)
                .orElse(RuleStatus.UNSATISFIED);
    return new Explanation(RedactedData.of(rule).get(), status, reason, all);
  }

  private static Explanation leaf(Element condition, RuleInput input) {
    boolean holds = Rules.test(condition, input, moment -> {});
    RuleStatus otherwise =
        condition.is("date_expression") ? time(condition, input) : RuleStatus.UNSATISFIED;
    RedactedData<Element> shown = RedactedData.of(condition);
    String reason =
        switch (condition.name()) {
          case "expression" ->
              attribute(
                  shown,
                  Rules.name(condition, input),
                  Optional.ofNullable(input.node()).map(RedactedData::of),
                  RedactedData.of(
                      source(condition).equals("meta") ? input.meta() : input.parameters()));
          case "date_expression" -> date(condition, input);
          case "rsc_expression" -> agent(condition, input);
          default -> operation(condition, input);
        };
    return new Explanation(
        shown.get(), holds ? RuleStatus.IN_EFFECT : otherwise, reason, ImmutableList.of());
  }

  private static String attribute(
      RedactedData<Element> condition,
      String name,
      Optional<RedactedData<Map<String, String>>> node,
      RedactedData<Map<String, String>> ofResource) {
    if (node.isEmpty()) {
      return lenientFormat("no node is meant, so its attribute %s can't be known", name);
    }
    String operation = Ascii.toLowerCase(condition.get().attribute("operation", ""));
    String actual = quoted(node.get().get().get(name));
    if (operation.equals("defined") || operation.equals("not_defined")) {
      return lenientFormat("%s is %s, and is to be %s", name, actual, operation.replace('_', ' '));
    }
    String value = condition.get().attributes().get("value");
    String named = quoted(value == null ? null : ofResource.get().get(value));
    String wanted =
        switch (source(condition.get())) {
          case "param" -> lenientFormat("%s (the resource's parameter %s)", named, value);
          case "meta" -> lenientFormat("%s (the resource's meta-attribute %s)", named, value);
          default -> quoted(value);
        };
    return lenientFormat(
        "%s is %s, and is to be %s %s", name, actual, comparison(operation), wanted);
  }

  private static String quoted(@Nullable String value) {
    return value == null ? "not defined" : "'" + value + "'";
  }

  private static String comparison(String operation) {
    return switch (operation) {
      case "eq" -> "equal to";
      case "ne" -> "other than";
      case "lt" -> "less than";
      case "lte" -> "at most";
      case "gt" -> "greater than";
      case "gte" -> "at least";
      default -> lenientFormat("compared by '%s', which nobody knows, with", operation);
    };
  }

  private static String source(Element condition) {
    return condition.attribute("value-source", "literal");
  }

  private static RuleStatus time(Element condition, RuleInput input) {
    long now = input.nowEpochSeconds();
    Optional<Element> spec = condition.child("date_spec");
    if (operation(condition).equals("date_spec") && spec.isPresent()) {
      return Dates.compare(now, spec.get(), input.zone()) < 0
          ? RuleStatus.NOT_YET
          : RuleStatus.EXPIRED;
    }
    OptionalLong start = Rules.moment(condition, "start", input);
    OptionalLong end = Rules.end(condition, input);
    if (start.isPresent() && now <= start.getAsLong() && !operation(condition).equals("lt")) {
      return RuleStatus.NOT_YET;
    }
    return end.isPresent() ? RuleStatus.EXPIRED : RuleStatus.UNSATISFIED;
  }

  private static String operation(Element condition) {
    return Ascii.toLowerCase(condition.attribute("operation", "in_range"));
  }

  private static String date(Element condition, RuleInput input) {
    ZoneId zone = input.zone();
    String now = moment(OptionalLong.of(input.nowEpochSeconds()), zone);
    String start = moment(Rules.moment(condition, "start", input), zone);
    return switch (operation(condition)) {
      case "gt" -> lenientFormat("it is %s, and is to be after %s", now, start);
      case "lt" ->
          lenientFormat(
              "it is %s, and is to be before %s",
              now, moment(Rules.moment(condition, "end", input), zone));
      case "date_spec" ->
          lenientFormat(
              "it is %s, and is to fit %s",
              now, condition.child("date_spec").map(RuleExplainer::ranges).orElse("a missing one"));
      default ->
          lenientFormat(
              "it is %s, and is to be from %s to %s",
              now, start, moment(Rules.end(condition, input), zone));
    };
  }

  private static String ranges(Element spec) {
    StringBuilder words = new StringBuilder();
    spec.attributes()
        .forEach((name, value) -> {
          if (!name.equals("id")) {
            words.append(words.isEmpty() ? "" : ", ").append(name).append(' ').append(value);
          }
        });
    return words.toString();
  }

  private static String moment(OptionalLong epochSeconds, ZoneId zone) {
    if (epochSeconds.isEmpty()) {
      return "no date that is given";
    }
    try {
      return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(
          Instant.ofEpochSecond(epochSeconds.getAsLong()).atZone(zone));
    } catch (DateTimeException beyondTheCalendar) {
      return "the end of time";
    }
  }

  private static String agent(Element condition, RuleInput input) {
    return input
        .resource()
        .map(agent ->
            lenientFormat(
                "the agent is %s, and is to be %s",
                name(agent.standard(), agent.provider(), agent.type()),
                name(
                    condition.attribute("class", "*"),
                    condition.attribute("provider", "*"),
                    condition.attribute("type", "*"))))
        .orElse("no resource is meant, so its agent can't be known");
  }

  private static String name(String standard, String provider, String type) {
    return provider.isEmpty() ? standard + ":" + type : standard + ":" + provider + ":" + type;
  }

  private static String operation(Element condition, RuleInput input) {
    String wanted = condition.attribute("name", "any");
    String interval = condition.attribute("interval").map(i -> " every " + i).orElse("");
    return input
        .operation()
        .map(operation ->
            lenientFormat(
                "the operation is %s every %sms, and is to be %s%s",
                operation.name(), operation.intervalMillis(), wanted, interval))
        .orElse("no operation is meant, so it can't be known");
  }
}
