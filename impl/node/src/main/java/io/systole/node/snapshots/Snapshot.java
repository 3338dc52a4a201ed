package io.systole.node.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/** A CIB as a node had it, with all else that a plan for it depends on. It has secrets. */
public record Snapshot(Summary summary, Element cib) {

  /**
   * The part that is read without the CIB.
   *
   * @param nowSeconds the time at which the plan evaluated rules, since 1970
   * @param version of the CIB
   * @param dc the name of the DC
   * @param members the nodes that the CIB counts as members
   * @param graph the digest of the transition graph; empty for a state
   * @param decisions none for a state
   * @param omitted the number of further decisions, which a list of snapshots leaves out
   * @param ages none for a state, whose failures have the age that their date gives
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

    /** The same with some of its decisions, and without the ages. */
    public Summary shortened(ImmutableList<Decision> shown) {
      int more = omitted + decisions.size() - shown.size();
      return new Summary(
          nowSeconds, version, dc, quorate, members, graph, shown, more, ImmutableList.of());
    }
  }

  /**
   * A change of a resource, or the fencing of a node.
   *
   * @param text as {@code systole plan} prints it
   * @param subjects the resource and those that contain it, or the node
   * @param goal the node and role after it. A later plan that finishes it has the same goal. It is
   *     empty if the resource has that node and role already
   */
  public record Decision(String text, ImmutableList<String> subjects, String goal) {

    /** The goal of each fencing. */
    public static final String FENCED = "fenced";

    public boolean isFencing() {
      return goal.equals(FENCED);
    }
  }

  /**
   * The age of a failure, by the scheduler's clock that never jumps.
   *
   * @param dateSeconds the date that the CIB has for it
   */
  public record FailureAge(String nodeId, long dateSeconds, long ageSeconds) {}
}
