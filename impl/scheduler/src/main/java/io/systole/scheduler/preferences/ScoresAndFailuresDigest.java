package io.systole.scheduler.preferences;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.collect.SetMultimap;
import io.systole.cib.PromotionAttributes;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Digest;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Computes a digest of the inputs of a family's recovery, such as scores and failures. The recovery
 * itself changes none of these inputs. So a changed digest is a reason to plan the recovery anew.
 */
final class ScoresAndFailuresDigest {
  private final Preferences preferences;
  private final List<Node> usable;
  private final Set<Resource> unpromotable;
  private final String ofCluster;
  private final SetMultimap<String, Node> cleared = LinkedHashMultimap.create();
  private final ImmutableListMultimap<Resource, ScoreContribution> scores;
  private final ImmutableListMultimap<Resource, OrderingConstraint> orderings;

  ScoresAndFailuresDigest(ClusterState cluster, Preferences preferences) {
    this.preferences = preferences;
    this.usable = cluster.nodes().stream().filter(ScoresAndFailuresDigest::isUsable).toList();
    this.unpromotable = cluster.promotionForbidden();
    cluster
        .clearedFailCounts()
        .forEach(one -> cleared.put(one.resource().nameOnNodes(), one.node()));
    this.ofCluster =
        List.of(
                cluster.quorate(),
                cluster.noQuorumPolicy(),
                cluster.options().is(ClusterOption.STOP_ALL_RESOURCES),
                cluster.options().placementStrategy(),
                usable.stream().map(ScoresAndFailuresDigest::condition).sorted().toList())
            .toString();
    this.scores =
        Multimaps.index(
            preferences.lastingContributions().stream()
                .filter(one -> isUsable(one.node()))
                .iterator(),
            ScoreContribution::resource);
    this.orderings =
        Multimaps.index(
            preferences.orderings().stream()
                .filter(one -> one.then().resource() != null)
                .iterator(),
            one -> requireNonNull(one.then().resource()));
  }

  String of(Families.Family family, StateAfterDuties outcome) {
    // The digest is stored. Avoid toString(), whose text changes if the class is renamed.
    String result = "Outcome[active=" + outcome.active() + ", promoted=" + outcome.promoted() + "]";
    // Leave instance numbers out of the digest: anonymous instances may swap their numbers.
    Set<String> facts = new TreeSet<>(List.of(ofCluster, result));
    for (Resource member : family.members()) {
      Consumer<Object> fact = one -> facts.add(member.nameOnNodes() + " " + one);
      if (!member.top().orphan()) {
        configuration(member, fact);
        failures(member, fact);
      }
      if (!member.orphan()) {
        scores(member, fact);
      }
    }
    return Digest.of(String.join("\n", facts).getBytes(UTF_8)).toString();
  }

  /**
   * Whether the digest includes the node. Cluster nodes that are offline, unclean or shutting down
   * are all left out, so a fencing or a completed shutdown does not change the digest. Remote nodes
   * and guests always count, connected or not.
   */
  static boolean isUsable(Node node) {
    return !node.isMember() || (node.online() && !node.unclean() && !node.shutdown());
  }

  private static String condition(Node node) {
    return List.of(node.name(), node.standby(), node.maintenance(), node.held(), node.utilization())
        .toString();
  }

  private void configuration(Resource member, Consumer<Object> fact) {
    if (member.parent() == null) {
      fact.accept(member.xml().digest());
    }
    // For an orphan, record only whether it is managed. A recovery must not change its own digest,
    // but its starts and stops change which instances exceed clone-max and so become orphans.
    if (!member.status().managed()) {
      fact.accept("unmanaged");
    }
    if (member.orphan()) {
      return;
    }
    fact.accept(
        List.of(member.stickiness(), member.meta("target-role"), unpromotable.contains(member)));
    for (Colocation one : preferences.dependsOn(member)) {
      fact.accept(
          List.of(
              one.primary().nameOnNodes(), one.score(), one.dependentRole(), one.primaryRole()));
      for (Node node : one.byName() ? List.<Node>of() : usable) {
        fact.accept(List.of(one.id(), node.name(), node.attribute(one.attribute())));
      }
    }
    orderings.get(member).forEach(one -> fact.accept(List.of(one.id(), one.relations())));
  }

  private void scores(Resource member, Consumer<Object> fact) {
    // Leave out the infinite score that keeps an unmanaged instance on its node. Only instances
    // within clone-max have that score, and a recovery can change which instances those are. The
    // recovery would then change its own digest and be planned anew.
    scores.get(member).stream()
        .filter(one ->
            member.status().managed() || one.score() < Score.INFINITY || !one.element().isEmpty())
        .forEach(one -> fact.accept(List.of(one.node().name(), one.score(), one.element())));
    for (Node node : member.top().promotable() ? usable : List.<Node>of()) {
      for (Preferences.LocationForRole location : preferences.locationsForRole(member)) {
        if (location.scores().has(node.index())) {
          fact.accept(List.of(node.name(), location.id(), location.scores().get(node.index())));
        }
      }
      node.attribute(PromotionAttributes.score(member.nameOnNodes()))
          .ifPresent(score -> fact.accept(List.of(node.name(), score)));
    }
  }

  /** Adds the failures, except expired ones and those that a clean-up or fencing will erase. */
  private void failures(Resource member, Consumer<Object> fact) {
    member
        .status()
        .histories()
        .forEach((node, history) -> {
          if (isUsable(node)
              && node.online()
              && !node.unclean()
              && !cleared.containsEntry(member.nameOnNodes(), node)) {
            history.entries().stream()
                .filter(entry -> entry.id().endsWith("_last_failure_0"))
                .filter(entry -> !member.status().isExpiredMonitor(node, entry.id()))
                .map(HistoryEntry::xml)
                .forEach(entry -> fact.accept(List.of(node.name(), entry.digest())));
          }
        });
  }
}
