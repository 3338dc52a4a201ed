package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.history.OperationRecord;
import io.systole.kernel.OcfResult;
import io.systole.kernel.Task;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The current state of a resource, according to the nodes' histories. */
public final class ResourceStatus {

  Role role = Role.STOPPED;
  Role nextRole = Role.UNKNOWN;
  boolean managed = true;
  boolean blocked;
  boolean maintenance;
  boolean failed;
  boolean stopFirst;
  boolean startPending;
  boolean expiresAfterRecovery;
  boolean possiblyActive;
  boolean lacksTicket;
  boolean ignoresFailure;
  boolean unmigratable;

  /** Whether the resource must stop. The stop's node is chosen after all histories are read. */
  boolean mustStop;

  private String heldFor = "";
  String historyName = "";
  String pendingTask = "";
  @Nullable Node pendingNode;
  @Nullable Node lockNode;
  long lockTime;
  @Nullable Node partialMigrationTarget;
  @Nullable Node partialMigrationSource;
  List<Node> running = new ArrayList<>();

  final BitSet known = new BitSet();

  Map<Node, History> histories = new LinkedHashMap<>();

  // These are empty for nearly all resources, so each is allocated on first use.
  private List<Node> danglingMigrations = ImmutableList.of();
  private Map<Node, Unusable> unusableOn = ImmutableMap.of();
  private Set<Node> mustStopOn = ImmutableSet.of();
  private Set<Node> mayStopOn = ImmutableSet.of();
  private Set<Node> mustDemoteOn = ImmutableSet.of();
  private Set<Node> promotedOn = ImmutableSet.of();
  private Set<Map.Entry<Node, String>> expiredMonitors = ImmutableSet.of();

  /**
   * The history of the resource on one node.
   *
   * @param recurring the recurring operations that run
   */
  public record History(RecordedHistory recorded, List<HistoryEntry> recurring) {

    /** The resource's name on the node. */
    public String name() {
      return recorded.name();
    }

    public List<HistoryEntry> entries() {
      return recorded.entries();
    }
  }

  ResourceStatus() {}

  void freeze() {
    running = ImmutableList.copyOf(running);
    danglingMigrations = ImmutableList.copyOf(danglingMigrations);
    unusableOn = ImmutableMap.copyOf(unusableOn);
    mustStopOn = ImmutableSet.copyOf(mustStopOn);
    mayStopOn = ImmutableSet.copyOf(mayStopOn);
    mustDemoteOn = ImmutableSet.copyOf(mustDemoteOn);
    promotedOn = ImmutableSet.copyOf(promotedOn);
    expiredMonitors = ImmutableSet.copyOf(expiredMonitors);
    histories = ImmutableMap.copyOf(histories);
  }

  void addDanglingMigration(Node source) {
    if (danglingMigrations.isEmpty()) {
      danglingMigrations = new ArrayList<>();
    }
    danglingMigrations.addFirst(source);
  }

  void addUnusable(Node node, Unusable why) {
    if (unusableOn.isEmpty()) {
      unusableOn = new LinkedHashMap<>();
    }
    unusableOn.put(node, why);
  }

  void requireStop(Node node) {
    mustStopOn = with(mustStopOn, node);
  }

  void waiveStop(Node node) {
    if (mustStopOn.contains(node)) {
      mustStopOn.remove(node);
      mayStopOn = with(mayStopOn, node);
    }
  }

  void addPromoted(Node node) {
    promotedOn = with(promotedOn, node);
  }

  void requireDemotion(Node node) {
    mustDemoteOn = with(mustDemoteOn, node);
  }

  void addExpiredMonitor(Node node, String id) {
    expiredMonitors = with(expiredMonitors, Map.entry(node, id));
  }

  private static <T> Set<T> with(Set<T> set, T element) {
    Set<T> grown = set.isEmpty() ? new LinkedHashSet<>() : set;
    grown.add(element);
    return grown;
  }

  public Role role() {
    return role;
  }

  /** The role that {@code target-role}, a failure or a shutdown forces, or {@code UNKNOWN}. */
  public Role nextRole() {
    return nextRole;
  }

  public boolean managed() {
    return managed;
  }

  void holdFor(String guest) {
    managed = false;
    blocked = true;
    heldFor = guest;
  }

  /**
   * The name of the guest for which this resource must keep running, or the empty string. A guest's
   * container and connection must not stop while unmanaged resources run in the guest.
   */
  public String heldFor() {
    return heldFor;
  }

  /** Whether this VM or connection must stay up because its guest runs unmanaged resources. */
  public boolean isHeld() {
    return !heldFor.isEmpty();
  }

  /** Whether the resource is blocked, and the cause is not a guest that must keep running. */
  public boolean isAbandoned() {
    return blocked && !isHeld();
  }

  /** Whether the plan has to stop the resource, because the result of an operation is lost. */
  public boolean possiblyActive() {
    return possiblyActive;
  }

  /** Whether the cluster must not touch the resource, as after a failure that blocks it. */
  public boolean blocked() {
    return blocked;
  }

  /** Whether an expired failure is kept because the resource has not been recovered yet. */
  public boolean expiresAfterRecovery() {
    return expiresAfterRecovery;
  }

  /** The last non-recurring operation in the resource's history on a node. */
  public Optional<HistoryEntry> lastCall(Node node) {
    return Optional.ofNullable(histories.get(node))
        .flatMap(history -> HistoryEntry.lastCall(history.entries()));
  }

  /** Whether a start has failed, and no result shows that the resource has started since. */
  boolean hasFailedToStart() {
    return histories.values().stream()
            .flatMap(history -> history.entries().stream())
            .anyMatch(one -> one.isLastFailure() && one.task() == Task.START)
        && running.stream()
            .flatMap(node -> lastCall(node).stream())
            .filter(last -> last.status() != OperationRecord.PENDING && last.task() != Task.STOP)
            .noneMatch(
                last -> last.rc() == OcfResult.OK && !last.xml().has(HistoryEntry.PROJECTED));
  }

  /**
   * Whether the resource counts as active, but might not have the role {@code goal}. The causes are
   * a failed start or promotion, a lost result of an operation, and a remote node that needs
   * fencing.
   */
  public boolean mayLack(Role goal) {
    if (possiblyActive || running.stream().anyMatch(Node::remoteRequiresReset)) {
      return true;
    }
    return failed
        && running.stream()
            .flatMap(node -> lastCall(node).stream())
            .filter(last -> last.status() != OperationRecord.PENDING && last.rc() != OcfResult.OK)
            .map(HistoryEntry::task)
            .anyMatch(task ->
                task == Task.START
                    || task == Task.MIGRATE_FROM
                    || (task == Task.PROMOTE && goal == Role.PROMOTED));
  }

  /** Whether the resource is assumed to be active on a node because its probe failed there. */
  public boolean hasFailedProbe() {
    return failed
        && running.stream()
            .flatMap(node -> lastCall(node).stream())
            .anyMatch(last ->
                last.isProbe() && last.status() != OperationRecord.PENDING && !last.isClean());
  }

  public boolean maintenance() {
    return maintenance;
  }

  public boolean failed() {
    return failed;
  }

  /** Whether the resource must be stopped before anything else, because it failed. */
  public boolean stopFirst() {
    return stopFirst;
  }

  public boolean startPending() {
    return startPending;
  }

  public boolean ignoresFailure() {
    return ignoresFailure;
  }

  /** The name of an anonymous clone's instance in the history, or the empty string. */
  public String historyName() {
    return historyName;
  }

  public String pendingTask() {
    return pendingTask;
  }

  public @Nullable Node pendingNode() {
    return pendingNode;
  }

  /** The node to which {@code shutdown-lock} ties the resource during a shutdown, or null. */
  public @Nullable Node lockNode() {
    return lockNode;
  }

  /** The time at which the {@code shutdown-lock} began, in seconds since 1970. */
  public long lockTime() {
    return lockTime;
  }

  public @Nullable Node partialMigrationTarget() {
    return partialMigrationTarget;
  }

  public @Nullable Node partialMigrationSource() {
    return partialMigrationSource;
  }

  /** The nodes on which the resource is active, or must be assumed to be active. */
  public List<Node> running() {
    return running;
  }

  public List<Node> danglingMigrations() {
    return danglingMigrations;
  }

  /** Whether the node's history shows the resource's state, be it active or stopped. */
  public boolean knownOn(Node node) {
    return known.get(node.index);
  }

  /** On how many nodes the resource's state is {@linkplain #knownOn known}. */
  public int knownCount() {
    return known.cardinality();
  }

  public boolean knownAnywhere() {
    return !known.isEmpty();
  }

  /** Why a resource cannot run on a node. */
  public enum Unusable {
    NOT_INSTALLED,
    INVALID_PARAMETER
  }

  /** The nodes on which a probe found that the resource cannot run there. */
  public Map<Node, Unusable> unusableOn() {
    return unusableOn;
  }

  public boolean lacksAgentOn(Node node) {
    return unusableOn.get(node) == Unusable.NOT_INSTALLED;
  }

  public Set<Node> mustStopOn() {
    return mustStopOn;
  }

  /**
   * The nodes that get an optional stop. A failure there had called for a stop, but a later result
   * shows that the resource is already stopped.
   */
  public Set<Node> mayStopOn() {
    return mayStopOn;
  }

  public Set<Node> mustDemoteOn() {
    return mustDemoteOn;
  }

  /** Whether the copy on a node is promoted, and no failure requires its demotion. */
  public boolean staysPromotedOn(@Nullable Node node) {
    return promotedOn.contains(node) && !mustDemoteOn.contains(node);
  }

  /** Whether an entry of a node's history is a recurring operation whose failure has expired. */
  public boolean isExpiredMonitor(Node node, String id) {
    return expiredMonitors.contains(Map.entry(node, id));
  }

  /** Whether a failed migration forbids another migration. */
  public boolean unmigratable() {
    return unmigratable;
  }

  /** The histories by node. Nodes that only probed and found nothing are usually omitted. */
  public Map<Node, History> histories() {
    return histories;
  }

  public @Nullable Node onlyRunning() {
    return running.size() == 1 ? running.get(0) : null;
  }

  /** Whether a ticket that the resource depends on is not granted, or is in standby. */
  public boolean lacksTicket() {
    return lacksTicket;
  }
}
