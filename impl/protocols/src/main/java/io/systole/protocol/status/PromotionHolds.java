package io.systole.protocol.status;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.PromotionAttributes;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import java.util.Optional;

/**
 * Keeps an instance promoted that a probe has found promoted, until its agent gives a score. Many
 * agents do that only in a recurring monitor, and none runs in maintenance. The attribute manager
 * removes the hold when the transient score is set or deleted.
 */
final class PromotionHolds {

  /** The exit codes for promoted, and for promoted but degraded. */
  private static final ImmutableSet<String> PROMOTED =
      ImmutableSet.of(
          Integer.toString(OcfResult.PROMOTED), Integer.toString(OcfResult.DEGRADED_PROMOTED));

  /** After these the role is the cluster's own choice. */
  private static final ImmutableSet<String> ROLE_CHANGES =
      ImmutableSet.of("start", "stop", "promote", "demote");

  private PromotionHolds() {}

  static void seen(StatusStep step, SeenResult result) {
    NodeName node = result.node();
    String hold = PromotionAttributes.hold(result.resource());
    boolean held = step.state().attributesOf(node).containsKey(hold);
    if (held && ROLE_CHANGES.contains(result.name())) {
      release(step, node, hold);
    } else if (!held && isFoundPromoted(result) && !hasScore(step, node, result.resource())) {
      step.setBeforePlanning(node, hold, "true");
    }
  }

  /** A permanent score does not pass the attribute manager. */
  static void configurationChanged(StatusStep step) {
    step.state()
        .attributes()
        .ifPresent(all ->
            all.forEach((node, values) ->
                values.keySet().forEach(name -> releaseIfScored(step, node, name))));
  }

  private static void releaseIfScored(StatusStep step, NodeName node, String attribute) {
    if (PromotionAttributes.ofHold(attribute).filter(id -> hasScore(step, node, id)).isPresent()) {
      release(step, node, attribute);
    }
  }

  private static void release(StatusStep step, NodeName node, String hold) {
    step.setAttribute(node, hold, Optional.empty());
  }

  private static boolean isFoundPromoted(SeenResult result) {
    return result.name().equals("monitor")
        && result.intervalMillis() == 0
        && PROMOTED.contains(result.operation().attribute("rc-code", ""));
  }

  private static boolean hasScore(StatusStep step, NodeName node, String resource) {
    String score = PromotionAttributes.score(resource);
    StatusState status = step.state();
    return status.attributesOf(node).containsKey(score)
        || status.cib().nodes().stream()
            .filter(listed -> listed.attribute("uname", "").equals(node.value()))
            .flatMap(listed -> listed.descendants())
            .anyMatch(pair -> pair.attribute("name", "").equals(score));
  }
}
