package io.systole.conformance.run;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Longs;
import io.systole.kernel.Task;
import java.util.Objects;
import java.util.Optional;

/**
 * A resource that might be active on a node, because its start or promotion has begun there.
 *
 * @param place the trace line in which the agent was started
 * @param limit how many nodes may hold it at once: 1, or {@code promoted-max} for a promotion
 * @param needsFencing false for a remote node's connection, which moves without a fencing
 */
record HeldResource(TracePosition place, String node, Role role, long limit, boolean needsFencing) {
  private static final ImmutableSet<Task> STARTS = ImmutableSet.of(Task.START, Task.MIGRATE_FROM);
  private static final ImmutableSet<Task> RELEASES =
      ImmutableSet.of(Task.STOP, Task.MIGRATE_TO, Task.DELETE);

  /**
   * A resource in the role Started or Promoted. A promoted instance holds both roles.
   *
   * @param resource the resource id, with the instance number if the clone is unique
   */
  record Role(String resource, boolean promoted) {
    /** Whether both start the same resource, or both promote instances of the same clone. */
    boolean competesWith(Role other) {
      return promoted ? other.promoted && primitive().equals(other.primitive()) : equals(other);
    }

    String primitive() {
      int colon = CharMatcher.is(':').indexIn(resource);
      return colon < 0 ? resource : resource.substring(0, colon);
    }

    /** Whether the order might end this role. A probe counts: it may find the resource stopped. */
    boolean mayEndBy(TraceValue order) {
      Task operation = Task.of(order.at("operation", "name").text());
      return order.at("resource").is(resource)
          && (RELEASES.contains(operation)
              || TracedOrderReader.isProbe(order)
              || (promoted && operation == Task.DEMOTE));
    }
  }

  /**
   * Returns the resource that the order promotes or starts. Returns empty for the start of a
   * resource that is allowed to run on several nodes.
   */
  static Optional<HeldResource> begunBy(TraceLine line, TraceValue order) {
    Task operation = Task.of(order.at("operation", "name").text());
    TraceValue parameters = order.at("parameters");
    boolean promotes = operation == Task.PROMOTE;
    boolean starts = STARTS.contains(operation) && mayRunOnce(order);
    if (!promotes && !starts) {
      return Optional.empty();
    }
    Long most = promotes ? Longs.tryParse(parameters.at("CRM_meta_promoted_max").text()) : null;
    TraceValue agent = order.at("agent");
    boolean isConnection = agent.at("provider").is("pacemaker") && agent.at("type").is("remote");
    return Optional.of(
        new HeldResource(
            line.place(),
            line.node(),
            new Role(order.at("resource").text(), promotes),
            Objects.requireNonNullElse(most, 1L),
            !isConnection));
  }

  private static boolean mayRunOnce(TraceValue order) {
    TraceValue parameters = order.at("parameters");
    return !order.at("agent", "standard").is("stonith")
        && (!parameters.at("CRM_meta_clone").isThere()
            || parameters.at("CRM_meta_globally_unique").is("true")
            || parameters.at("CRM_meta_clone_max").is("1"));
  }
}
