package io.systole.admin.past;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.snapshots.Source;
import io.systole.admin.why.Reasons;
import java.util.Optional;

/**
 * Explains why a resource or node was in its state at an earlier time.
 *
 * @param then the answer that {@code systole why} would have given at that time. Empty if the
 *     resource was not configured. Also empty if it would only repeat the reasons in {@code
 *     decision}
 * @param decision the last decision up to that time that changed the resource, or fenced the node
 * @param plans the last plans up to that time that act on the resource or node, the oldest first
 * @param next the first later plan that acts on the resource or node
 */
public record PastReasons(
    Moment moment,
    Optional<Reasons> then,
    Optional<Decision> decision,
    ImmutableList<Source> plans,
    Optional<Source> next) {

  /**
   * A past decision of the DC, such as moving a resource: the plan that made it, and the reasons.
   *
   * @param departure sentences that explain why a moved resource had to leave its old node
   */
  public record Decision(Source plan, ImmutableList<String> departure, Reasons reasons) {}

  /**
   * Explains the past state of the named resource or node. If both exist, the resource is chosen.
   *
   * @param onNode the node on which the user expected the resource
   */
  public static PastReasons of(PastSnapshot past, String name, Optional<String> onNode)
      throws AdminException {
    return new DecisionFinder(past, name, onNode).reasons();
  }
}
