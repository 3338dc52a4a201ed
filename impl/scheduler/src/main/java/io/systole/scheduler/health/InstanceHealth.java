package io.systole.scheduler.health;

import com.google.common.collect.ImmutableList;
import java.util.stream.Collectors;

/**
 * The wanted and the actual instances of one primitive.
 *
 * @param service the id of the outermost enclosing resource, or of the primitive itself
 * @param limit how many instances the configuration allows
 * @param wanted how many instances should run
 * @param wantedPromoted how many instances should be promoted
 * @param instances one entry per instance and node on which it is or may be active
 */
public record InstanceHealth(
    String resource,
    String service,
    HealthState state,
    int limit,
    int wanted,
    int wantedPromoted,
    ImmutableList<Instance> instances) {

  /** The condition of an instance on its node. */
  public enum Condition {
    WORKS,
    /** The instance is being started, stopped, promoted or demoted. */
    CHANGING,
    FAILED,
    /** The instance's node is offline or has to be fenced. */
    LOST
  }

  /** An active instance. */
  public record Instance(String node, boolean promoted, Condition condition) {}

  public int working() {
    return (int) instances.stream().filter(one -> one.condition == Condition.WORKS).count();
  }

  public int promoted() {
    return (int)
        instances.stream().filter(one -> one.promoted && one.condition == Condition.WORKS).count();
  }

  /** The state as text, such as "running with 2 of 3 instances, 1 of 1 promoted". */
  public String text() {
    return switch (state) {
      case TOO_MANY -> "active too often: on " + places();
      case UNWANTED ->
          "active on " + places() + ", but asked to be " + (wanted == 0 ? "stopped" : "unpromoted");
      case NO_TICKET -> "waiting for its ticket";
      case STOPPED -> "stopped on purpose";
      case UNKNOWN -> "in no known state";
      case DOWN, TOO_FEW, HEALTHY ->
          wanted == 1 && wantedPromoted == 0 && working() <= 1
              ? (working() == 0 ? "down" : "running")
              : "running with "
                  + working()
                  + " of "
                  + wanted
                  + " instances"
                  + (wantedPromoted == 0
                      ? ""
                      : ", " + promoted() + " of " + wantedPromoted + " promoted");
    };
  }

  /** The state as a sentence, such as "web is down". */
  public String sentence() {
    return resource + " is " + text();
  }

  InstanceHealth in(HealthState other) {
    return new InstanceHealth(resource, service, other, limit, wanted, wantedPromoted, instances);
  }

  private String places() {
    return instances.stream()
        .map(one -> one.node + (one.promoted ? " (promoted)" : ""))
        .collect(Collectors.joining(", "));
  }
}
