package io.systole.scheduler.state;

import io.systole.cib.values.Score;
import org.jspecify.annotations.Nullable;

/**
 * A change of a resource's score that follows from its history.
 *
 * @param node the affected node; null for all nodes
 * @param byResults whether this is a ban caused by results of operations. Such a ban can end when
 *     the resource is stopped or the node shuts down
 */
public record ScoreChangeFromHistory(
    Resource resource, @Nullable Node node, int score, String reason, boolean byResults) {

  ScoreChangeFromHistory(Resource resource, @Nullable Node node, int score, String reason) {
    this(resource, node, score, reason, false);
  }

  static ScoreChangeFromHistory ofResults(Resource resource, @Nullable Node node, String reason) {
    return new ScoreChangeFromHistory(resource, node, -Score.INFINITY, reason, true);
  }
}
