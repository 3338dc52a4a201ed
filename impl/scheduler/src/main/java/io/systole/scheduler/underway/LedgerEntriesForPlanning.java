package io.systole.scheduler.underway;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.Multimaps;
import io.systole.cib.history.Claim;
import io.systole.cib.history.ClaimSection;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.LedgerSection;
import io.systole.cib.history.ObservedRole;
import io.systole.cib.history.OperationRecord;
import io.systole.cib.history.ResourceHistoryElements;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import io.systole.scheduler.state.ClusterState;
import io.systole.scheduler.state.HistoryEntry;
import io.systole.scheduler.state.Node;
import io.systole.scheduler.state.Options;
import io.systole.scheduler.state.ParameterChangeCheck;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The entries of the ledger, classified by what a plan may assume about them. */
public final class LedgerEntriesForPlanning {
  private final ClusterState present;
  private final LedgerNameResolver subjects;
  private final ImmutableList<LedgerEntry> entries;
  private final ImmutableList<Claim> claims;
  private final ImmutableListMultimap<String, LedgerEntry> byResource;
  private final List<Migration> migrations = new ArrayList<>();
  private final List<PossiblyActiveResource> possiblyActive = new ArrayList<>();
  private final Set<LedgerEntry> ofMigrations = new LinkedHashSet<>();

  private LedgerEntriesForPlanning(ClusterState present, ImmutableList<LedgerEntry> entries) {
    this.present = present;
    this.subjects = new LedgerNameResolver(present);
    this.entries = entries;
    this.claims = present.cib().child("status").map(ClaimSection::read).orElse(ImmutableList.of());
    this.byResource = Multimaps.index(entries, one -> one.call().resource());
  }

  public static LedgerEntriesForPlanning in(ClusterState present) {
    ImmutableList<LedgerEntry> entries =
        present.cib().child("status").map(LedgerSection::read).orElse(ImmutableList.of());
    return new LedgerEntriesForPlanning(present, entries).sorted(List.of());
  }

  /** A copy that gives up these migrations, so that the plan stops their resources. */
  public LedgerEntriesForPlanning abandoning(List<Migration> abandoned) {
    return new LedgerEntriesForPlanning(present, entries).sorted(abandoned);
  }

  private LedgerEntriesForPlanning sorted(List<Migration> abandoned) {
    Set<LedgerEntry> taken = new LinkedHashSet<>();
    for (Migration migration : Migration.among(this)) {
      if (migration.isLeftToHistory(this)) {
        continue;
      }
      taken.addAll(migration.entries());
      if (migration.canGoOn(this) && !abandoned.contains(migration)) {
        migrations.add(migration);
        ofMigrations.addAll(migration.entries());
      } else {
        assumeActive(ImmutableList.of(migration.source(), migration.target()), migration.entries());
      }
    }
    for (LedgerEntry intent : entries) {
      if (hasUnknownOutcome(intent) && intent.call().changesRole() && !taken.contains(intent)) {
        ImmutableList<LedgerEntry> related =
            entriesOf(intent.call().resource()).stream()
                .filter(one -> one.call().sharesInstance(intent.call()) && one.call().changesRole())
                .filter(one ->
                    hasUnknownOutcome(one)
                        || (one.kept() && (one.call().is(Task.STOP) || one.call().is(Task.DEMOTE))))
                .collect(toImmutableList());
        taken.addAll(related);
        assumeActive(ImmutableList.of(intent.call().node()), related);
      }
    }
    return this;
  }

  /**
   * Records a resource as possibly active. Fence devices are skipped, because they can safely run
   * twice. Connections are skipped, because a remote node accepts only one connection.
   */
  private void assumeActive(ImmutableList<NodeName> nodes, ImmutableList<LedgerEntry> related) {
    AgentName agent = related.getFirst().call().agent();
    if (!agent.isFenceDevice() && !agent.isConnection()) {
      possiblyActive.add(new PossiblyActiveResource(nodes, related));
    }
  }

  /** The cluster's state from the histories alone, without the running operations' results. */
  public ClusterState present() {
    return present;
  }

  public LedgerNameResolver subjects() {
    return subjects;
  }

  public ImmutableList<LedgerEntry> entries() {
    return entries;
  }

  public ImmutableList<LedgerEntry> entriesOf(String resource) {
    return byResource.get(resource);
  }

  public ImmutableList<Claim> claims() {
    return claims;
  }

  /** Whether the ledger records claims. A DC of an older release writes none. */
  boolean hasClaims() {
    return present.cib().child("status").flatMap(ClaimSection::writer).isPresent();
  }

  public boolean isClaimed(String resource, String node) {
    return claims.stream()
        .anyMatch(
            one -> one.resource().equals(resource) && NodeName.same(one.node().value(), node));
  }

  /**
   * The probes whose result "not running" cannot be trusted. A migration that is missing from the
   * ledger might have brought the resource to the node just after the probe.
   */
  public List<LedgerEntry> earlyProbes() {
    return entries.stream()
        .filter(one -> one.kept() && one.call().isProbe() && isReachable(one.call().node()))
        .filter(one -> one.isOpen() ? runs(one) : isLastAndEmpty(one))
        .toList();
  }

  private boolean isLastAndEmpty(LedgerEntry probe) {
    LedgerEntry.Call call = probe.call();
    return ObservedRole.last(
            ResourceHistoryElements.of(present.cib(), call.resource(), call.node()))
        .filter(last -> last.isOf(probe.key()) && last.rc() == OcfResult.NOT_RUNNING)
        .isPresent();
  }

  public boolean canFence() {
    return present.quorate() || present.noQuorumPolicy() == Options.NoQuorumPolicy.IGNORE;
  }

  /** Whether the resource is running somewhere, and is not part of a clone. */
  public boolean runsOnce(Resource resource) {
    Resource known = present.resource(resource.id());
    return known != null && !known.top().isClone() && !known.top().status().running().isEmpty();
  }

  /** The migrations that have begun and can still be completed. */
  public List<Migration> migrations() {
    return migrations;
  }

  public List<PossiblyActiveResource> possiblyActive() {
    return possiblyActive;
  }

  /** The running operations, except the operations of {@link #migrations}. */
  public List<LedgerEntry> single() {
    return entries.stream().filter(one -> runs(one) && !ofMigrations.contains(one)).toList();
  }

  /** Whether an operation has not ended yet, and its result can still reach the DC. */
  public boolean runs(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    return intent.isOpen()
        && isReachable(call.performer())
        && (isReachable(call.node()) || awaitsProbe(call));
  }

  /** Whether the plan may assume that this running operation will succeed. */
  public boolean isForeseen(LedgerEntry intent) {
    return isReachable(intent.call().node()) && !intent.call().migrates();
  }

  /** Whether an operation has succeeded, or the plan assumes that it will. */
  public boolean succeeds(LedgerEntry intent) {
    return intent.stage() == LedgerEntry.Stage.DONE || runs(intent);
  }

  boolean hasUnknownOutcome(LedgerEntry intent) {
    return intent.stage() == LedgerEntry.Stage.LOST || (intent.isOpen() && !runs(intent));
  }

  private boolean awaitsProbe(LedgerEntry.Call call) {
    Node node = present.node(call.node().value());
    Resource connection = node == null ? null : node.connection();
    if (connection == null) {
      return false;
    }
    Node host = subjects.node(call.performer());
    return Stream.of(connection, connection.container())
        .anyMatch(
            one -> one != null && one.status().running().isEmpty() && !one.status().knownOn(host));
  }

  public boolean isReachable(NodeName node) {
    return LedgerNameResolver.isReachable(present.node(node.value()));
  }

  /** Whether nothing can run on a node. */
  boolean isDown(NodeName name) {
    Node node = present.node(name.value());
    return node == null
        || (!node.online() && (node.isMember() ? !node.unclean() : node.remoteWasFenced()));
  }

  /** How the configured parameters have changed since the DC ordered this operation. */
  public ParameterChangeCheck.Change changeSince(LedgerEntry intent) {
    LedgerEntry.Call call = intent.call();
    Node node = present.node(call.node().value());
    Optional<Resource> resource =
        Optional.ofNullable(node).flatMap(known -> subjects.on(call.resource(), known));
    if (node == null || resource.isEmpty() || intent.details().digest().isEmpty()) {
      return ParameterChangeCheck.Change.SAME;
    }
    // A migration reuses the last history entry's list of the parameters that need a restart.
    Element ordered =
        subjects
            .last(call.resource(), node)
            .filter(_ -> call.migrates())
            .map(HistoryEntry::xml)
            .orElse(Element.of(OperationRecord.TAG))
            .with("operation", call.operation())
            .with("interval", Long.toString(call.intervalMillis()))
            .with("op-digest", intent.details().digest());
    return digests().compare(resource.get(), node, HistoryEntry.of(ordered));
  }

  private ParameterChangeCheck digests() {
    return new ParameterChangeCheck(present, container -> container.status().onlyRunning());
  }

  /**
   * Whether a migrated resource still runs with old parameters, although its history shows the new
   * ones.
   *
   * <p>The history can be wrong because a probe on the target always records the configured
   * parameters. The claim has the digest of the parameters that are really in use. So this method
   * compares the claim's digest with the configuration.
   */
  boolean hasArrivedOutdated(Claim claim, Resource resource, Element history) {
    if (!resource.allowsMigration()) {
      return false;
    }
    String inUse = claim.digest().isEmpty() ? digestOfSource(claim) : claim.digest();
    ParameterChangeCheck digests = digests();
    return ObservedRole.last(history)
        .filter(last -> last.task() == Task.MONITOR && last.rc() == OcfResult.OK)
        .map(OperationRecord::element)
        .filter(probe -> !inUse.isEmpty() && !probe.attribute("op-digest", "").equals(inUse))
        .map(probe ->
            HistoryEntry.of(
                probe.with("operation", Task.MIGRATE_TO.word()).with("op-digest", inUse)))
        .filter(sent ->
            present.nodes().stream()
                .noneMatch(source ->
                    digests.compare(resource, source, sent) == ParameterChangeCheck.Change.SAME))
        .isPresent();
  }

  /**
   * The digest of the parameters with which a migrated resource was started, or the empty string.
   *
   * <p>Normally the claim has this digest. But the ledger is lost when all cluster nodes go down.
   * If the migration's source is a remote node, a probe there still reports the digest.
   */
  private String digestOfSource(Claim claim) {
    return present.nodes().stream()
        .filter(node -> !node.isMember() && NodeName.isValid(node.name()))
        .map(node ->
            ResourceHistoryElements.of(present.cib(), claim.resource(), new NodeName(node.name())))
        .filter(history -> history.has(ObservedRole.CLAIM))
        .flatMap(history -> ObservedRole.last(history).stream())
        .filter(last -> last.task() == Task.MONITOR && last.rc() == OcfResult.NOT_RUNNING)
        .map(last -> last.element().attribute("op-digest", ""))
        .findFirst()
        .orElse("");
  }
}
