package io.systole.admin.past;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.snapshots.Source;
import io.systole.admin.why.Reasons;
import java.util.Optional;

/**
 * Why a resource was where it was at an earlier time, or why a node was treated as it was.
 *
 * @param then the answer that {@code why} would have given; empty if the resource was deleted by
 *     then, or if the decision is of that very moment
 * @param decision the last one until then that changed the resource, or fenced the node
 * @param plans the last ones until then with a step for it, the oldest first
 * @param next the first such plan after that time
 */
public record PastReasons(
    Moment moment,
    Optional<Reasons> then,
    Optional<Decision> decision,
    ImmutableList<Source> plans,
    Optional<Source> next) {

  /**
   * A plan with its reasons. Of several plans that carried out one change, it is the first.
   *
   * @param departure why the resource did not stay on its node
   */
  public record Decision(Source plan, ImmutableList<String> departure, Reasons reasons) {}

  /**
   * Explains a resource, or else a node.
   *
   * @param onNode the node on which the resource is expected
   */
  public static PastReasons of(LookBack past, String name, Optional<String> onNode)
      throws AdminException {
    return new DecisionFinder(past, name, onNode).reasons();
  }
}
