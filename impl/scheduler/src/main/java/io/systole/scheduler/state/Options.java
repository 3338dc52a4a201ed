package io.systole.scheduler.state;

import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import java.util.EnumMap;
import java.util.Map;

/** The cluster options that the scheduler reads, with their defaults. */
public final class Options {

  private final OptionValues values;
  private final String placementStrategy;

  /** Caches boolean options, since some are read once per resource. */
  private final Map<ClusterOption, Boolean> flags = new EnumMap<>(ClusterOption.class);

  /** The values of {@code no-quorum-policy}: what happens to resources without quorum. */
  public enum NoQuorumPolicy {
    STOP,
    FREEZE,
    IGNORE,
    DEMOTE,
    FENCE
  }

  /** How much a node's health counts. */
  public enum Health {
    NONE,
    MIGRATE_ON_RED,
    ONLY_GREEN,
    PROGRESSIVE,
    CUSTOM
  }

  Options(OptionValues values) {
    this.values = values;
    this.placementStrategy = values.choice(ClusterOption.PLACEMENT_STRATEGY);
  }

  public OptionValues values() {
    return values;
  }

  public String text(ClusterOption option) {
    return values.text(option);
  }

  public boolean is(ClusterOption option) {
    return flags.computeIfAbsent(option, values::flag);
  }

  public long number(ClusterOption option) {
    return values.number(option);
  }

  public long millis(ClusterOption option) {
    return values.duration(option).toMillis();
  }

  public boolean fencing() {
    return is(ClusterOption.FENCING_ENABLED);
  }

  public boolean symmetric() {
    return is(ClusterOption.SYMMETRIC_CLUSTER);
  }

  /** The default fencing action, such as {@code reboot} or {@code off}. */
  public String fencingAction() {
    String action = values.choice(ClusterOption.FENCING_ACTION);
    return action.equals("poweroff") ? "off" : action;
  }

  public String placementStrategy() {
    return placementStrategy;
  }

  public Health health() {
    return switch (values.choice(ClusterOption.NODE_HEALTH_STRATEGY)) {
      case "migrate-on-red" -> Health.MIGRATE_ON_RED;
      case "only-green" -> Health.ONLY_GREEN;
      case "progressive" -> Health.PROGRESSIVE;
      case "custom" -> Health.CUSTOM;
      default -> Health.NONE;
    };
  }

  /** The configured {@code no-quorum-policy}. It can be FENCE although fencing is disabled. */
  NoQuorumPolicy configuredPolicy() {
    return switch (values.choice(ClusterOption.NO_QUORUM_POLICY)) {
      case "ignore" -> NoQuorumPolicy.IGNORE;
      case "freeze" -> NoQuorumPolicy.FREEZE;
      case "demote" -> NoQuorumPolicy.DEMOTE;
      case "fence", "suicide" -> NoQuorumPolicy.FENCE;
      default -> NoQuorumPolicy.STOP;
    };
  }
}
