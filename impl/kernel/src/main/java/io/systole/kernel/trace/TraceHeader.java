package io.systole.kernel.trace;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.kernel.NodeName;

/**
 * The first line of a trace, with all data needed to repeat the run.
 *
 * @param v the format's version, {@link #VERSION}
 * @param spec the name of the specification that the run is to be checked against
 * @param build the project's version or the commit that ran
 * @param seed the seed of all random numbers of the run; 0 if the run used none
 * @param constants the specification's constants, such as bounds and options
 */
public record TraceHeader(
    int v,
    String spec,
    String build,
    long seed,
    ImmutableSortedSet<NodeName> nodes,
    ImmutableSortedMap<String, String> constants) {

  /** The version that this code writes and reads. */
  public static final int VERSION = 1;

  /** If {@code constants} has this key, the trace covers only some processes of a run. */
  public static final String PART = "part";

  /** The key in {@code constants} whose value lists the configured nodes, space-separated. */
  public static final String EXPECTED = "expected";

  /**
   * A key in the {@code constants} of an example trace. Its value is a step number. The steps
   * before that number form one run, and the remaining steps are unrelated samples from other runs.
   */
  public static final String SINGLE_STEPS = "single-steps";

  public static TraceHeader of(
      String spec, String build, long seed, ImmutableSortedSet<NodeName> nodes) {
    return new TraceHeader(VERSION, spec, build, seed, nodes, ImmutableSortedMap.of());
  }

  /** The header for a trace that one process writes about itself. Its seed is 0. */
  public static TraceHeader ofProcess(
      String spec, String build, NodeName node, Iterable<NodeName> expected) {
    return new TraceHeader(
        VERSION,
        spec,
        build,
        0,
        ImmutableSortedSet.of(node),
        ImmutableSortedMap.of(PART, "process", EXPECTED, Joiner.on(' ').join(expected)));
  }
}
