package io.systole.cib.resources;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The limits on how many instances of each resource may be active. The ledger uses them to check
 * the scheduler's plans. To keep that check independent, this class shares no scheduler code.
 *
 * @param basis the digest of the configuration that the limits were read from
 * @param resources the limits by configured resource id
 * @param other the default limits, for resources without an entry of their own
 * @param machines maps each guest node to its virtual machine or container resource
 * @param awaited maps each remote or guest node to the resources that its connection may need, such
 *     as the node's IP address
 * @param targets the nodes to which a resource may migrate, by configured resource id
 * @param nodes all configured nodes. Names of nodes are in lower case
 */
public record ActiveInstanceLimits(
    String basis,
    ImmutableSortedMap<String, Allowance> resources,
    Allowance other,
    ImmutableSortedMap<NodeName, String> machines,
    ImmutableSortedMap<NodeName, ImmutableSortedSet<String>> awaited,
    ImmutableSortedMap<String, ImmutableSortedSet<NodeName>> targets,
    ImmutableSortedSet<NodeName> nodes) {

  /** Means "any number of instances". It applies to a clone that sets no {@code clone-max}. */
  public static final int UNLIMITED = Integer.MAX_VALUE;

  /** The limits that apply before a configuration is read: each resource may run on one node. */
  public static final ActiveInstanceLimits NONE =
      new ActiveInstanceLimits(
          "",
          ImmutableSortedMap.of(),
          new Allowance(1, 1, false, true),
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedMap.of(),
          ImmutableSortedSet.of());

  /**
   * The limits of one resource.
   *
   * @param instances on how many nodes the resource may be active; 1 for a unique clone instance
   * @param promoted how many instances of the resource's clone may be promoted
   * @param anonymous whether instances such as "db:0" and "db:1" are interchangeable
   * @param needsFencing false if the resource may start before a lost node is fenced
   */
  public record Allowance(int instances, int promoted, boolean anonymous, boolean needsFencing) {}

  /** Returns the CIB's limits at the given time. Reuses this object if it is still up to date. */
  public ActiveInstanceLimits renewed(Cib cib, long nowEpochSeconds) {
    String digest = cib.configurationDigest().toString();
    return digest.equals(basis) && !cib.hasDateRule()
        ? this
        : read(ResolvedConfiguration.of(cib.root(), nowEpochSeconds), digest);
  }

  public static ActiveInstanceLimits of(ResolvedConfiguration configuration) {
    return read(configuration, "");
  }

  private static ActiveInstanceLimits read(ResolvedConfiguration configuration, String basis) {
    Reader reader = new Reader(configuration);
    return new ActiveInstanceLimits(
        basis,
        ImmutableSortedMap.copyOf(reader.allowed),
        reader.other,
        ImmutableSortedMap.copyOf(reader.machines),
        reader.awaited(),
        reader.targets(),
        ImmutableSortedSet.copyOf(
            NodeDefinition.all(configuration.element()).stream()
                .flatMap(node -> name(node.name()).stream())
                .toList()));
  }

  /** The limits of a resource. The id may include an instance number, as in "db:1". */
  public Allowance of(String id) {
    return resources.getOrDefault(configuredId(id), other);
  }

  /**
   * Whether an operation must wait until a remote node has reported which resources it runs. Starts
   * and promotions wait, because the resource might already be active there. A migration need not
   * wait: the resource's location is known. Nor does the start of a clone without {@code
   * clone-max}, which may run on any number of nodes.
   */
  public boolean waitsFor(NodeName unheard, String resource, String operation) {
    Allowance allowed = of(resource);
    Set<String> first = awaited.get(unheard);
    return first != null
        && !first.contains(configuredId(resource))
        && allowed.needsFencing
        && (Task.of(operation) == Task.PROMOTE
            || (Task.of(operation) == Task.START && allowed.instances != UNLIMITED));
  }

  /** Whether a resource may migrate to a node. */
  public boolean mayArrive(String resource, NodeName node) {
    return targets.getOrDefault(configuredId(resource), ImmutableSortedSet.of()).contains(node);
  }

  /** An id without the number of its instance. */
  public static String configuredId(String id) {
    int colon = id.indexOf(':');
    return colon < 0 ? id : id.substring(0, colon);
  }

  private static Optional<NodeName> name(String node) {
    return Optional.of(NodeName.key(node)).filter(NodeName::isValid).map(NodeName::new);
  }

  private static final class Reader {
    private final ResolvedConfiguration configuration;
    private final boolean fencing;
    private final Allowance other;
    private final Map<String, Allowance> allowed = new TreeMap<>();
    private final Map<NodeName, String> machines = new TreeMap<>();
    private final Set<String> connections = new TreeSet<>();
    private final Set<String> migrating = new TreeSet<>();

    Reader(ResolvedConfiguration configuration) {
      this.configuration = configuration;
      this.fencing = configuration.options().flag(ClusterOption.FENCING_ENABLED);
      this.other = new Allowance(1, 1, false, fencing);
      Element resources =
          configuration.element().child("resources").orElse(Element.of("resources"));
      within(resources, ImmutableMap.of(), other);
      GuestConnections.of(resources).forEach(one -> read(one, ImmutableMap.of(), other));
    }

    /**
     * Maps each remote node to the resources that may have to start before its connection. Such a
     * resource might itself run on any other remote node, which would have to connect first. In
     * that case, the prerequisites of all other remote nodes are included too.
     */
    ImmutableSortedMap<NodeName, ImmutableSortedSet<String>> awaited() {
      if (connections.isEmpty()) {
        return ImmutableSortedMap.of();
      }
      StartPrerequisites prerequisites = new StartPrerequisites(configuration);
      connections.forEach(id ->
          name(id).map(machines::get).ifPresent(machine -> prerequisites.addGuest(id, machine)));
      ImmutableSortedSet<String> ofAll = prerequisites.of(connections);
      Map<NodeName, ImmutableSortedSet<String>> awaited = new TreeMap<>();
      for (String id : connections) {
        ImmutableSortedSet<String> own = prerequisites.of(ImmutableSet.of(id));
        boolean isAlone =
            own.stream().allMatch(one -> one.equals(id) || machines.containsValue(one));
        name(id).ifPresent(node -> awaited.put(node, isAlone ? own : ofAll));
      }
      return ImmutableSortedMap.copyOf(awaited);
    }

    ImmutableSortedMap<String, ImmutableSortedSet<NodeName>> targets() {
      if (migrating.isEmpty()) {
        return ImmutableSortedMap.of();
      }
      MigrationTargets targets = new MigrationTargets(configuration);
      Set<String> ofGuests = ImmutableSet.copyOf(machines.values());
      return ImmutableSortedMap.copyOf(
          Maps.toMap(migrating, id -> targets.of(id, ofGuests.contains(id))));
    }

    void within(Element parent, Map<String, String> around, Allowance numbers) {
      parent.children().forEach(child -> read(child, around, numbers));
    }

    void read(Element written, Map<String, String> around, Allowance numbers) {
      switch (written.name()) {
        case "primitive" ->
            primitive(configuration.references().withTemplate(written), around, numbers);
        case "group" -> within(written, options(written, around), numbers);
        case "clone", "master" -> {
          Map<String, String> options = options(written, around);
          within(written, options, ofClone(written, OptionValues.of(options)));
        }
        case "bundle" ->
            BundleSpec.of(written).ifPresent(spec -> bundle(spec, options(written, around)));
        default -> {}
      }
    }

    private void primitive(Element primitive, Map<String, String> around, Allowance numbers) {
      Map<String, String> options = options(primitive, around);
      String requires = Ascii.toLowerCase(options.getOrDefault("requires", ""));
      Allowance own =
          new Allowance(
              numbers.instances,
              numbers.promoted,
              numbers.anonymous,
              fencing && !requires.equals("quorum") && !requires.equals("nothing"));
      if (!own.equals(other)) {
        allowed.put(primitive.id(), own);
      }
      if (RemoteConnections.isConnection(primitive)) {
        connections.add(primitive.id());
        Optional.ofNullable(options.get("container"))
            .ifPresent(id -> name(primitive.id()).ifPresent(guest -> machines.put(guest, id)));
      } else if (OptionValues.of(options).flag(ResourceOption.ALLOW_MIGRATE)
          && !primitive.attribute("class", "").equals("stonith")) {
        migrating.add(primitive.id());
      }
    }

    private void bundle(BundleSpec bundle, Map<String, String> options) {
      BundleElements parts = new BundleElements(bundle);
      bundle.content().ifPresent(content -> read(parts.clone(content), options, other));
      for (int i = 0; i < bundle.replicas(); i++) {
        parts.address(i).ifPresent(address -> read(address, options, other));
        read(parts.container(i), options, other);
        read(parts.connection(i), options, other);
      }
    }

    /** A clone's limits. Without {@code clone-max} it may have an instance on each node. */
    private Allowance ofClone(Element clone, OptionValues options) {
      boolean unique =
          options.usable(ResourceOption.GLOBALLY_UNIQUE).isPresent()
              ? options.flag(ResourceOption.GLOBALLY_UNIQUE)
              : options.integer(ResourceOption.CLONE_NODE_MAX) > 1;
      boolean anonymous = !unique || hasService(clone);
      int instances =
          options.usable(ResourceOption.CLONE_MAX).isPresent()
              ? options.integer(ResourceOption.CLONE_MAX)
              : UNLIMITED;
      return new Allowance(
          anonymous ? instances : 1,
          options.integer(ResourceOption.PROMOTED_MAX),
          anonymous,
          fencing);
    }

    /** Whether the clone has an LSB or systemd service, which makes the clone anonymous. */
    private boolean hasService(Element clone) {
      return clone
          .descendants()
          .filter(part -> part.is("primitive"))
          .map(configuration.references()::withTemplate)
          .anyMatch(part -> part.attribute("class", "").matches("lsb|systemd|service"));
    }

    private Map<String, String> options(Element resource, Map<String, String> around) {
      return configuration.resourceOptions().options(resource, around, configuration.input());
    }
  }
}
