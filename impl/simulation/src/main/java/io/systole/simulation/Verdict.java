package io.systole.simulation;

import io.systole.simulation.calls.Finding;
import java.util.List;
import java.util.function.Supplier;

/**
 * The result of a play or of a slow storm.
 *
 * @param arguments of {@code ci/simulate}, to repeat the run
 * @param faults how many faults have struck
 */
record Verdict(String arguments, List<Finding> findings, int faults, Supplier<String> story) {

  String command() {
    return "ci/simulate " + arguments;
  }

  /** The story, the findings and the command. */
  String report() {
    return story.get() + "\n" + findings.size() + " findings; again: " + command();
  }
}
