package io.systole.scheduler.state;

import com.google.common.base.Splitter;
import java.util.BitSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the resource or instance to which a node's history belongs. */
final class HistoryToResourceMatcher {

  private static final Pattern NUMBER = Pattern.compile(":\\d+$");

  private final ClusterReader cluster;
  private final ResourceReader resources;
  private final Map<Resource, Progress> clones = new LinkedHashMap<>();

  /**
   * Tracks which instances of an anonymous clone are in use, so that reading a node's history need
   * not scan all instances.
   */
  private static final class Progress {

    /** The nodes with a fixed instance: the first gets instance 0, the second 1, and so on. */
    final List<Node> reserved;

    /** All instances with an index below this number are known to be running. */
    int active;

    /** The nodes, one bit each, on which the search has found a running instance so far. */
    final BitSet places = new BitSet();

    /** The instances from this index on have not been given any node's history yet. */
    int used;

    Progress(List<Node> reserved) {
      this.reserved = reserved;
    }

    /** Where to begin the search for this node's instance. All earlier ones run elsewhere. */
    int firstFor(Node node, List<Resource> instances) {
      while (active < instances.size() && !instances.get(active).status.running.isEmpty()) {
        places.set(instances.get(active++).status.running.getFirst().index);
      }
      return places.get(node.index) ? 0 : active;
    }
  }

  HistoryToResourceMatcher(ClusterReader cluster, ResourceReader resources) {
    this.cluster = cluster;
    this.resources = resources;
  }

  /** Whether the name of a history belongs to a known resource or clone instance. */
  boolean knows(String name) {
    return cluster.resourcesById.containsKey(name)
        || cluster.resourcesById.containsKey(NUMBER.matcher(name).replaceFirst("") + ":0");
  }

  /** The primitive to which the node's history of this name belongs; null if none is known. */
  @Nullable Resource find(Node node, String name) {
    Resource named = cluster.resourcesById.get(name);
    // A history on another node may have created an orphan with this name. In a bundle's container,
    // prefer the bundle's instance to that orphan.
    if (named != null && named.orphan() && node.isReplica()) {
      named = cluster.resourcesById.getOrDefault(name + ":0", named);
    }
    if (named == null) {
      String zero = NUMBER.matcher(name).replaceFirst("") + ":0";
      named = cluster.resourcesById.get(zero);
      if (named == null || named.uniqueInstance()) {
        return null;
      }
    }
    if (!named.isPrimitive()) {
      return null;
    }
    Resource bundle = named.top().isClone() ? named.top().parent : null;
    if (bundle != null) {
      return inReplica(bundle, node);
    }
    if (named.keepsNumber) {
      progress(named.top()).used = named.top().children.size();
    }
    return named.anonymousInstance() ? instance(node, named) : named;
  }

  private static @Nullable Resource inReplica(Resource bundle, Node node) {
    for (BundleReplica replica : bundle.replicas) {
      if (replica.connection() != null && replica.connection() == node.connection) {
        return replica.instance();
      }
    }
    return null;
  }

  /** Chooses the instance of an anonymous clone that gets a node's history. */
  private Resource instance(Node node, Resource named) {
    Resource clone = named.top();
    Progress progress = progress(clone);
    List<Resource> instances = clone.children;
    Resource free = null;
    boolean several = false;
    for (int i = progress.firstFor(node, instances);
        i < (free == null ? instances.size() : progress.used);
        i++) {
      Resource instance = instances.get(i);
      Node place = place(instance);
      if (place == null && i < progress.reserved.size()) {
        place = progress.reserved.get(i);
      }
      if (place != null && place != node) {
        continue;
      }
      Resource member = member(instance, named.configId);
      if (place != null) {
        if (!member.status.running.isEmpty()) {
          several = true;
        } else {
          return checked(node, clone, member);
        }
      } else if (free == null && !instance.status.blocked) {
        Node pending = member.status.pendingNode;
        if (pending == null || pending == node) {
          free = member;
          progress.used = Math.max(progress.used, i + 1);
        }
      }
    }
    if (free == null || several) {
      return orphan(clone, named);
    }
    return checked(node, clone, free);
  }

  /**
   * Chooses the instance that gets the node's history, usually {@code member}. If the node is lost
   * and the resource needs no fencing, a newly created orphan gets the history. Then {@code member}
   * counts as stopped, and can start elsewhere before the node is fenced.
   */
  private Resource checked(Node node, Resource clone, Resource member) {
    boolean everywhere = clone.cloneMax() >= cluster.nodes.size();
    boolean lost = !node.online || node.unclean;
    if (!member.needsFencing() && lost && !node.isGuest() && !everywhere) {
      return orphan(clone, member);
    }
    return member;
  }

  private Resource orphan(Resource clone, Resource named) {
    Resource instance = resources.addOrphanInstance(clone);
    progress(clone).used = clone.children.size();
    return member(instance, named.configId);
  }

  private Progress progress(Resource clone) {
    return clones.computeIfAbsent(clone, _ -> new Progress(numberedFirst(clone)));
  }

  private List<Node> numberedFirst(Resource clone) {
    String prefix = clone.id + "=";
    return Splitter.on(' ')
        .splitToStream(cluster.cib.attribute(ClusterState.NUMBERED_FIRST, ""))
        .filter(entry -> entry.startsWith(prefix))
        .flatMap(entry -> Stream.ofNullable(cluster.node(entry.substring(prefix.length()))))
        .limit(clone.children.size())
        .toList();
  }

  private static @Nullable Node place(Resource instance) {
    if (!instance.status.running.isEmpty()) {
      return instance.status.running.get(0);
    }
    if (instance.isGroup()) {
      for (Resource member : instance.children) {
        Node place = place(member);
        if (place != null) {
          return place;
        }
      }
      return null;
    }
    return instance.status.pendingNode;
  }

  private static Resource member(Resource instance, String configId) {
    if (instance.configId.equals(configId)) {
      return instance;
    }
    for (Resource member : instance.children) {
      if (member.configId.equals(configId)) {
        return member;
      }
    }
    throw new IllegalStateException(
        "'" + configId + "' is not part of the clone instance '" + instance.id + "'");
  }
}
