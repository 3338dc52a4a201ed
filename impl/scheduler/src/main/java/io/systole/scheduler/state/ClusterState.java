package io.systole.scheduler.state;

import com.google.common.collect.ImmutableCollection;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.rules.RuleInput;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The parsed content of the CIB. Reading it is the scheduler's first step. */
public final class ClusterState {
  /**
   * The CIB attribute that a live plan sets to avoid fencing guests. With this attribute, a guest
   * whose connection has stopped cleanly is reconnected instead of fenced.
   */
  public static final String SPARES_GUESTS = "spares-guests";

  /**
   * The CIB attribute that requests a live plan. Without this attribute, the scheduler makes the
   * same graph as Pacemaker. Pacemaker's DC finishes a transition before it plans again, while
   * Systole's DC plans anew on each event.
   */
  public static final String FOR_LIVE_PLAN = "for-live-plan";

  /**
   * CIB attribute: the space-separated names of guests that the plan must not stop, for example
   * because an unmanaged resource runs inside.
   */
  public static final String HELD_GUESTS = "held-guests";

  /**
   * CIB attribute: the nodes that get the lowest instance numbers of a clone. Each entry has the
   * form {@code clone=node}, and spaces separate the entries.
   */
  public static final String NUMBERED_FIRST = "numbered-first";

  final Element cib;
  final long now;
  final Origin origin;
  final Options options;
  final AttributeSets sets;
  final IdReferenceResolver references;
  final ImmutableList<Node> nodes;
  final ImmutableMap<String, Node> nodesByName;
  private final ImmutableMap<String, Node> nodesByKey;
  final ImmutableList<Resource> resources;
  final ImmutableList<Resource> topLevel;
  final ImmutableMap<String, Resource> resourcesById;
  final ImmutableMap<String, Ticket> tickets;
  final ImmutableMap<String, ImmutableList<String>> tags;
  final ImmutableList<ScoreChangeFromHistory> bans;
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

  /** A ticket and its state at this site. */
  public record Ticket(String id, boolean granted, boolean standby) {}

  /** A resource on a node. */
  public record Whereabouts(Resource resource, Node node) {}

  /**
   * A failure of the connection to a bundle's container. The failure is cleared if the connection's
   * address has changed. That address is known only after the container is placed on a node.
   */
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

  /** Reads a live cluster's CIB as of the given time. */
  public static ClusterState read(Element cib, long nowEpochSeconds) {
    return read(cib, nowEpochSeconds, Origin.LIVE);
  }

  public static ClusterState read(Element cib, long nowEpochSeconds, Origin origin) {
    return new ClusterReader(cib, nowEpochSeconds, origin).read();
  }

  /** Reads a live cluster's CIB, reusing the cached results from the previous CIB. */
  public static ClusterState read(Element cib, long nowEpochSeconds, CibReadingCache earlier) {
    return new ClusterReader(cib, nowEpochSeconds, Origin.LIVE, earlier).read();
  }

  public Origin origin() {
    return origin;
  }

  /**
   * Reads a CIB without applying the effects of tickets. A display shows the present state, in
   * which a node that will be fenced for a lost ticket is still healthy.
   */
  public static ClusterState readPresent(Element cib, long nowEpochSeconds, Origin origin) {
    return new ClusterReader(cib, nowEpochSeconds, origin).withoutTickets().read();
  }

  /** Whether the CIB asks for a live plan, see {@link #FOR_LIVE_PLAN}. */
  public boolean isForLivePlan() {
    return cib.has(FOR_LIVE_PLAN);
  }

  public Element cib() {
    return cib;
  }

  /** The time that the scheduler treats as the present, in seconds since 1970. */
  public long now() {
    return now;
  }

  /** The input for evaluating rules at the time {@code now}. */
  public RuleInput ruleInput() {
    return sets.at(now);
  }

  public Options options() {
    return options;
  }

  /** Returns the reader for this CIB's attribute sets. The reader follows {@code id-ref}. */
  public AttributeSets sets() {
    return sets;
  }

  /** Finds elements of this CIB by id. */
  public IdReferenceResolver references() {
    return references;
  }

  /** All nodes, sorted by name. A node's index is its position in this list. */
  public ImmutableList<Node> nodes() {
    return nodes;
  }

  /** Finds a node by name, in any letter case. */
  public @Nullable Node node(String name) {
    Node exact = nodesByName.get(name);
    return exact != null ? exact : nodesByKey.get(NodeName.key(name));
  }

  /** All resources, each before its parts. A resource's index is its position in this list. */
  public ImmutableList<Resource> resources() {
    return resources;
  }

  /** The outermost resources in processing order: the highest priority first. */
  public ImmutableList<Resource> topLevel() {
    return topLevel;
  }

  /** Finds a resource by its id. An instance's id includes its number, as in {@code web:0}. */
  public @Nullable Resource resource(String id) {
    return resourcesById.get(id);
  }

  public ImmutableMap<String, Ticket> tickets() {
    return tickets;
  }

  /** The tickets in the status and in constraints, sorted by name. */
  public ImmutableList<Ticket> knownTickets() {
    Map<String, Ticket> known = new TreeMap<>();
    cib.at("configuration", "constraints").stream()
        .flatMap(constraints -> constraints.children("rsc_ticket").stream())
        .map(constraint -> constraint.attribute("ticket", ""))
        .forEach(name -> known.put(name, new Ticket(name, false, false)));
    known.putAll(tickets());
    return ImmutableList.copyOf(known.values());
  }

  /** Maps the id of each tag or template to the ids of its members. */
  public ImmutableMap<String, ImmutableList<String>> tags() {
    return tags;
  }

  public ImmutableList<ScoreChangeFromHistory> bans() {
    return bans;
  }

  public ImmutableCollection<FailCount> clearedFailCounts() {
    return clearedFailCounts.values();
  }

  /** The obsolete histories, which the DC removes from the status. */
  public ImmutableList<Whereabouts> clearedHistories() {
    return clearedHistories;
  }

  public boolean clearsFailCount(Resource resource, Node node) {
    return clearedFailCounts.containsKey(resource.id + " " + node.id);
  }

  public ImmutableList<UnresolvedFailure> unresolvedFailures() {
    return unresolvedFailures;
  }

  /** The failed operations in the order of the status, each once per node. */
  public ImmutableList<FailedOperation> failedOperations() {
    return failedOperations;
  }

  public FailureAges failureAges() {
    return failCounts.ages;
  }

  public FailureHistory failCounts() {
    return failCounts;
  }

  /** Whether a rule of the configuration depends on the date. */
  public boolean dated() {
    return dated;
  }

  /** The next moment at which time alone changes the meaning of the status; 0 if never. */
  public long recheckBy() {
    return recheckBy;
  }

  /** The clones that may not be promoted because a ticket is missing. */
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

  /** Whether this partition can fence the node. */
  public boolean canFence(Node node) {
    return FenceableNodeCheck.possible(
        node, options.fencing() && hasFenceDevice, quorate, noQuorumPolicy);
  }

  /** A copy of this state in which the resources with these ids cannot migrate. */
  public ClusterState withoutMigration(Set<String> ids) {
    ClusterState fresh =
        new ClusterReader(cib, now, origin, CibReadingCache.fresh(failCounts.ages)).read();
    fresh.resources.stream()
        .filter(resource -> ids.contains(resource.id()))
        .forEach(resource -> resource.status.unmigratable = true);
    return fresh;
  }
}
