package io.systole.agents;

import com.google.common.collect.ImmutableSortedMap;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A fence device as it is configured.
 *
 * <p>Source: Pacemaker Explained, chapter "Fencing", for the parameters that begin with {@code
 * pcmk_}.
 *
 * @param id the resource's id
 * @param agent the program's name, such as {@code fence_ipmilan}
 * @param parameters all configured parameters, both for the agent and for the cluster
 */
public record FenceDevice(String id, String agent, ImmutableSortedMap<String, String> parameters) {

  private static final int DEFAULT_RETRIES = 2;

  private static final Pattern TIME = Pattern.compile("\\s*(\\d{1,12})\\s*([a-zA-Z]*)\\s*");

  /** The action name to pass to the agent. {@code pcmk_ACTION_action} overrides the default. */
  public String agentAction(FenceAction action) {
    return parameters.getOrDefault("pcmk_" + action.parameterName() + "_action", action.toString());
  }

  /** How long an action may take ({@code pcmk_ACTION_timeout}), or {@code otherwise}. */
  public Duration timeout(FenceAction action, Duration otherwise) {
    return duration("pcmk_" + action.parameterName() + "_timeout")
        .filter(d -> !d.isZero())
        .orElse(otherwise);
  }

  /** The maximum number of attempts at an action ({@code pcmk_ACTION_retries}). */
  public int tries(FenceAction action) {
    String value = parameters.get("pcmk_" + action.parameterName() + "_retries");
    if (value == null || !value.matches("\\d{1,4}")) {
      return DEFAULT_RETRIES;
    }
    return Math.max(1, Integer.parseInt(value));
  }

  private Optional<Duration> duration(String name) {
    Matcher time = TIME.matcher(parameters.getOrDefault(name, ""));
    if (!time.matches()) {
      return Optional.empty();
    }
    long count = Long.parseLong(time.group(1));
    return switch (time.group(2)) {
      case "", "s", "sec" -> Optional.of(Duration.ofSeconds(count));
      case "ms", "msec" -> Optional.of(Duration.ofMillis(count));
      case "us", "usec" -> Optional.of(Duration.ofNanos(1000 * count));
      case "m", "min" -> Optional.of(Duration.ofMinutes(count));
      case "h", "hr" -> Optional.of(Duration.ofHours(count));
      default -> Optional.empty();
    };
  }
}
