package io.systole.admin.change;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import java.util.Collection;
import java.util.List;

/**
 * The things by which {@code --wait} judges an action.
 *
 * @param resources ids of resources whose services have to be as wanted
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
