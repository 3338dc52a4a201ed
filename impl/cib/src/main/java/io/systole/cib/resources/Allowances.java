package io.systole.cib.resources;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.Cib;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * How often each resource may be active. The ledger refuses what exceeds these numbers, so this
 * reader shares no code with the scheduler's assignment.
 *
 * @param basis the digest of the configuration
 * @param resources by configured id, those that differ from {@code other}
 * @param machines by guest node, the resource in which it runs
 * @param nodes all configured nodes. Names of nodes are in lower case
 */
public record Allowances(
    String basis,
    ImmutableSortedMap<String, Allowance> resources,
    Allowance other,
    ImmutableSortedMap<NodeName, String> machines,
    ImmutableSortedSet<NodeName> nodes) {

  /** Each resource may run once. */
  public static final Allowances NONE =
      new Allowances(
          "",
          ImmutableSortedMap.of(),
          new Allowance(1, 1, false, true),
          ImmutableSortedMap.of(),
          ImmutableSortedSet.of());

  /**
   * The numbers of one resource.
   *
   * @param instances on how many nodes one id may be active
   * @param promoted how many instances of its clone may be promoted
   * @param anonymous whether the number in an id has no meaning
   * @param needsFencing false if the administrator lets it start beside a lost node
   */
  public record Allowance(int instances, int promoted, boolean anonymous, boolean needsFencing) {}

  /** The numbers of a CIB at a moment. These are kept if they still hold. */
  public Allowances renewed(Cib cib, long nowEpochSeconds) {
    String digest = cib.configurationDigest().toString();
    return digest.equals(basis) && !cib.hasDateRule()
        ? this
        : read(ResolvedConfiguration.of(cib.root(), nowEpochSeconds), digest);
  }

  private static Allowances read(ResolvedConfiguration configuration, String basis) {
    Reader reader = new Reader(configuration);
    Element resources = configuration.element().child("resources").orElse(Element.of("resources"));
    reader.within(resources, ImmutableMap.of(), reader.other);
    GuestConnections.of(resources)
        .forEach(one -> reader.read(one, ImmutableMap.of(), reader.other));
    return new Allowances(
        basis,
        ImmutableSortedMap.copyOf(reader.allowed),
        reader.other,
        ImmutableSortedMap.copyOf(reader.machines),
        ImmutableSortedSet.copyOf(
            NodeDefinition.all(configuration.element()).stream()
                .flatMap(node -> name(node.name()).stream())
                .toList()));
  }

  /** The numbers for the id under which a node knows a resource. */
  public Allowance of(String id) {
    return resources.getOrDefault(configuredId(id), other);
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

    Reader(ResolvedConfiguration configuration) {
      this.configuration = configuration;
      this.fencing = configuration.options().flag(ClusterOption.FENCING_ENABLED);
      this.other = new Allowance(1, 1, false, fencing);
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
      String machine = options.get("container");
      if (machine != null && RemoteConnections.isConnection(primitive)) {
        name(primitive.id()).ifPresent(guest -> machines.put(guest, machine));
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

    /** Without {@code clone-max}, each node may have an instance. */
    private Allowance ofClone(Element clone, OptionValues options) {
      boolean unique =
          options.usable(ResourceOption.GLOBALLY_UNIQUE).isPresent()
              ? options.flag(ResourceOption.GLOBALLY_UNIQUE)
              : options.integer(ResourceOption.CLONE_NODE_MAX) > 1;
      boolean anonymous = !unique || hasService(clone);
      int instances =
          options.usable(ResourceOption.CLONE_MAX).isPresent()
              ? options.integer(ResourceOption.CLONE_MAX)
              : Integer.MAX_VALUE;
      return new Allowance(
          anonymous ? instances : 1,
          options.integer(ResourceOption.PROMOTED_MAX),
          anonymous,
          fencing);
    }

    /** A service has no parameters, so its instances cannot be distinct. */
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
