package io.systole.cib.resources;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.cib.options.SetKind;
import io.systole.cib.resources.LocationConstraint.Subject;
import io.systole.cib.rules.RuleInput;
import io.systole.cib.values.Score;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * The fence devices that one cluster node may use. As in Pacemaker, a device can be used whether or
 * not it is started. A device cannot be used if its target role is {@code Stopped}, or on a node
 * where its location score is negative (Pacemaker Explained, "Fencing").
 */
public final class FenceDevices {

  private static final String STANDARD = "stonith";

  private final ResolvedConfiguration configuration;
  private final String node;
  private final ImmutableMap<String, String> nodeAttributes;
  private final ImmutableList<LocationConstraint> locations;
  private final ImmutableMap<String, ImmutableList<String>> tags;

  /**
   * A fence device as one node may use it.
   *
   * @param agent the fence agent's name
   * @param unfences whether the device has {@code provides=unfencing}
   * @param parameters all configured parameters, with rules evaluated for the node
   */
  public record Device(
      String id,
      String agent,
      int priority,
      boolean unfences,
      ImmutableSortedMap<String, String> parameters) {}

  /**
   * A resource with the groups and clones that contain it.
   *
   * @param elements the outermost parent first and the resource last, with templates applied
   */
  private record Nested(ImmutableList<Element> elements) {

    Nested with(Element inner) {
      return new Nested(ImmutableList.<Element>builder().addAll(elements).add(inner).build());
    }

    Element resource() {
      return elements.getLast();
    }
  }

  private FenceDevices(ResolvedConfiguration configuration, String node) {
    this.configuration = configuration;
    this.node = node;
    this.nodeAttributes = configuration.attributesOf(node);
    this.locations = LocationConstraint.all(configuration.element(), configuration.references());
    this.tags = configuration.tags();
  }

  /** Whether a resource, its template applied, is a fence device. */
  public static boolean isDevice(Element resource) {
    return resource.is("primitive") && resource.attribute("class", "").equals(STANDARD);
  }

  /** All fence devices in a {@code <cib>}, usable or not, with their templates applied. */
  public static ImmutableList<Element> all(Element cib) {
    return devices(
            cib.child("configuration").orElse(Element.of("none")), IdReferenceResolver.of(cib))
        .stream()
        .map(Nested::resource)
        .collect(ImmutableList.toImmutableList());
  }

  /** The devices that a cluster node may use, in the order of the configuration. */
  public static ImmutableList<Device> usableOn(ResolvedConfiguration configuration, String node) {
    ImmutableList<Nested> devices = devices(configuration.element(), configuration.references());
    if (devices.isEmpty()) {
      return ImmutableList.of();
    }
    FenceDevices reader = new FenceDevices(configuration, node);
    return devices.stream()
        .flatMap(device -> reader.read(device).stream())
        .collect(ImmutableList.toImmutableList());
  }

  private static ImmutableList<Nested> devices(
      Element configuration, IdReferenceResolver references) {
    return configuration.child("resources").stream()
        .flatMap(resources -> resources.children().stream())
        .flatMap(outermost -> inside(new Nested(ImmutableList.of()), outermost, references))
        .collect(ImmutableList.toImmutableList());
  }

  private static Stream<Nested> inside(
      Nested around, Element resource, IdReferenceResolver references) {
    return switch (resource.name()) {
      case "primitive" ->
          Stream.of(references.withTemplate(resource))
              .filter(FenceDevices::isDevice)
              .map(around::with);
      case "group", "clone", "master" -> {
        Nested here = around.with(resource);
        yield resource.children().stream().flatMap(inner -> inside(here, inner, references));
      }
      default -> Stream.empty();
    };
  }

  private Optional<Device> read(Nested nested) {
    Map<String, String> meta = ImmutableMap.of();
    for (Element element : nested.elements()) {
      meta = configuration.resourceOptions().options(element, meta, configuration.input());
    }
    OptionValues options = OptionValues.of(meta);
    if (options.choice(ResourceOption.TARGET_ROLE).equals("stopped")) {
      return Optional.empty();
    }
    Element device = nested.resource();
    RuleInput input = ResourceOptions.about(device, configuration.input()).withNode(nodeAttributes);
    Map<String, String> parameters = new LinkedHashMap<>();
    for (Element element : nested.elements().reverse()) {
      configuration.sets().read(element, SetKind.PARAMETERS, input, parameters);
    }
    return isAllowed(nested, input.withValues(parameters, meta))
        ? Optional.of(
            new Device(
                device.id(),
                device.attribute("type", ""),
                options.integer(ResourceOption.PRIORITY),
                options.choice(ResourceOption.PROVIDES).equals("unfencing"),
                ImmutableSortedMap.copyOf(parameters)))
        : Optional.empty();
  }

  private boolean isAllowed(Nested nested, RuleInput input) {
    boolean optIn = !configuration.options().flag(ClusterOption.SYMMETRIC_CLUSTER);
    OptionalInt total = optIn ? OptionalInt.empty() : OptionalInt.of(0);
    for (Element element : nested.elements()) {
      boolean outermost = element.id().equals(nested.elements().getFirst().id());
      for (LocationConstraint location : locations) {
        total = add(total, score(location, element.id(), outermost, input));
      }
      if (total.isPresent() && total.getAsInt() < 0) {
        return false;
      }
    }
    return total.isPresent();
  }

  private OptionalInt score(
      LocationConstraint location, String resource, boolean outermost, RuleInput input) {
    OptionalInt total = OptionalInt.empty();
    Stream<Subject> subjects =
        Stream.concat(
            location.named().stream().filter(subject -> means(subject.id(), resource)),
            outermost ? location.matched(resource).stream() : Stream.empty());
    for (Subject subject : subjects.toList()) {
      if (location.byNode().isPresent()) {
        LocationConstraint.NodeScore named = location.byNode().get();
        if (NodeName.same(named.node(), node) && countsForAll(subject.role())) {
          total = add(total, OptionalInt.of(named.score()));
        }
        continue;
      }
      for (Element rule : location.rules()) {
        if (countsForAll(rule.attribute("role", subject.role()))) {
          total = add(total, LocationConstraint.score(rule, input.withMatches(subject.matches())));
        }
      }
    }
    return total;
  }

  private boolean means(String id, String resource) {
    return id.equals(resource) || tags.getOrDefault(id, ImmutableList.of()).contains(resource);
  }

  /** False if a constraint is limited to a role that a running fence device never has. */
  private static boolean countsForAll(String role) {
    return switch (Ascii.toLowerCase(role)) {
      case "stopped", "promoted", "master" -> false;
      default -> true;
    };
  }

  private static OptionalInt add(OptionalInt a, OptionalInt b) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.isEmpty() ? b : a;
    }
    return OptionalInt.of(Score.add(a.getAsInt(), b.getAsInt()));
  }
}
