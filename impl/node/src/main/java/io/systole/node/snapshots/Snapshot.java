package io.systole.node.snapshots;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/** A copy of a node's CIB, with all other inputs of the scheduler. It contains secrets. */
public record Snapshot(Summary summary, Element cib) {

  /**
   * The summary of a snapshot, which can be read without its CIB.
   *
   * @param nowSeconds the time at which the plan evaluated rules, since 1970
   * @param version the version of the CIB
   * @param members the nodes that the CIB counts as members
   * @param graph the digest of the transition graph; empty if the snapshot has no plan
   * @param omitted the number of the plan's decisions that were left out to shorten this summary
   * @param ages how long ago each resource failure happened; empty if the snapshot has no plan, in
   *     which case the dates in the CIB are used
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

    /** Whether the snapshot's plan changes this resource or fences this node. */
    public boolean concerns(String subject) {
      return decisions.stream().anyMatch(one -> one.subjects().contains(subject));
    }

    /** Returns a smaller copy for listings. It has only the given decisions and no failure data. */
    public Summary shortened(ImmutableList<Decision> shown) {
      int more = omitted + decisions.size() - shown.size();
      return new Summary(
          nowSeconds, version, dc, quorate, members, graph, shown, more, ImmutableList.of());
    }
  }

  /**
   * A plan's decision to change a resource, or to fence a node.
   *
   * @param text the decision as {@code systole plan} prints it
   * @param subjects the resource and its enclosing resources, or the node
   * @param goal the resource's new node and role; empty if neither changes. A move that takes
   *     several plans has the same goal in each plan
   */
  public record Decision(String text, ImmutableList<String> subjects, String goal) {

    /** The value of {@code goal} if the decision is to fence a node. */
    public static final String FENCED = "fenced";

    public boolean isFencing() {
      return goal.equals(FENCED);
    }
  }

  /**
   * How long ago a resource failed, measured by the scheduler's monotonic clock.
   *
   * @param dateSeconds the failure's date in the CIB
   */
  public record FailureAge(String nodeId, long dateSeconds, long ageSeconds) {}
}
