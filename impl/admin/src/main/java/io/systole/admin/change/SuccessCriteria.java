package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.List;

/**
 * The conditions that {@code --wait} checks to decide whether an action has succeeded.
 *
 * @param resources the ids of the resources whose services must reach their wanted state
 */
public record SuccessCriteria(ImmutableSet<String> resources, ImmutableList<GoalState> goals) {

  static final SuccessCriteria NONE = new SuccessCriteria(ImmutableSet.of(), ImmutableList.of());

  public SuccessCriteria with(Collection<String> more) {
    return new SuccessCriteria(ImmutableSet.copyOf(Iterables.concat(resources, more)), goals);
  }

  SuccessCriteria with(GoalState goal) {
    return new SuccessCriteria(
        resources, ImmutableList.copyOf(Iterables.concat(goals, List.of(goal))));
  }
}
