package io.systole.simulation;

import com.google.common.collect.ImmutableMultiset;
import io.systole.simulation.calls.Finding;
import java.util.List;
import java.util.function.Supplier;

/**
 * The result of a play or of a slow storm.
 *
 * @param arguments of {@code ci/simulate}, to repeat the run
 * @param faults how many faults have struck
 * @param counts further figures, which a campaign adds up
 */
record Verdict(
    String arguments,
    List<Finding> findings,
    int faults,
    ImmutableMultiset<String> counts,
    Supplier<String> story) {

  Verdict(String arguments, List<Finding> findings, int faults, Supplier<String> story) {
    this(arguments, findings, faults, ImmutableMultiset.of(), story);
  }

  String command() {
    return "ci/simulate " + arguments;
  }

  /** The story, the findings and the command. */
  String report() {
    return story.get() + "\n" + findings.size() + " findings; again: " + command();
  }
}
