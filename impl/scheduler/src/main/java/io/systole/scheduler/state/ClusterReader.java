package io.systole.scheduler.state;

import com.google.common.base.Splitter;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.collect.SetMultimap;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.resources.NodeAttributes;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Values;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The mutable state while a CIB is read. {@link ClusterState} is its result. */
final class ClusterReader {

  final Element cib;
  final ResolvedConfiguration resolved;
  final Element configuration;
  final Element status;
  final long now;
  final Origin origin;
  final IdReferenceResolver references;
  final AttributeSets sets;
  final NodeAttributes nodeAttributes;
  final Options options;
  final List<Node> nodes = new ArrayList<>();

  /** The number of configured nodes, without those that appear only in histories. */
  int configuredNodes;

  /** For each bundle id, the bundle's guest nodes that have no entry in {@code <nodes>}. */
  final ListMultimap<String, String> newReplicas =
      MultimapBuilder.linkedHashKeys().arrayListValues().build();

  final Map<String, Node> nodesByName = new LinkedHashMap<>();
  final Map<String, Node> nodesByKey = new LinkedHashMap<>();
  final Map<String, Node> nodesById = new LinkedHashMap<>();
  final List<Resource> resources = new ArrayList<>();
  final List<Resource> topLevel = new ArrayList<>();
  final Map<String, Resource> resourcesById = new LinkedHashMap<>();
  final Map<String, ClusterState.Ticket> tickets = new LinkedHashMap<>();
  final List<ScoreChangeFromHistory> bans = new ArrayList<>();

  /** For each resource, the nodes on which an operation with {@code on-fail=stop} has failed. */
  final SetMultimap<Resource, Node> halts = LinkedHashMultimap.create();

  final Map<String, ClusterState.FailCount> clearedFailCounts = new LinkedHashMap<>();
  final List<ClusterState.Whereabouts> clearedHistories = new ArrayList<>();
  final Set<String> unfencingDevices = new LinkedHashSet<>();
  final Set<Resource> promotionForbidden = new LinkedHashSet<>();
  final ProbeOnlyHistories absences = new ProbeOnlyHistories(resources, nodes);
  final FailureHistory failures;
  final List<ClusterState.UnresolvedFailure> unresolvedFailures = new ArrayList<>();
  final List<ClusterState.FailedOperation> failedOperations = new ArrayList<>();
  private final SetMultimap<Node, String> notedFailures = LinkedHashMultimap.create();
  final ResourceDefinitionCache.Known defined;
  final HistoryCache histories;
  long recheckBy;
  private boolean heedsTickets = true;
  boolean quorate;
  boolean hasFenceDevice;
  Options.NoQuorumPolicy noQuorumPolicy = Options.NoQuorumPolicy.STOP;

  ClusterReader(Element cib, long now, Origin origin) {
    this(cib, now, origin, CibReadingCache.fresh(FailureAges.BY_DATE));
  }

  ClusterReader(Element cib, long now, Origin origin, CibReadingCache earlier) {
    this.origin = origin;
    this.cib = cib;
    this.now = now;
    this.failures = new FailureHistory(now, earlier.ages());
    this.resolved = ResolvedConfiguration.of(cib, now);
    this.configuration = resolved.element();
    this.references = resolved.references();
    this.sets = resolved.sets();
    this.nodeAttributes = resolved.nodeAttributes();
    this.options = new Options(resolved.options());
    this.defined = earlier.definitions().of(resolved);
    this.histories = earlier.histories();
    this.status = cib.child("status").orElse(Element.of("status"));
  }

  ClusterReader withoutTickets() {
    heedsTickets = false;
    return this;
  }

  ClusterState read() {
    histories.begin();
    readQuorum();
    new NodeReader(this).readConfigured();
    new ResourceReader(this).readConfigured();
    new StatusReader(this).read();
    applyHalts();
    new ShutdownLocks(this).apply();
    new TicketReader(this, heedsTickets).read();
    holdGuests();
    topLevel.sort(Collections.reverseOrder(java.util.Comparator.comparingInt(Resource::priority)));
    nodes.forEach(Node::freeze);
    resources.forEach(Resource::freeze);
    return new ClusterState(this);
  }

  /** Whether to apply {@code on-fail=stop} only later, in {@code applyHalts}, as live plans do. */
  boolean defersHalt(Resource resource) {
    return cib.has(ClusterState.FOR_LIVE_PLAN) && !resource.isConnection;
  }

  /**
   * Stops the resources that failed with {@code on-fail=stop}. Skips a resource that failed only on
   * nodes about to be fenced. Fencing erases the failure, so the next plan would undo the stop.
   */
  private void applyHalts() {
    halts
        .asMap()
        .forEach((resource, failedOn) -> {
          if (!failedOn.stream().allMatch(node -> node.unclean && canFence(node))) {
            resource.status.nextRole = Role.STOPPED;
            forbid(resource);
          }
        });
  }

  /** Whether the node is a running guest that only needs a new connection. */
  boolean mayReconnect(Node node) {
    Resource connection = node.connection;
    Resource machine = connection == null ? null : connection.container;
    Node host = machine == null ? null : machine.status.onlyRunning();
    return connection != null
        && host != null
        && cib.has(ClusterState.SPARES_GUESTS)
        && connection.status.role == Role.STOPPED
        && !node.remoteRequiresReset
        && host.online
        && !host.unclean
        && !node.isOwedFencing;
  }

  void forbid(Resource resource) {
    Resource top = resource.top();
    Resource banned = top.isClone() && !top.unique() ? top : resource;
    bans.add(ScoreChangeFromHistory.ofResults(banned, null, "a failure forbids it"));
  }

  private void holdGuests() {
    for (String name :
        Splitter.on(' ').omitEmptyStrings().split(cib.attribute(ClusterState.HELD_GUESTS, ""))) {
      Node guest = node(name);
      Resource connection = guest == null ? null : guest.connection;
      if (connection != null) {
        Stream.concat(Stream.of(connection), Stream.ofNullable(connection.container))
            .filter(one -> one.status.managed && !one.status.running.isEmpty())
            .forEach(one -> one.status.holdFor(name));
      }
    }
  }

  private void readQuorum() {
    // With a watchdog, a node resets itself, so fencing needs no device.
    hasFenceDevice = options.is(ClusterOption.HAVE_WATCHDOG);
    quorate = Values.isTrue(cib.attribute("have-quorum", "false"));
    noQuorumPolicy = options.configuredPolicy();
    if (noQuorumPolicy == Options.NoQuorumPolicy.FENCE) {
      boolean panic = Values.isTrue(cib.attribute("no-quorum-panic", "false"));
      if (!options.fencing() || !(panic || quorate)) {
        // Fall back from no-quorum-policy=fence to stop. A node may fence itself only if fencing is
        // enabled and the node has had quorum.
        noQuorumPolicy = Options.NoQuorumPolicy.STOP;
      }
    }
  }

  @Nullable Node node(String name) {
    Node exact = nodesByName.get(name);
    return exact != null ? exact : nodesByKey.get(NodeName.key(name));
  }

  RuleInput ruleInput() {
    return sets.at(now);
  }

  /** Records a moment at which time alone changes the meaning of the CIB. */
  void recheckAt(long epochSeconds) {
    if (epochSeconds > now && (recheckBy == 0 || epochSeconds < recheckBy)) {
      recheckBy = epochSeconds;
    }
  }

  /** Whether nodes that have not been seen yet must be fenced (startup fencing). */
  boolean fencesStrangers() {
    return options.fencing() && options.is(ClusterOption.STARTUP_FENCING);
  }

  boolean canFence(Node node) {
    return FenceableNodeCheck.possible(
        node, options.fencing() && hasFenceDevice, quorate, noQuorumPolicy);
  }

  void fence(Node node, FenceCause cause) {
    fence(node, cause, "");
  }

  /** Marks a node as unclean: its state is uncertain, so it must be fenced. */
  void fence(Node node, FenceCause cause, String resource) {
    if (node.isGuest()) {
      fenceGuest(node);
      return;
    }
    Resource connection = node.connection;
    if (node.isRemote() && (connection == null || connection.status.managed)) {
      // Reconnecting is not enough, since the state of the node's resources stays unknown.
      node.remoteRequiresReset = true;
    }
    if (!node.unclean) {
      node.fenceReasons.add(new Node.FenceReason(cause, resource));
      node.unclean = true;
    } else if (node.fenceReasons.isEmpty()) {
      node.fenceReasons.add(new Node.FenceReason(cause, resource));
    }
  }

  private static void fenceGuest(Node node) {
    Resource connection = node.connection;
    Resource container = connection == null ? null : connection.container;
    if (container == null || container.status.failed) {
      return;
    }
    if (container.status.managed) {
      node.remoteRequiresReset = true;
      container.status.failed = true;
      container.status.stopFirst = true;
    }
  }

  /** Records a failed operation, regardless of its consequences. */
  void noteFailure(Resource resource, Node node, HistoryEntry entry) {
    if (node.online && notedFailures.put(node, entry.key())) {
      // Record the entry as the node reported it, not as the scheduler has interpreted it.
      failedOperations.add(
          new ClusterState.FailedOperation(resource, node, HistoryEntry.of(entry.xml())));
    }
  }

  /**
   * The resource to ban from the node on which {@code failed} has failed. For an anonymous
   * instance, a live plan bans the whole clone, because instance numbers may change.
   */
  Resource namesakes(Resource failed) {
    return failed.anonymousInstance()
            && failed.top().isClone()
            && cib.has(ClusterState.FOR_LIVE_PLAN)
        ? failed.top()
        : failed;
  }
}
