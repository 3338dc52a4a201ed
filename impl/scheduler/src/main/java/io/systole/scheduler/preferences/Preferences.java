package io.systole.scheduler.preferences;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import io.systole.cib.history.Duty;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.Role;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/**
 * The scores and constraints that follow from the configuration and the history. The scheduler
 * computes them after it has read the CIB, and before it assigns resources to nodes.
 */
public final class Preferences {

  /** The {@code resource-discovery} mode: whether a resource is probed on a node. */
  public enum Discovery {
    ALWAYS,
    NEVER,
    EXCLUSIVE
  }

  private final ImmutableList<Scores> scores;
  private final ImmutableListMultimap<Resource, LocationForRole> roleLocations;
  private final ImmutableListMultimap<Resource, Scores> groupLocations;
  private final ImmutableListMultimap<Resource, Colocation> dependsOn;
  private final ImmutableListMultimap<Resource, Colocation> dependents;
  private final ImmutableList<OrderingConstraint> orderings;
  private final ImmutableList<ScoreContribution> contributions;
  private final ResourceDiscoveryModes discovery;
  private final long recheckBy;
  private final BitSet passing;
  private final Supplier<Duties> duties;
  private final ImmutableList<Duty> ofPrimaries;

  /** A location constraint that counts only for one role. */
  public record LocationForRole(String id, Role role, Scores scores) {}

  Preferences(PreferenceBuilder b, Optional<RequiredPlacement> aim) {
    this.scores = ImmutableList.copyOf(b.scores);
    this.roleLocations = ImmutableListMultimap.copyOf(b.roleLocations);
    this.groupLocations = ImmutableListMultimap.copyOf(b.groupLocations);
    this.dependsOn = ImmutableListMultimap.copyOf(b.dependsOn);
    this.dependents = ImmutableListMultimap.copyOf(b.dependents);
    this.orderings = ImmutableList.copyOf(b.orderings);
    this.contributions = ImmutableList.copyOf(b.contributions);
    this.discovery = b.discovery;
    this.recheckBy = b.recheck.epochSeconds();
    this.passing = b.passing;
    this.ofPrimaries = ImmutableList.copyOf(b.ofPrimaries);
    ClusterState cluster = b.cluster;
    this.duties =
        Suppliers.memoize(() ->
            aim.map(known -> Duties.towards(cluster, this, known))
                .orElseGet(() -> Duties.of(cluster, this)));
  }

  public static Preferences of(ClusterState cluster) {
    return new PreferenceBuilder(cluster).build(Optional.empty());
  }

  /** Computes preferences that send resources to the nodes in {@code aim}, where allowed. */
  public static Preferences towards(ClusterState cluster, RequiredPlacement aim) {
    return new PreferenceBuilder(cluster).build(Optional.of(aim));
  }

  /** A copy of a resource's own scores. */
  public Scores scores(Resource resource) {
    return scores.get(resource.index()).copy();
  }

  public boolean allowed(Resource resource, Node node) {
    return scores.get(resource.index()).has(node.index());
  }

  public ImmutableList<LocationForRole> locationsForRole(Resource resource) {
    return roleLocations.get(resource);
  }

  /**
   * Returns a group member's own scores plus the location scores of its group. Nothing is added for
   * the first member, whose own scores already include the group's. Nothing is added for a resource
   * outside a group either.
   */
  public Scores withGroupLocations(Resource member, Scores own) {
    Resource group = member.parent();
    if (group == null || !group.isGroup() || group.children().getFirst() == member) {
      return own;
    }
    Scores all = own.copy();
    for (Scores asked : groupLocations.get(group)) {
      for (int i = 0; i < all.size(); i++) {
        if (asked.has(i)) {
          all.add(i, asked.get(i));
        }
      }
    }
    return all;
  }

  /** The colocations in which the resource is the dependent. */
  public ImmutableList<Colocation> dependsOn(Resource resource) {
    return dependsOn.get(resource);
  }

  /** The colocations that place other resources relative to this one. */
  public ImmutableList<Colocation> dependents(Resource resource) {
    return dependents.get(resource);
  }

  public ImmutableList<OrderingConstraint> orderings() {
    return orderings;
  }

  public ImmutableList<ScoreContribution> contributions() {
    return contributions;
  }

  /** The score contributions that cannot change while a plan runs. This excludes stickiness. */
  List<ScoreContribution> lastingContributions() {
    return IntStream.range(0, contributions.size())
        .filter(place -> !passing.get(place))
        .mapToObj(contributions::get)
        .toList();
  }

  /** The steps that earlier plans still owe. Only a live plan has any. */
  public Duties duties() {
    return duties.get();
  }

  /** The duties that implement {@code hold-failed-primary}, see {@link FailedPrimaries}. */
  public ImmutableList<Duty> dutiesOfPrimaries() {
    return ofPrimaries;
  }

  /** The next Unix time, in seconds, at which a rule or timeout calls for a new plan; 0 if none. */
  public long recheckBy() {
    return recheckBy;
  }

  public ResourceDiscoveryModes discovery() {
    return discovery;
  }
}
