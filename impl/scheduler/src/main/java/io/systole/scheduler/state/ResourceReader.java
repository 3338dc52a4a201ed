package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.resources.BundleElements;
import io.systole.cib.resources.BundleSpec;
import io.systole.cib.resources.RemoteConnections;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the configured resources, applies their templates, and creates the clones' instances. */
final class ResourceReader {

  /** An anonymous clone's instances are limited to the number of nodes plus this margin. */
  private static final int SPARE = 64;

  private final ClusterReader cluster;
  private final ResourceDefinitionReader definitions;

  ResourceReader(ClusterReader cluster) {
    this.cluster = cluster;
    this.definitions = new ResourceDefinitionReader(cluster.resolved);
  }

  void readConfigured() {
    for (ParsedResourceDefinition definition : cluster.defined.resources()) {
      cluster.topLevel.add(read(definition, null, -1, false));
    }
    for (Resource resource : cluster.resources) {
      if (resource.isFenceDevice()) {
        cluster.hasFenceDevice = true;
        if (resource.meta("provides").filter(p -> p.equals("unfencing")).isPresent()) {
          cluster.unfencingDevices.add(resource.id);
        }
      }
    }
    cluster.resources.forEach(this::linkNode);
    cluster.resources.forEach(this::linkContainer);
    cluster.resources.forEach(this::settle);
  }

  /** Creates a resource and its children. {@code instance} is -1 outside of clones. */
  private Resource read(
      ParsedResourceDefinition definition,
      @Nullable Resource parent,
      int instance,
      boolean orphan) {
    Resource resource = add(new Resource.Draft(definition, parent, instance, orphan));
    switch (definition.kind) {
      case GROUP -> definition.parts.forEach(member -> read(member, resource, instance, orphan));
      case CLONE -> layOut(resource);
      case BUNDLE -> BundleSpec.of(definition.xml).ifPresent(bundle -> layOut(resource, bundle));
      case PRIMITIVE -> {}
    }
    return resource;
  }

  private Resource readPart(Element xml, Resource bundle) {
    return read(definitions.read(xml, bundle.meta()), bundle, -1, false);
  }

  private Resource add(Resource.Draft draft) {
    Resource resource = new Resource(cluster.resources.size(), draft);
    cluster.resources.add(resource);
    cluster.resourcesById.putIfAbsent(resource.id, resource);
    if (resource.parent != null) {
      resource.parent.children.add(resource);
    }
    ResourceStatus status = resource.status;
    status.managed =
        resource.metaIs(
            ResourceOption.IS_MANAGED, cluster.options.is(ClusterOption.IS_MANAGED_DEFAULT));
    boolean maintenance = cluster.options.is(ClusterOption.MAINTENANCE_MODE);
    if (maintenance || resource.metaIs(ResourceOption.MAINTENANCE)) {
      status.managed = false;
      status.maintenance = true;
    }
    return resource;
  }

  private void layOut(Resource clone) {
    if (clone.definition.parts.isEmpty()) {
      return;
    }
    ParsedResourceDefinition content = clone.definition.parts.getFirst();
    clone.cloneMax = cloneMax(clone);
    boolean onePerNode = !clone.unique() && clone.parent == null;
    int max = onePerNode ? Math.min(clone.cloneMax, cluster.nodes.size() + SPARE) : clone.cloneMax;
    for (int i = 0; i < max; i++) {
      read(content, clone, i, false);
    }
    if (max > 0 && clone.definition.madeAnonymous) {
      keepNumbers(clone.children.getLast());
    }
    if (max == 0) {
      // Even with clone-max=0 the resource may still run. An orphan instance represents that copy.
      read(content, clone, 0, true);
    }
  }

  /**
   * Lets members of a cloned group's last instance keep numbered names, such as {@code ip:2}. This
   * applies to a unique clone that is treated as anonymous because it contains a systemd or LSB
   * service. The services themselves lose their numbers.
   */
  private static void keepNumbers(Resource last) {
    for (Resource member : last.children) {
      member.keepsNumber = !ResourceDefinitionReader.isService(member.xml);
    }
  }

  private void layOut(Resource bundle, BundleSpec spec) {
    BundleElements elements = new BundleElements(spec);
    Optional<Element> content = spec.connected() ? spec.content() : Optional.empty();
    Resource clone = content.map(c -> readPart(elements.clone(c), bundle)).orElse(null);
    // A clone's default clone-max is the number of nodes counted when that clone is read. Count the
    // bundle's containers as nodes only now, so that they affect only the clones read later.
    cluster.configuredNodes += cluster.newReplicas.get(bundle.id).size();
    ImmutableList.Builder<BundleReplica> replicas = ImmutableList.builder();
    for (int i = 0; i < spec.replicas(); i++) {
      Optional<String> address = spec.address(i);
      if (clone != null && address.isPresent()) {
        clone.children.get(i).given = ImmutableMap.of("pcmk_external_ip", address.get());
      }
      replicas.add(
          new BundleReplica(
              readPart(elements.container(i), bundle),
              elements.address(i).map(a -> readPart(a, bundle)).orElse(null),
              clone == null ? null : readPart(elements.connection(i), bundle),
              clone == null ? null : clone.children.get(i)));
    }
    bundle.replicas = replicas.build();
    for (Resource part : bundle.children) {
      part.nestable = RemoteConnections.isConnection(part.xml);
    }
    bundle.replicasPerHost = spec.perHost();
  }

  /** Adds an orphan instance to a clone, for an active copy that matches no other instance. */
  Resource addOrphanInstance(Resource clone) {
    int next = clone.children.stream().mapToInt(Resource::instance).max().orElse(-1) + 1;
    int from = cluster.resources.size();
    Resource instance = read(clone.definition.parts.getFirst(), clone, next, true);
    for (Resource added : cluster.resources.subList(from, cluster.resources.size())) {
      settle(added);
    }
    return instance;
  }

  /** Adds a primitive for a resource that has a history but is not configured. */
  Resource addOrphan(Element history) {
    Element xml =
        Element.builder("primitive")
            .attribute("id", history.id())
            .attribute("class", history.attribute("class", "ocf"))
            .attribute("provider", history.attribute("provider"))
            .attribute("type", history.attribute("type", ""))
            .build();
    Resource resource = read(definitions.read(xml, ImmutableMap.of()), null, -1, true);
    linkNode(resource);
    cluster.topLevel.add(resource);
    if (cluster.options.is(ClusterOption.STOP_REMOVED_RESOURCES)) {
      cluster.bans.add(
          new ScoreChangeFromHistory(resource, null, -Score.INFINITY, "it is not configured"));
    } else {
      resource.status.managed = false;
    }
    settle(resource);
    return resource;
  }

  private int cloneMax(Resource clone) {
    if (clone.metaUsable(ResourceOption.CLONE_MAX).isEmpty()) {
      return Math.max(1, cluster.configuredNodes);
    }
    int max = clone.metaNumber(ResourceOption.CLONE_MAX);
    // A clone that was forced to be anonymous runs once per node at most, so cap its clone-max.
    return clone.definition.madeAnonymous ? Math.min(max, cluster.configuredNodes) : max;
  }

  private void linkNode(Resource resource) {
    if (!resource.isPrimitive()) {
      return;
    }
    resource
        .meta("remote-node")
        .filter(n -> !n.isEmpty())
        .ifPresent(name -> resource.remoteNode = name);
    if (RemoteConnections.isConnection(resource.xml)) {
      Node node = cluster.nodesByName.get(resource.id);
      if (node != null) {
        resource.isConnection = true;
        node.connection = resource;
        if (node.isRemote()) {
          node.unclean = cluster.fencesStrangers();
        }
      }
    }
  }

  private void linkContainer(Resource resource) {
    if (resource.isPrimitive()) {
      resource.meta("container").ifPresent(container -> putInto(resource, container));
    }
  }

  void putInto(Resource resource, String id) {
    Resource container = cluster.resourcesById.get(id);
    if (container != null && container != resource && resource.container == null) {
      resource.container = container;
      container.contents.add(resource);
    }
  }

  private void settle(Resource resource) {
    if (resource.isPrimitive()) {
      resource.requires = requires(resource);
    }
    if (resource.isConnection) {
      resource.reconnectMillis = Parameters.reconnectMillis(cluster.sets, cluster.now, resource);
    }
    targetRole(resource).ifPresent(role -> resource.status.nextRole = role);
  }

  private Resource.Requires requires(Resource resource) {
    boolean fencing = cluster.options.fencing();
    boolean unfencing = !cluster.unfencingDevices.isEmpty();
    String value = resource.meta("requires").orElse("").toLowerCase(Locale.ROOT);
    Resource.Requires otherwise;
    if (resource.isConnection || resource.isFenceDevice()) {
      otherwise = Resource.Requires.QUORUM;
    } else if (unfencing && fencing) {
      otherwise = Resource.Requires.UNFENCING;
    } else if (fencing) {
      otherwise = Resource.Requires.FENCING;
    } else if (cluster.noQuorumPolicy == Options.NoQuorumPolicy.IGNORE) {
      otherwise = Resource.Requires.NOTHING;
    } else {
      otherwise = Resource.Requires.QUORUM;
    }
    return switch (value) {
      case "nothing" -> Resource.Requires.NOTHING;
      case "quorum" -> Resource.Requires.QUORUM;
      case "fencing" -> fencing ? Resource.Requires.FENCING : Resource.Requires.QUORUM;
      case "unfencing" -> {
        if (resource.isFenceDevice()) {
          yield Resource.Requires.QUORUM;
        }
        yield fencing ? Resource.Requires.UNFENCING : Resource.Requires.QUORUM;
      }
      default -> otherwise;
    };
  }

  /** The highest role that {@code target-role} allows; empty if it allows every role. */
  static Optional<Role> targetRole(Resource resource) {
    Optional<String> value = resource.meta("target-role");
    Optional<Role> role = value.flatMap(Role::parse);
    if (role.isEmpty() || role.get() == Role.STARTED) {
      return Optional.empty();
    }
    if (role.get().atLeast(Role.UNPROMOTED)
        && (!resource.top().promotable() || role.get() == Role.PROMOTED)) {
      return Optional.empty();
    }
    return role;
  }
}
