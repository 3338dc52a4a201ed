package io.systole.simulation;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.simulation.calls.Finding;
import java.util.List;
import java.util.function.Supplier;

/**
 * The result of a play or of a storm.
 *
 * @param arguments of {@code ci/simulate}, to repeat the run
 */
record Verdict(String arguments, List<Finding> findings, Extent extent, Supplier<String> story) {

  /**
   * The things that happened in a run.
   *
   * @param faults how many faults have struck
   * @param pairs see {@link Pairs}
   * @param counts further figures, which a campaign adds up
   */
  record Extent(int faults, ImmutableSortedSet<String> pairs, ImmutableMultiset<String> counts) {}

  Verdict(String arguments, List<Finding> findings, int faults, Supplier<String> story) {
    this(
        arguments,
        findings,
        new Extent(faults, ImmutableSortedSet.of(), ImmutableMultiset.of()),
        story);
  }

  String command() {
    return "ci/simulate " + arguments;
  }

  /** The story, the findings and the command. */
  String report() {
    return story.get() + "\n" + findings.size() + " findings; again: " + command();
  }
}
