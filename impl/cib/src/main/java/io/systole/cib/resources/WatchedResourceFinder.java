package io.systole.cib.resources;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.OptionValues;
import io.systole.cib.options.ResourceOption;
import io.systole.xml.Element;
import java.util.Map;

/**
 * Finds the primitives that have {@code monitor-on-evidence} in effect. Unmanaged resources are
 * left out, because an administrator may stop and start them by hand.
 */
public final class WatchedResourceFinder {
  private final ResolvedConfiguration configuration;
  private final ImmutableSortedSet.Builder<String> found = ImmutableSortedSet.naturalOrder();

  private WatchedResourceFinder(ResolvedConfiguration configuration) {
    this.configuration = configuration;
  }

  public static ImmutableSortedSet<String> of(ResolvedConfiguration configuration) {
    WatchedResourceFinder reader = new WatchedResourceFinder(configuration);
    if (!configuration.options().flag(ClusterOption.MAINTENANCE_MODE)) {
      configuration
          .element()
          .child("resources")
          .ifPresent(all -> reader.within(all, ImmutableMap.of()));
    }
    return reader.found.build();
  }

  private void within(Element parent, Map<String, String> around) {
    for (Element child : parent.children()) {
      switch (child.name()) {
        case "primitive" -> primitive(configuration.references().withTemplate(child), around);
        case "group", "clone", "master", "bundle" -> {
          Map<String, String> options = options(child, around);
          if (isManaged(OptionValues.of(options))) {
            within(child, options);
          }
        }
        default -> {}
      }
    }
  }

  /** Skips fence devices and remote connections, because they have no process to watch. */
  private void primitive(Element primitive, Map<String, String> around) {
    OptionValues options = OptionValues.of(options(primitive, around));
    if (options.flag(ResourceOption.MONITOR_ON_EVIDENCE)
        && isManaged(options)
        && !FenceDevices.isDevice(primitive)
        && !RemoteConnections.isConnection(primitive)) {
      found.add(primitive.id());
    }
  }

  private Map<String, String> options(Element resource, Map<String, String> around) {
    return configuration.resourceOptions().options(resource, around, configuration.input());
  }

  private static boolean isManaged(OptionValues options) {
    return options.flag(ResourceOption.IS_MANAGED) && !options.flag(ResourceOption.MAINTENANCE);
  }
}
