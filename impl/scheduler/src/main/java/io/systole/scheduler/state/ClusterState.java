package io.systole.scheduler.state;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.References;
import io.systole.cib.rules.RuleInput;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The parsed content of the CIB. The result of the first phase. */
public final class ClusterState {
  /**
   * An attribute of a CIB: a guest whose connection was stopped in order is not fenced for that.
   */
  public static final String SPARES_GUESTS = "spares-guests";

  /**
   * An attribute of a CIB: its plan is for a DC that plans anew on each event. Pacemaker's graphs
   * rely on a DC that lets a transition end, and on a further plan after it.
   */
  public static final String FOR_LIVE_PLAN = "for-live-plan";

  /**
   * An attribute of a CIB: the names of the guests whose machines may not be stopped, separated by
   * spaces.
   */
  public static final String HELD_GUESTS = "held-guests";

  /**
   * An attribute of a CIB: the nodes that get the first instances of a clone. Each entry has the
   * form {@code clone=node}, and spaces separate the entries.
   */
  public static final String NUMBERED_FIRST = "numbered-first";

  final Element cib;
  final long now;
  final Origin origin;
  final Options options;
  final AttributeSets sets;
  final References references;
  final ImmutableList<Node> nodes;
  final ImmutableMap<String, Node> nodesByName;
  private final ImmutableMap<String, Node> nodesByKey;
  final ImmutableList<Resource> resources;
  final ImmutableList<Resource> topLevel;
  final ImmutableMap<String, Resource> resourcesById;
  final ImmutableMap<String, Ticket> tickets;
  final ImmutableMap<String, ImmutableList<String>> tags;
  final ImmutableList<Ban> bans;
  final ImmutableMap<String, FailCount> clearedFailCounts;
  final ImmutableList<Whereabouts> clearedHistories;
  final FailureHistory failCounts;
  final ImmutableList<UnresolvedFailure> unresolvedFailures;
  final ImmutableList<FailedOperation> failedOperations;
  final long recheckBy;
  final boolean dated;
  final ImmutableSet<Resource> promotionForbidden;
  final ImmutableSet<String> unfencingDevices;
  final boolean quorate;
  final Options.NoQuorumPolicy noQuorumPolicy;
  final boolean hasFenceDevice;

  /** A ticket: whether it is granted here. */
  public record Ticket(String id, boolean granted, boolean standby) {}

  /** A resource on a node. */
  public record Whereabouts(Resource resource, Node node) {}

  /** A failure with parameters that cannot be compared before it is known where containers are. */
  public record UnresolvedFailure(Resource resource, Node node, HistoryEntry entry) {}

  /** An operation that failed on a node that is online. */
  public record FailedOperation(Resource resource, Node node, HistoryEntry entry) {}

  /** A fail count that is to be cleared, and why. */
  public record FailCount(Resource resource, Node node, String reason) {}

  ClusterState(ClusterReader r) {
    this.cib = r.cib;
    this.now = r.now;
    this.origin = r.origin;
    this.options = r.options;
    this.sets = r.sets;
    this.references = r.references;
    this.nodes = ImmutableList.copyOf(r.nodes);
    this.nodesByName = ImmutableMap.copyOf(r.nodesByName);
    this.nodesByKey = ImmutableMap.copyOf(r.nodesByKey);
    this.resources = ImmutableList.copyOf(r.resources);
    this.topLevel = ImmutableList.copyOf(r.topLevel);
    this.resourcesById = ImmutableMap.copyOf(r.resourcesById);
    this.tickets = ImmutableMap.copyOf(r.tickets);
    this.tags = r.defined.tags();
    this.dated = r.defined.dated();
    this.bans = ImmutableList.copyOf(r.bans);
    this.clearedFailCounts = ImmutableMap.copyOf(r.clearedFailCounts);
    this.clearedHistories = ImmutableList.copyOf(r.clearedHistories);
    this.failCounts = r.failures;
    this.unresolvedFailures = ImmutableList.copyOf(r.unresolvedFailures);
    this.failedOperations = ImmutableList.copyOf(r.failedOperations);
    this.recheckBy = r.recheckBy;
    this.promotionForbidden = ImmutableSet.copyOf(r.promotionForbidden);
    this.unfencingDevices = ImmutableSet.copyOf(r.unfencingDevices);
    this.quorate = r.quorate;
    this.noQuorumPolicy = r.noQuorumPolicy;
    this.hasFenceDevice = r.hasFenceDevice;
  }

  /** Reads a CIB at a moment. */
  public static ClusterState read(Element cib, long nowEpochSeconds) {
    return read(cib, nowEpochSeconds, Origin.LIVE);
  }

  /** Reads a CIB at a moment. */
  public static ClusterState read(Element cib, long nowEpochSeconds, Origin origin) {
    return new ClusterReader(cib, nowEpochSeconds, origin).read();
  }

  /** Reads a live cluster's CIB, with what was read from the one before. */
  public static ClusterState read(Element cib, long nowEpochSeconds, Recollection earlier) {
    return new ClusterReader(cib, nowEpochSeconds, Origin.LIVE, earlier).read();
  }

  public Origin origin() {
    return origin;
  }

  /**
   * Reads what is so at a moment, without what tickets demand: a display shows what is, and a node
   * that is about to be fenced for a ticket that was lost is none the worse yet.
   */
  public static ClusterState readPresent(Element cib, long nowEpochSeconds, Origin origin) {
    return new ClusterReader(cib, nowEpochSeconds, origin).withoutTickets().read();
  }

  /** See {@link #FOR_LIVE_PLAN}. */
  public boolean isForLivePlan() {
    return cib.has(FOR_LIVE_PLAN);
  }

  public Element cib() {
    return cib;
  }

  /** The moment in seconds since the epoch. */
  public long now() {
    return now;
  }

  /** The input for rules at that time. */
  public RuleInput ruleInput() {
    return sets.at(now);
  }

  public Options options() {
    return options;
  }

  /** Reads attribute sets of this CIB, references resolved. */
  public AttributeSets sets() {
    return sets;
  }

  /** Finds elements of this CIB by id. */
  public References references() {
    return references;
  }

  /** By name; a node's index is its place. */
  public ImmutableList<Node> nodes() {
    return nodes;
  }

  /** By name, in any letter case. */
  public @Nullable Node node(String name) {
    Node exact = nodesByName.get(name);
    return exact != null ? exact : nodesByKey.get(NodeName.key(name));
  }

  /** All of them, each before what it contains; a resource's index is its place. */
  public ImmutableList<Resource> resources() {
    return resources;
  }

  /** The outermost resources in the order in which they are treated. */
  public ImmutableList<Resource> topLevel() {
    return topLevel;
  }

  /** By id, whether of an instance or of the configuration. */
  public @Nullable Resource resource(String id) {
    return resourcesById.get(id);
  }

  public ImmutableMap<String, Ticket> tickets() {
    return tickets;
  }

  /** The tickets of the status and those that constraints ask for, sorted by name. */
  public ImmutableList<Ticket> knownTickets() {
    Map<String, Ticket> known = new TreeMap<>();
    cib.at("configuration", "constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_ticket").stream())
        .map(constraint -> constraint.attribute("ticket", ""))
        .forEach(name -> known.put(name, new Ticket(name, false, false)));
    known.putAll(tickets());
    return ImmutableList.copyOf(known.values());
  }

  /** A tag's (or template's) members. */
  public ImmutableMap<String, ImmutableList<String>> tags() {
    return tags;
  }

  public ImmutableList<Ban> bans() {
    return bans;
  }

  public ImmutableCollection<FailCount> clearedFailCounts() {
    return clearedFailCounts.values();
  }

  /** Histories that mean nothing any more, which the coordinator takes from the status. */
  public ImmutableList<Whereabouts> clearedHistories() {
    return clearedHistories;
  }

  public boolean clearsFailCount(Resource resource, Node node) {
    return clearedFailCounts.containsKey(resource.id + " " + node.id);
  }

  public ImmutableList<UnresolvedFailure> unresolvedFailures() {
    return unresolvedFailures;
  }

  /** In the order of the status, each once per node. */
  public ImmutableList<FailedOperation> failedOperations() {
    return failedOperations;
  }

  public FailureAges failureAges() {
    return failCounts.ages;
  }

  public FailureHistory failCounts() {
    return failCounts;
  }

  /** Whether a rule of the configuration asks for the date. */
  public boolean dated() {
    return dated;
  }

  /** The next moment at which the status will mean something else; 0 if there is none. */
  public long recheckBy() {
    return recheckBy;
  }

  /** Clones that may not be promoted for want of a ticket. */
  public ImmutableSet<Resource> promotionForbidden() {
    return promotionForbidden;
  }

  /** Fence devices that unfence nodes. */
  public ImmutableSet<String> unfencingDevices() {
    return unfencingDevices;
  }

  public boolean quorate() {
    return quorate;
  }

  public Options.NoQuorumPolicy noQuorumPolicy() {
    return noQuorumPolicy;
  }

  public boolean hasFenceDevice() {
    return hasFenceDevice;
  }

  /** Whether a node can be fenced from here. */
  public boolean canFence(Node node) {
    return Fencing.possible(node, options.fencing() && hasFenceDevice, quorate, noQuorumPolicy);
  }

  /** The same state, in which the resources with these ids cannot migrate. */
  public ClusterState withoutMigration(Set<String> ids) {
    ClusterState fresh =
        new ClusterReader(cib, now, origin, Recollection.fresh(failCounts.ages)).read();
    fresh.resources.stream()
        .filter(resource -> ids.contains(resource.id()))
        .forEach(resource -> resource.status.unmigratable = true);
    return fresh;
  }
}
