package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.List;

/**
 * The resources and goals by which {@code --wait} judges the success of an action.
 *
 * @param resources the ids of the resources whose services must reach their wanted state
 */
public record Expectation(ImmutableSet<String> resources, ImmutableList<Goal> goals) {

  static final Expectation NONE = new Expectation(ImmutableSet.of(), ImmutableList.of());

  public Expectation with(Collection<String> more) {
    return new Expectation(ImmutableSet.copyOf(Iterables.concat(resources, more)), goals);
  }

  Expectation with(Goal goal) {
    return new Expectation(resources, ImmutableList.copyOf(Iterables.concat(goals, List.of(goal))));
  }
}
