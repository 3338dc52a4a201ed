package io.systole.scheduler.preferences;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.Resource;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Adds each node's health to the resources' scores (Pacemaker Explained, "Node health"). */
public final class HealthRule {

  private final Options options;
  private final Options.Health strategy;

  public HealthRule(Options options) {
    this.options = options;
    this.strategy = options.health();
  }

  /**
   * The health attributes that count against a node, as {@code NAME=VALUE}. Empty unless its health
   * is negative.
   */
  public List<String> complaints(Node node) {
    return strategy == Options.Health.NONE || health(node) >= 0
        ? List.of()
        : node.attributes().entrySet().stream()
            .filter(one -> one.getKey().startsWith("#health") && value(one.getValue()) < 0)
            .map(one -> one.getKey() + "=" + one.getValue())
            .toList();
  }

  /** A node's health as the status shows it, from the best to the worst. */
  public enum Color {
    GREEN,
    YELLOW,
    RED
  }

  /** The worst color of a node's health attributes; green if the cluster ignores node health. */
  public Color color(Node node) {
    return node.attributes().entrySet().stream()
        .filter(one -> strategy != Options.Health.NONE && one.getKey().startsWith("#health"))
        .map(one -> color(one.getValue()))
        .max(Comparator.naturalOrder())
        .orElse(Color.GREEN);
  }

  private Color color(String text) {
    String word = text.strip().toLowerCase(Locale.ROOT);
    if (List.of("red", "yellow", "green").contains(word)) {
      return Color.valueOf(word.toUpperCase(Locale.ROOT));
    }
    int score = value(word);
    if (score <= value("red")) {
      return Color.RED;
    }
    return score <= value("yellow") && value("yellow") != value("green")
        ? Color.YELLOW
        : Color.GREEN;
  }

  void apply(PreferenceBuilder builder) {
    if (strategy == Options.Health.NONE) {
      return;
    }
    for (Node node : builder.cluster.nodes()) {
      int health = health(node);
      if (health == 0) {
        continue;
      }
      for (Resource resource : builder.cluster.topLevel()) {
        applyTo(builder, resource, node, health);
      }
    }
  }

  private static void applyTo(PreferenceBuilder builder, Resource resource, Node node, int health) {
    boolean indifferent = resource.metaIs(ResourceOption.ALLOW_UNHEALTHY_NODES);
    if (!indifferent || health > 0) {
      builder.add(resource, node, health, "", "the node's health counts " + Score.text(health));
    }
  }

  private int health(Node node) {
    int sum = 0;
    if (strategy == Options.Health.PROGRESSIVE || strategy == Options.Health.CUSTOM) {
      sum = option(ClusterOption.NODE_HEALTH_BASE);
    }
    for (Map.Entry<String, String> attribute : node.attributes().entrySet()) {
      if (attribute.getKey().startsWith("#health")) {
        sum = Score.add(sum, value(attribute.getValue()));
      }
    }
    return sum;
  }

  private int value(String text) {
    return switch (text.strip().toLowerCase(Locale.ROOT)) {
      case "red" ->
          strategy == Options.Health.MIGRATE_ON_RED || strategy == Options.Health.ONLY_GREEN
              ? -Score.INFINITY
              : option(ClusterOption.NODE_HEALTH_RED);
      case "yellow" ->
          switch (strategy) {
            case ONLY_GREEN -> -Score.INFINITY;
            case MIGRATE_ON_RED, NONE -> 0;
            case PROGRESSIVE, CUSTOM -> option(ClusterOption.NODE_HEALTH_YELLOW);
          };
      case "green" ->
          switch (strategy) {
            case ONLY_GREEN, MIGRATE_ON_RED, NONE -> 0;
            case PROGRESSIVE, CUSTOM -> option(ClusterOption.NODE_HEALTH_GREEN);
          };
      default -> Score.parse(text, 0);
    };
  }

  private int option(ClusterOption option) {
    return Score.clamp(options.number(option));
  }
}
