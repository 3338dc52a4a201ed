package io.systole.admin.plan;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import io.systole.scheduler.Plan;
import io.systole.scheduler.simulate.Change;
import io.systole.scheduler.simulate.PlainLanguageSummary;
import io.systole.scheduler.simulate.TransitionSummary;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * One planned change of a resource, or the fencing of a node.
 *
 * @param resource the resource; for a fencing, the container of a guest node or the empty string
 * @param name the resource without the number of an anonymous instance
 * @param from the node on which the resource is active, or the node to fence
 * @param to the node on which the resource shall run
 * @param fenceAction such as {@code reboot}; present for a fencing only
 * @param reason why the step is needed, as a clause to follow "because" or in Pacemaker's words. It
 *     can be empty
 * @param blocked whether the cluster cannot take the step now
 * @param interrupts whether a service that runs now is stopped or demoted, if only for a moment
 */
public record Step(
    Kind kind,
    String resource,
    String name,
    Optional<String> from,
    Optional<String> to,
    Role role,
    Role nextRole,
    Optional<String> fenceAction,
    String reason,
    boolean blocked,
    boolean interrupts) {

  public enum Kind {
    START("Start", false),
    STOP("Stop", true),
    /** A stop on one node and a start on another. */
    MOVE("Move", true),
    MIGRATE("Migrate", false),
    RESTART("Restart", true),
    /** A restart or a move of a resource that has failed. */
    RECOVER("Recover", true),
    RELOAD("Reload", false),
    PROMOTE("Promote", false),
    DEMOTE("Demote", true),
    REPROMOTE("Re-promote", true),
    FENCE("Fence", true);

    private final String verb;
    private final boolean disruptive;

    Kind(String verb, boolean disruptive) {
      this.verb = verb;
      this.disruptive = disruptive;
    }

    public String verb() {
      return verb;
    }
  }

  /** The steps of a plan, fencings first. Their reasons are in Pacemaker's words. */
  public static ImmutableList<Step> of(Plan plan) {
    return TransitionSummary.of(plan).stream()
        .map(change -> of(plan, change))
        .collect(toImmutableList());
  }

  /** The steps of a plan, with reasons in plain words instead of Pacemaker's phrases. */
  public static ImmutableList<Step> explained(Plan plan) {
    return PlainLanguageSummary.of(plan).stream()
        .map(change -> of(plan, change))
        .collect(toImmutableList());
  }

  /**
   * Returns a function that rewrites a step's reason in plain words. The wording depends on the
   * given plans. So compare the steps before and after a change first, and rewrite them afterwards.
   */
  static UnaryOperator<Step> explainer(List<Plan> plans) {
    Map<Step, Step> explained = new HashMap<>();
    plans.forEach(plan ->
        Streams.forEachPair(of(plan).stream(), explained(plan).stream(), explained::putIfAbsent));
    return step -> explained.getOrDefault(step, step);
  }

  /** Whether the step restores a node's access, which disturbs nothing. */
  public boolean unfences() {
    return fenceAction.equals(Optional.of("on"));
  }

  public boolean losesPromotion() {
    return role == Role.PROMOTED && nextRole != Role.PROMOTED;
  }

  public String text() {
    return change().plainText();
  }

  /** The step as a sentence, such as "Move web from node1 to node2". */
  public String sentence() {
    return change() instanceof Change.OfResource one
        ? one.deed() + (blocked ? " (blocked)" : "")
        : (unfences() ? "Unfence " : "Fence ") + from.orElse("");
  }

  public Change change() {
    return kind == Kind.FENCE
        ? new Change.OfNode(fenceAction.orElse(""), from.orElse(""), resource, reason)
        : new Change.OfResource(
            kind.verb,
            resource,
            name,
            from.orElse(""),
            to.orElse(""),
            role,
            nextRole,
            reason,
            blocked);
  }

  private static Step of(Plan plan, Change change) {
    return switch (change) {
      case Change.OfNode fencing ->
          new Step(
              Kind.FENCE,
              fencing.container(),
              fencing.container(),
              Optional.of(fencing.node()),
              Optional.empty(),
              Role.UNKNOWN,
              Role.UNKNOWN,
              Optional.of(fencing.action()),
              fencing.reason(),
              false,
              !fencing.action().equals("on") && isOnline(plan, fencing.node()));
      case Change.OfResource one -> {
        Kind kind =
            Stream.of(Kind.values())
                .filter(each -> each.verb.equals(one.verb()))
                .findFirst()
                .orElseThrow();
        yield new Step(
            kind,
            one.resource(),
            one.name(),
            Optional.of(one.from()).filter(node -> !node.isEmpty()),
            Optional.of(one.to()).filter(node -> !node.isEmpty()),
            one.role(),
            one.nextRole(),
            Optional.empty(),
            one.reason(),
            one.blocked(),
            kind.disruptive && !one.blocked() && isRunningService(plan, one));
      }
    };
  }

  private static boolean isRunningService(Plan plan, Change.OfResource change) {
    Resource resource = plan.cluster().resource(change.resource());
    return isOnline(plan, change.from()) && (resource == null || isService(resource));
  }

  static boolean isService(Resource resource) {
    return !resource.status().failed() && !resource.agent().standard().equals("stonith");
  }

  private static boolean isOnline(Plan plan, String name) {
    Node node = plan.cluster().node(name);
    return node != null && node.online();
  }
}
