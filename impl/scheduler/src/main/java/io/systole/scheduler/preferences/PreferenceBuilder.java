package io.systole.scheduler.preferences;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import io.systole.cib.history.Duty;
import io.systole.cib.values.Score;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Resource;
import io.systole.scheduler.state.ScoreChangeFromHistory;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;

/** Gathers preferences while they are read; {@link Preferences} is its result. */
final class PreferenceBuilder {

  final ClusterState cluster;
  final ResourceLookup lookup;
  final RecheckTime recheck;
  final List<Duty> ofPrimaries;
  final List<Scores> scores = new ArrayList<>();
  final List<ScoreContribution> contributions = new ArrayList<>();
  final ListMultimap<Resource, Preferences.LocationForRole> roleLocations = multimap();
  final ListMultimap<Resource, Scores> groupLocations = multimap();
  final ListMultimap<Resource, Colocation> dependsOn = multimap();
  final ListMultimap<Resource, Colocation> dependents = multimap();
  final List<OrderingConstraint> orderings = new ArrayList<>();
  final ResourceDiscoveryModes discovery = new ResourceDiscoveryModes();

  /** Marks the contributions that can change while a plan runs, for example stickiness. */
  final BitSet passing = new BitSet();

  PreferenceBuilder(ClusterState cluster) {
    this.cluster = cluster;
    this.lookup = new ResourceLookup(cluster);
    this.recheck = new RecheckTime(cluster);
    this.ofPrimaries = FailedPrimaries.duties(cluster);
  }

  private static <V> ListMultimap<Resource, V> multimap() {
    return MultimapBuilder.linkedHashKeys().arrayListValues().build();
  }

  Preferences build(Optional<RequiredPlacement> aim) {
    boolean symmetric = cluster.options().symmetric();
    Scores nowhere = new Scores(cluster.nodes().size());
    Scores anywhere = nowhere.copy();
    cluster.nodes().stream()
        .filter(node -> !node.isReplica() && node.configured())
        .forEach(node -> anywhere.set(node.index(), 0));
    List<Node> replicas =
        cluster.nodes().stream().filter(n -> n.isReplica() && n.listed()).toList();
    for (Resource resource : cluster.resources()) {
      boolean allowed = symmetric || goesWithContainer(resource);
      Scores table = (allowed ? anywhere : nowhere).copy();
      if (allowed) {
        replicas.forEach(node -> begin(table, resource, node));
      }
      scores.add(table);
    }
    new BundleRule(this).apply();
    cluster.bans().forEach(this::add);
    new HealthRule(cluster.options()).apply(this);
    ConstraintReader constraints = new ConstraintReader(this);
    constraints.read();
    int lasting = contributions.size();
    new StickinessRule(this).apply();
    passing.set(lasting, contributions.size());
    new MigrationThresholdRule(this).apply();
    FailedPrimaries.ban(this);
    new ImplicitConstraintRule(this).apply();
    new ContainerRule(this).apply();
    new ExclusiveDiscoveryRule(this).apply();
    recheck.noteSets();
    return new Preferences(this, aim);
  }

  private void add(ScoreChangeFromHistory ban) {
    int first = contributions.size();
    Node only = ban.node();
    for (Node node : only == null ? cluster.nodes() : List.of(only)) {
      add(ban.resource(), node, ban.score(), "", ban.reason());
    }
    passing.set(first, contributions.size(), ban.byResults());
  }

  private static void begin(Scores table, Resource resource, Node replica) {
    if (precedes(resource, replica)) {
      // Each container of a bundle is also a guest node. A resource listed before the bundle in the
      // CIB would treat that guest as an ordinary node, so ban the resource there.
      table.set(replica.index(), -Score.INFINITY);
    } else if (isMadeBefore(resource, replica)) {
      table.set(replica.index(), 0);
    }
  }

  private static boolean isMadeBefore(Resource resource, Node replica) {
    Resource connection = replica.connection();
    return connection != null
        && resource.isPrimitive()
        && resource.parent() == connection.parent()
        && resource.index() < connection.index();
  }

  private static boolean precedes(Resource resource, Node replica) {
    Resource connection = replica.connection();
    Resource bundle = connection == null ? null : connection.parent();
    return bundle != null && resource.index() < bundle.index();
  }

  /** A guest's connection follows its container, so it needs no location constraint of its own. */
  private static boolean goesWithContainer(Resource resource) {
    return resource.isConnection() && resource.container() != null;
  }

  void add(Resource resource, Node node, int score, String element, String reason) {
    scores.get(resource.index()).add(node.index(), score);
    contributions.add(new ScoreContribution(resource, node, score, element, reason));
    for (Resource child : resource.located()) {
      add(child, node, score, element, reason);
    }
  }
}
