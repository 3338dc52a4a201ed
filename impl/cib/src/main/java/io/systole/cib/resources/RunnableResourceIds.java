package io.systole.cib.resources;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.xml.Element;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Lists the resource ids that a cluster node may run, such as {@code web} or {@code ip:1}. */
public final class RunnableResourceIds {

  private final ResolvedConfiguration configuration;
  private final ActiveInstanceLimits allowed;
  private final Map<String, Boolean> ids = new TreeMap<>();

  private RunnableResourceIds(ResolvedConfiguration configuration) {
    this.configuration = configuration;
    this.allowed = ActiveInstanceLimits.of(configuration);
  }

  /**
   * Returns the resource ids as keys, with the value true for promotable resources. Fence devices
   * and the connections to remote nodes are left out.
   */
  public static ImmutableSortedMap<String, Boolean> of(ResolvedConfiguration configuration) {
    RunnableResourceIds all = new RunnableResourceIds(configuration);
    configuration.element().child("resources").ifPresent(one -> one.children().forEach(all::add));
    return ImmutableSortedMap.copyOf(all.ids);
  }

  private void add(Element resource) {
    switch (resource.name()) {
      case "clone", "master" -> addInstances(resource);
      case "bundle" ->
          BundleSpec.of(resource).stream()
              .flatMap(BundleElements::outside)
              .forEach(part -> ids.put(part.id(), false));
      default -> services(resource).forEach(id -> ids.put(id, false));
    }
  }

  private void addInstances(Element clone) {
    OptionValues options =
        OptionValues.of(
            configuration
                .resourceOptions()
                .options(clone, ImmutableMap.of(), configuration.input()));
    boolean promotable = clone.is("master") || options.flag(ResourceOption.PROMOTABLE);
    services(clone)
        .flatMap(id ->
            allowed.of(id).anonymous()
                ? Stream.of(id)
                : IntStream.range(0, size(options)).mapToObj(number -> id + ":" + number))
        .forEach(id -> ids.put(id, promotable));
  }

  private int size(OptionValues clone) {
    return clone.usable(ResourceOption.CLONE_MAX).isPresent()
        ? clone.integer(ResourceOption.CLONE_MAX)
        : (int)
            NodeDefinition.all(configuration.element()).stream()
                .filter(node -> node.bundle().isEmpty())
                .count();
  }

  private Stream<String> services(Element resource) {
    return resource
        .descendants()
        .filter(part -> part.is("primitive"))
        .map(configuration.references()::withTemplate)
        .filter(part -> !part.attribute("class", "").equals("stonith"))
        .filter(part -> !RemoteConnections.isConnection(part))
        .map(Element::id);
  }
}
