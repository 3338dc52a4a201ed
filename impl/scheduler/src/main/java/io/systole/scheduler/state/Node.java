package io.systole.scheduler.state;

import com.google.common.collect.ImmutableMap;
import io.systole.cib.NodeState;
import io.systole.cib.resources.NodeKind;
import io.systole.kernel.PlainText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node, as configuration and status describe it. Only this package's readers change it. */
public final class Node {

  final int index;
  final String id;
  final String name;
  NodeKind kind;
  int score;
  boolean configured = true;
  boolean replica;
  boolean listed;
  boolean online;
  boolean unclean;
  boolean unseen = true;
  boolean standby;
  boolean standbyOnFail;
  boolean standbyByHold;
  boolean maintenance;
  boolean remoteMaintenance;
  boolean remoteWasFenced;
  boolean reconnects;
  boolean isOwedFencing;
  boolean hasForgotten;
  boolean remoteRequiresReset;
  boolean shutdown;
  boolean pending;
  boolean expectedUp;
  boolean coordinator;
  boolean probesAllowed = true;
  boolean historyRead;
  int priority;
  String recordedFault = "";
  Map<String, String> attributes = new LinkedHashMap<>();
  Map<String, String> utilization = new LinkedHashMap<>();
  final List<Resource> running = new ArrayList<>();
  final List<FenceReason> fenceReasons = new ArrayList<>();
  final Set<String> claimed = new LinkedHashSet<>();
  @Nullable Resource connection;

  /**
   * Why a node must be fenced.
   *
   * @param resource the resource that causes the fencing, or the empty string
   */
  public record FenceReason(FenceCause cause, String resource) {

    public String text() {
      return cause.text(resource);
    }

    /** Whether this reason allows delaying the fencing by {@code priority-fencing-delay}. */
    public boolean delayed() {
      return cause == FenceCause.LEFT;
    }
  }

  Node(int index, String id, String name, NodeKind kind) {
    this.index = index;
    this.id = id;
    this.name = name;
    this.kind = kind;
  }

  public int index() {
    return index;
  }

  public String id() {
    return id;
  }

  public String name() {
    return name;
  }

  public NodeKind kind() {
    return kind;
  }

  public boolean isMember() {
    return kind == NodeKind.MEMBER;
  }

  public boolean isGuest() {
    return kind == NodeKind.GUEST;
  }

  /** The resource that runs a guest; empty for other nodes. */
  public Optional<Resource> machine() {
    return Optional.ofNullable(connection()).map(Resource::container);
  }

  public boolean isRemote() {
    return kind == NodeKind.REMOTE;
  }

  /** Whether the node is a bundle's container, which runs only the bundle's content. */
  public boolean isReplica() {
    return replica;
  }

  /** Whether the node is listed in the nodes section, and not only implied by a resource. */
  public boolean listed() {
    return listed;
  }

  /** False for a deleted remote or guest node that is known only from a connection's history. */
  public boolean configured() {
    return configured;
  }

  /** Returns the initial score of every resource on this node. */
  public int score() {
    return score;
  }

  public boolean online() {
    return online;
  }

  public boolean unclean() {
    return unclean;
  }

  /** Whether the status section has no record of this node, as just after the cluster's start. */
  public boolean unseen() {
    return unseen;
  }

  /** Why the node is sick, on one line. This does not affect the scheduler's decisions. */
  public Optional<String> fault() {
    return Optional.of(recordedFault)
        .filter(fault -> !fault.isEmpty())
        .or(() -> attribute(NodeState.DISK_FAULT))
        .or(() -> attribute("health-reason-disk").map(reason -> "its disk: " + reason))
        .map(PlainText::line);
  }

  public boolean standby() {
    return standby;
  }

  /**
   * Whether the node is in standby only because it was fenced repeatedly. Such a node still gets
   * resources that no other node can take.
   */
  public boolean held() {
    return standbyByHold && !standbyOnFail && !pending;
  }

  public boolean standbyOnFail() {
    return standbyOnFail;
  }

  public boolean maintenance() {
    return maintenance;
  }

  public boolean remoteRequiresReset() {
    return remoteRequiresReset;
  }

  /** Whether a remote node was fenced and has not been connected to since. */
  public boolean remoteWasFenced() {
    return remoteWasFenced;
  }

  public boolean shutdown() {
    return shutdown;
  }

  public boolean pending() {
    return pending;
  }

  public boolean coordinator() {
    return coordinator;
  }

  /** Whether the node's executor has lost its journal, so only probes show what runs there. */
  public boolean hasForgotten() {
    return hasForgotten;
  }

  /** Whether the primitive might be active here: the node has a claim for it, but no history. */
  public boolean claims(Resource primitive) {
    return !claimed.isEmpty()
        && (claimed.contains(primitive.id)
            || (primitive.anonymousInstance() && claimed.contains(primitive.configId)));
  }

  public boolean claimsAny() {
    return !claimed.isEmpty();
  }

  /** Whether this is a guest whose resources keep running while its connection is stopped. */
  public boolean reconnects() {
    return reconnects && !remoteRequiresReset;
  }

  /** Whether the node's history counts. Without fencing, an unreachable node counts as empty. */
  public boolean historyRead() {
    return historyRead;
  }

  /**
   * Whether this is a remote node that runs no resources, and whose connection has failed to start.
   * A live plan places nothing there until the connection has started.
   */
  public boolean isSilent() {
    return connection != null
        && isRemote()
        && running.isEmpty()
        && connection.status().hasFailedToStart();
  }

  public boolean probesAllowed() {
    return probesAllowed;
  }

  public boolean expectedUp() {
    return expectedUp;
  }

  /** The sum of the priorities of the resources that run on the node. */
  public int priority() {
    return priority;
  }

  public Map<String, String> attributes() {
    return Collections.unmodifiableMap(attributes);
  }

  public Map<String, String> utilization() {
    return Collections.unmodifiableMap(utilization);
  }

  public Optional<String> attribute(String attribute) {
    return Optional.ofNullable(attributes.get(attribute));
  }

  public List<Resource> running() {
    return Collections.unmodifiableList(running);
  }

  public List<FenceReason> fenceReasons() {
    return Collections.unmodifiableList(fenceReasons);
  }

  /** The resource that is the connection to a remote or guest node. */
  public @Nullable Resource connection() {
    return connection;
  }

  void freeze() {
    attributes = ImmutableMap.copyOf(attributes);
    utilization = ImmutableMap.copyOf(utilization);
  }

  /** Returns the index, which is faster than the identity hash code. */
  @Override
  @SuppressWarnings("EqualsHashCode") // equality is identity
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return name;
  }
}
