package io.systole.scheduler.state;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.cib.resources.NodeDefinition;
import io.systole.cib.resources.ResolvedConfiguration;
import io.systole.xml.Element;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Caches the definitions of the last configuration. They are read again when it changes, and for
 * every plan if it depends on the time. Not thread-safe.
 */
public final class ResourceDefinitionCache {

  private @Nullable Known known;

  /**
   * The definitions that were parsed from one configuration.
   *
   * @param dated whether a rule has a {@code date_expression}
   * @param timed whether the configuration has a {@code date_expression} or an {@code
   *     interval-origin}. Either one forces a new parse for every plan
   */
  record Known(
      Element from,
      ImmutableList<ParsedResourceDefinition> resources,
      ImmutableList<NodeDefinition> nodes,
      ImmutableMap<String, ImmutableList<String>> tags,
      boolean dated,
      boolean timed) {}

  Known of(ResolvedConfiguration configuration) {
    if (known == null || known.timed || !known.from.equals(configuration.element())) {
      known = read(configuration);
    }
    return known;
  }

  private static Known read(ResolvedConfiguration configuration) {
    Element element = configuration.element();
    List<Element> timed =
        element.descendants().filter(ResourceDefinitionCache::dependsOnTime).toList();
    return new Known(
        element,
        new ResourceDefinitionReader(configuration).configured(),
        NodeDefinition.all(element),
        configuration.tags(),
        timed.stream().anyMatch(each -> each.is("date_expression")),
        !timed.isEmpty());
  }

  private static boolean dependsOnTime(Element element) {
    return element.is("date_expression")
        || element.has("interval-origin")
        || element.attribute("name", "").equals("interval-origin");
  }
}
