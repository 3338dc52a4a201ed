package io.systole.admin.past;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.snapshots.Source;
import io.systole.admin.why.Reasons;
import java.util.Optional;

/**
 * Explains the state of a resource or node (the subject) at an earlier time.
 *
 * @param then the answer that {@code systole why} would have given at that time. Empty if the
 *     resource was not configured, or if {@code decision} explains the same plan
 * @param decision the last decision up to that time that changed the resource, or fenced the node
 * @param plans the last plans up to that time with a step for the subject, the oldest first
 * @param next the first later plan with a step for the subject
 */
public record PastReasons(
    Moment moment,
    Optional<Reasons> then,
    Optional<Decision> decision,
    ImmutableList<Source> plans,
    Optional<Source> next) {

  /**
   * A plan with its reasons. If several plans carried out one change, this is the first.
   *
   * @param departure why the resource did not stay on its node
   */
  public record Decision(Source plan, ImmutableList<String> departure, Reasons reasons) {}

  /**
   * Explains a resource, or else a node.
   *
   * @param onNode the node on which the user expected the resource
   */
  public static PastReasons of(PastSnapshot past, String name, Optional<String> onNode)
      throws AdminException {
    return new DecisionFinder(past, name, onNode).reasons();
  }
}
