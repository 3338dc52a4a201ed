package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Score;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configured resource: a primitive, a group, a clone, a bundle, or one instance of a clone. Its
 * current state is in {@link ResourceStatus}. Only this package's readers change a resource.
 */
public final class Resource {

  public enum Kind {
    PRIMITIVE,
    GROUP,
    CLONE,
    BUNDLE
  }

  /** The conditions that a start needs besides an available node. */
  public enum Requires {
    NOTHING,
    QUORUM,
    FENCING,
    UNFENCING
  }

  /** The responses to a resource that is active on more than one node. */
  public enum MultipleActive {
    STOP_START,
    BLOCK,
    STOP_ONLY,
    STOP_UNEXPECTED
  }

  final int index;
  final String id;
  final String configId;
  final Kind kind;
  final @Nullable Resource parent;
  final Element xml;
  final ParsedResourceDefinition definition;
  private final OptionValues options;
  final int instance;
  final boolean orphan;
  List<Resource> children = new ArrayList<>();
  final ImmutableList<Operation> operations;
  private final boolean unique;
  private final boolean promotable;
  int cloneMax;

  final ResourceStatus status = new ResourceStatus();

  /** Extra parameters for an instance in a bundle, such as its container's IP address. */
  ImmutableMap<String, String> given = ImmutableMap.of();

  Requires requires = Requires.NOTHING;
  @Nullable Resource container;
  ImmutableList<BundleReplica> replicas = ImmutableList.of();
  int replicasPerHost = 1;
  final List<Resource> contents = new ArrayList<>();
  boolean isConnection;
  boolean nestable;

  /** Whether this anonymous instance keeps its number in histories, as in {@code web:0}. */
  boolean keepsNumber;

  long reconnectMillis;
  String remoteNode = "";

  Resource(int index, Draft draft) {
    this.index = index;
    this.definition = draft.definition;
    this.xml = definition.xml;
    this.kind = definition.kind;
    this.options = definition.options;
    this.operations = definition.operations;
    this.parent = draft.parent;
    this.instance = draft.instance;
    this.orphan = draft.orphan;
    this.configId = xml.id();
    this.id = instance < 0 ? configId : configId + ":" + instance;
    boolean clone = kind == Kind.CLONE;
    this.unique =
        clone
            && metaIs(
                ResourceOption.GLOBALLY_UNIQUE, metaNumber(ResourceOption.CLONE_NODE_MAX) > 1);
    this.promotable = clone && (metaIs(ResourceOption.PROMOTABLE) || xml.is("master"));
  }

  record Draft(
      ParsedResourceDefinition definition,
      @Nullable Resource parent,
      int instance,
      boolean orphan) {}

  /** Makes the resource immutable after the CIB has been read. */
  void freeze() {
    children = ImmutableList.copyOf(children);
    status.freeze();
  }

  public int index() {
    return index;
  }

  /** The name in actions and scores. An instance's name includes its number. */
  public String id() {
    return id;
  }

  /** The id in the configuration. */
  public String configId() {
    return configId;
  }

  public Kind kind() {
    return kind;
  }

  public boolean isPrimitive() {
    return kind == Kind.PRIMITIVE;
  }

  public boolean isGroup() {
    return kind == Kind.GROUP;
  }

  public boolean isClone() {
    return kind == Kind.CLONE;
  }

  public @Nullable Resource parent() {
    return parent;
  }

  public Element xml() {
    return xml;
  }

  public Map<String, String> meta() {
    return options.given();
  }

  public Optional<String> meta(String name) {
    return Optional.ofNullable(meta().get(name));
  }

  public boolean metaIs(ResourceOption option) {
    return definition.flag(option);
  }

  /** The value of a boolean meta-attribute, or {@code otherwise} if it has no valid value. */
  public boolean metaIs(ResourceOption option, boolean otherwise) {
    return metaUsable(option).isPresent() ? definition.flag(option) : otherwise;
  }

  /** Returns the configured value of a meta-attribute if it is valid. */
  public Optional<String> metaUsable(ResourceOption option) {
    return options.usable(option);
  }

  public int metaNumber(ResourceOption option) {
    return options.integer(option);
  }

  /** The number of this instance of a clone, or -1. */
  public int instance() {
    return instance;
  }

  /** Whether the resource runs or ran, but is not in the configuration. */
  public boolean orphan() {
    return orphan;
  }

  public List<Resource> children() {
    return children;
  }

  public ImmutableList<Operation> operations() {
    return operations;
  }

  public ResourceStatus status() {
    return status;
  }

  public Requires requires() {
    return requires;
  }

  public boolean needsFencing() {
    return requires == Requires.FENCING || requires == Requires.UNFENCING;
  }

  /** The resource in which this one runs: the virtual machine or container of a guest node. */
  public @Nullable Resource container() {
    return container;
  }

  public boolean isBundle() {
    return kind == Kind.BUNDLE;
  }

  /** A clone's instances, a group's members, or a bundle's containers. */
  public List<Resource> instances() {
    return isBundle() ? replicas.stream().map(BundleReplica::container).toList() : children();
  }

  /** The parts that inherit location scores. For a bundle: its containers and addresses. */
  public List<Resource> located() {
    return isBundle()
        ? children.stream().filter(c -> !c.isConnection && !c.isClone()).toList()
        : children();
  }

  /** For a bundle: how many replicas one node may have. */
  public int replicasPerHost() {
    return replicasPerHost;
  }

  public ImmutableList<BundleReplica> replicas() {
    return replicas;
  }

  /** A bundle's clone of the resource that runs in its containers, or null. */
  public @Nullable Resource content() {
    return children.stream().filter(Resource::isClone).findFirst().orElse(null);
  }

  /**
   * The resource whose utilization counts when this one is placed. For a bundle's container, this
   * is the instance inside the container. That way the instance's load counts on the host.
   */
  public Resource loaded() {
    if (parent != null && parent.isBundle()) {
      return parent.replicas.stream()
          .filter(r -> r.container() == this)
          .map(BundleReplica::instance)
          .filter(Objects::nonNull)
          .findFirst()
          .orElse(this);
    }
    return inReplica() ? top() : this;
  }

  /** Whether this is the clone that runs inside a bundle's containers, or a part of it. */
  public boolean inReplica() {
    Resource top = top();
    return top.isClone() && top.parent != null;
  }

  /** Whether this is the connection to a guest node that is one of a bundle's containers. */
  public boolean isReplicaConnection() {
    return isConnection && parent != null && parent.isBundle();
  }

  /** Whether this connects to a bundle's container, which may be nested inside a remote node. */
  public boolean maybeNested() {
    return nestable;
  }

  /** Returns the resources that run in this container, such as the connection to a guest node. */
  public List<Resource> contents() {
    return Collections.unmodifiableList(contents);
  }

  /** Whether this resource is not configured, but implied by another resource. */
  public boolean implicit() {
    return Values.bool(meta("internal_rsc"), false);
  }

  /** Whether this is the connection to a remote or guest node. */
  public boolean isConnection() {
    return isConnection;
  }

  /** For a connection: how long to wait before a retry; 0 to retry at once. */
  public long reconnectMillis() {
    return reconnectMillis;
  }

  public String standard() {
    return definition.agent.standard();
  }

  public boolean isFenceDevice() {
    return standard().equals("stonith");
  }

  public RuleInput.Agent agent() {
    return definition.agent;
  }

  public int priority() {
    return definition.priority;
  }

  public int stickiness() {
    return definition.stickiness;
  }

  public int migrationThreshold() {
    int threshold = definition.score(ResourceOption.MIGRATION_THRESHOLD);
    return threshold < 0 ? Score.INFINITY : threshold;
  }

  /** Whether a start has failed, and the options allow endless retries on the same node. */
  public boolean retriesStartForEver(Options options) {
    return !options.is(ClusterOption.START_FAILURE_IS_FATAL)
        && (migrationThreshold() == 0 || migrationThreshold() >= Score.INFINITY)
        && status.hasFailedToStart();
  }

  /** After how many seconds a failure is forgotten; 0 if never. */
  public long failureTimeoutSeconds() {
    if (reconnectMillis > 0) {
      // After the reconnect interval a connection is retried as if it had not failed.
      return reconnectMillis / 1000;
    }
    return definition.failureTimeoutSeconds;
  }

  public boolean critical() {
    return metaIs(ResourceOption.CRITICAL);
  }

  public boolean allowsMigration() {
    return metaIs(ResourceOption.ALLOW_MIGRATE, isConnection && container == null);
  }

  public MultipleActive multipleActive() {
    if (status.possiblyActive) {
      return MultipleActive.STOP_START;
    }
    return switch (options.choice(ResourceOption.MULTIPLE_ACTIVE)) {
      case "block" -> MultipleActive.BLOCK;
      case "stop_only" -> MultipleActive.STOP_ONLY;
      case "stop_unexpected" -> MultipleActive.STOP_UNEXPECTED;
      default -> MultipleActive.STOP_START;
    };
  }

  /** Whether a clone's instances are distinct ({@code globally-unique}). */
  public boolean unique() {
    return unique;
  }

  /** For a clone: how many instances there shall be. */
  public int cloneMax() {
    return cloneMax;
  }

  /** For a clone: how many instances one node may have. */
  public int cloneNodeMax() {
    return unique() ? metaNumber(ResourceOption.CLONE_NODE_MAX) : 1;
  }

  /** For a clone: how many instances may be promoted. */
  public int promotedMax() {
    return promotable() ? metaNumber(ResourceOption.PROMOTED_MAX) : 0;
  }

  /** For a clone: how many instances one node may have promoted. */
  public int promotedNodeMax() {
    return promotable() ? metaNumber(ResourceOption.PROMOTED_NODE_MAX) : 0;
  }

  public boolean promotable() {
    return promotable;
  }

  /** The resource itself if it is a primitive, or else all primitives among its parts. */
  public Stream<Resource> primitives() {
    return isPrimitive() ? Stream.of(this) : children().stream().flatMap(Resource::primitives);
  }

  public boolean ordered() {
    return metaIs(ResourceOption.ORDERED);
  }

  public boolean interleave() {
    return metaIs(ResourceOption.INTERLEAVE);
  }

  public boolean notifies() {
    return kind == Kind.CLONE && asksForNotifications();
  }

  /** Whether {@code notify} is set or inherited. This can be true for any kind of resource. */
  public boolean asksForNotifications() {
    return metaIs(ResourceOption.NOTIFY);
  }

  /** Whether this is an instance of an anonymous clone, or a member of such an instance. */
  public boolean anonymousInstance() {
    Resource top = top();
    return top != this && top.isClone() && !top.unique() && !keepsNumber;
  }

  /** The id by which nodes know the resource. Instances of an anonymous clone share one. */
  public String nameOnNodes() {
    return anonymousInstance() ? configId() : id();
  }

  /** False for an anonymous clone and any resource inside it; true for all others. */
  public boolean uniqueInstance() {
    Resource top = top();
    return top.isClone() ? top.unique() : true;
  }

  /** The outermost enclosing group or clone, or else this resource. Bundles are ignored. */
  public Resource top() {
    Resource here = this;
    while (here.parent != null && here.parent.kind != Kind.BUNDLE) {
      here = here.parent;
    }
    return here;
  }

  /** The outermost enclosing resource, or this one. Unlike {@link #top}, it can be a bundle. */
  public Resource outermost() {
    Resource bundle = top().parent;
    return bundle == null ? top() : bundle;
  }

  /** Whether {@code other} is this resource or encloses it. */
  public boolean isWithin(Resource other) {
    Resource here = this;
    while (here != null) {
      if (here == other) {
        return true;
      }
      here = here.parent;
    }
    return false;
  }

  /** Returns the index, which is faster than the identity hash code. */
  @Override
  @SuppressWarnings("EqualsHashCode") // equality is identity
  public int hashCode() {
    return index;
  }

  @Override
  public String toString() {
    return id;
  }

  /** When the pause of the resource's monitors ends, in seconds since 1970; 0 if none is set. */
  public long pausedUntil() {
    return definition.pausedUntil;
  }
}
