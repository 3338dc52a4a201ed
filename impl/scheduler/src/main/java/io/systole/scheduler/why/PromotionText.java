package io.systole.scheduler.why;

import io.systole.cib.values.Score;
import io.systole.scheduler.Plan;
import io.systole.scheduler.assignment.PromotionReason;
import io.systole.scheduler.preferences.Preferences;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.Optional;

/** Explains why an instance is promoted or not. */
final class PromotionText {

  private PromotionText() {}

  static String of(
      Plan plan,
      Resource instance,
      PromotionReason promotion,
      ConfigurationBehindDecision evidence) {
    Resource clone = instance.top();
    String score = Score.text(promotion.score());
    String not = instance.id() + " is not promoted: ";
    return switch (promotion.cause()) {
      case PROMOTED ->
          instance.id() + " is chosen for promotion; its promotion score is " + score + ".";
      case HELD ->
          instance.id()
              + " stays promoted: it was found so, and its agent has given no score since.";
      case LIMITED -> {
        evidence.addMeta(instance, "target-role");
        yield not + "its target-role, or a failure, allows it to run unpromoted only.";
      }
      case COLOCATION -> {
        evidence.add(promotion.colocation());
        yield not
            + "the colocation "
            + promotion.colocation()
            + " needs another resource, or its role, on the same node.";
      }
      case NO_SCORE ->
          not + "its node has no promotion score for it. Its agent sets one when it is ready.";
      case NEGATIVE_SCORE -> {
        Optional<String> ban = ban(plan, instance);
        ban.ifPresent(evidence::add);
        yield not
            + ban.map(id -> id + " keeps the promoted role off its node.")
                .orElse("its promotion score, with constraints, is " + score + ".");
      }
      case ENOUGH -> {
        evidence.addMeta(clone, "promoted-max");
        yield not
            + "promoted-max is "
            + clone.promotedMax()
            + ", and its promotion score of "
            + score
            + " is not among the best.";
      }
      case NODE -> {
        evidence.addMeta(clone, "promoted-node-max");
        yield not + "its node can take no further promoted instance.";
      }
      case RECOVERY -> not + "a recovery that has begun has to end first.";
      case FROZEN -> {
        evidence.addOption("no-quorum-policy");
        yield not + "there is no quorum, and no-quorum-policy is freeze.";
      }
    };
  }

  /**
   * The id of a location constraint or rule that forbids the promotion of an instance on its node.
   */
  static Optional<String> ban(Plan plan, Resource instance) {
    Node node = plan.assignment().location(instance);
    return plan.preferences().locationsForRole(instance).stream()
        .filter(one ->
            node != null
                && one.role() == Role.PROMOTED
                && one.scores().has(node.index())
                && one.scores().get(node.index()) <= -Score.INFINITY)
        .map(Preferences.LocationForRole::id)
        .findFirst();
  }
}
