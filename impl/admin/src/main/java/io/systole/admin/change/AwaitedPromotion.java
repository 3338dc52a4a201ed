package io.systole.admin.change;

import io.systole.admin.cib.ActivePrimitives;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Operation;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A running clone that cannot be promoted yet because its agent has set no promotion score.
 * Database agents set the score in a later monitor, when the cluster is already idle.
 *
 * @param patience how long to wait for the agent to set a score
 */
record AwaitedPromotion(String id, int promoted, Duration patience) {

  private static final int MONITORS = 10;

  static List<AwaitedPromotion> in(ClusterState cluster, SuccessCriteria expectation) {
    return cluster.resources().stream()
        .filter(one -> !one.orphan() && expectation.resources().contains(one.configId()))
        .map(Resource::top)
        .distinct()
        .filter(Resource::promotable)
        .flatMap(clone -> of(cluster, clone).stream())
        .toList();
  }

  private static Optional<AwaitedPromotion> of(ClusterState cluster, Resource clone) {
    int promoted = ActivePrimitives.promoted(cluster, clone.id()).size();
    if (promoted >= clone.promotedMax()
        || cluster.failedOperations().stream().anyMatch(one -> one.resource().isWithin(clone))) {
      return Optional.empty();
    }
    return ActivePrimitives.primitives(clone)
        .filter(AwaitedPromotion::lacksScore)
        .flatMap(one -> one.operations().stream())
        .filter(Operation::enabled)
        .map(operation -> Duration.ofMillis(operation.intervalMillis()).multipliedBy(MONITORS))
        .filter(Duration::isPositive)
        .max(Comparator.naturalOrder())
        .map(patience -> new AwaitedPromotion(clone.id(), promoted, patience));
  }

  private static boolean lacksScore(Resource primitive) {
    return primitive.status().managed()
        && primitive.status().role() != Role.PROMOTED
        && !primitive.meta("target-role").orElse("").matches("(?i)unpromoted|slave|stopped")
        && primitive.status().running().stream()
            .anyMatch(node ->
                Stream.of(primitive.id(), primitive.configId())
                    .flatMap(id -> node.attribute(PromotionAttributes.score(id)).stream())
                    .noneMatch(score -> Score.parse(score, 0) >= 0));
  }
}
