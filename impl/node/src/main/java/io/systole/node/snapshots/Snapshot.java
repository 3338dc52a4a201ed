package io.systole.node.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/** A CIB as a node had it, with all other inputs of a plan for that CIB. It contains secrets. */
public record Snapshot(Summary summary, Element cib) {

  /**
   * The part of a snapshot that can be read without its CIB. A "state" is a snapshot without a
   * plan.
   *
   * @param nowSeconds the time at which the plan evaluated rules, since 1970
   * @param version the version of the CIB
   * @param dc the name of the DC
   * @param members the nodes that the CIB counts as members
   * @param graph the digest of the transition graph; empty for a state
   * @param decisions the plan's decisions; none for a state
   * @param omitted the number of further decisions, which a list of snapshots leaves out
   * @param ages the ages of failures; none for a state, where the ages follow from the dates
   */
  public record Summary(
      long nowSeconds,
      String version,
      String dc,
      boolean quorate,
      ImmutableList<String> members,
      String graph,
      ImmutableList<Decision> decisions,
      int omitted,
      ImmutableList<FailureAge> ages) {

    /** Whether a decision is about this resource or node. */
    public boolean concerns(String subject) {
      return decisions.stream().anyMatch(one -> one.subjects().contains(subject));
    }

    /** A copy with only the given decisions, and without the ages of failures. */
    public Summary shortened(ImmutableList<Decision> shown) {
      int more = omitted + decisions.size() - shown.size();
      return new Summary(
          nowSeconds, version, dc, quorate, members, graph, shown, more, ImmutableList.of());
    }
  }

  /**
   * A change of a resource, or the fencing of a node.
   *
   * @param text the decision as {@code systole plan} prints it
   * @param subjects the resource and its enclosing resources, or the node
   * @param goal the node and role after the change; empty if the resource has both already. A later
   *     plan that finishes the change has the same goal
   */
  public record Decision(String text, ImmutableList<String> subjects, String goal) {

    /** The {@code goal} of a decision to fence a node. */
    public static final String FENCED = "fenced";

    public boolean isFencing() {
      return goal.equals(FENCED);
    }
  }

  /**
   * The age of a failure, by the scheduler's monotonic clock.
   *
   * @param dateSeconds the failure's date in the CIB
   */
  public record FailureAge(String nodeId, long dateSeconds, long ageSeconds) {}
}
