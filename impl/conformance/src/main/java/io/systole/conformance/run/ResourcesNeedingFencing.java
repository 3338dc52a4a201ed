package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.stream.Stream;

/** Finds out from a CIB whether a resource may be recovered only after a fencing. */
final class ResourcesNeedingFencing {
  private static final ImmutableSet<String> SWITCHES =
      ImmutableSet.of("fencing-enabled", "stonith-enabled");
  private static final ImmutableSet<String> NEEDS = ImmutableSet.of("fencing", "unfencing");

  private ResourcesNeedingFencing() {}

  /** Whether the resource needs fencing, no matter which of the CIB's rules apply. */
  static boolean of(Element cib, String resource) {
    AttributeSets sets = new AttributeSets(cib);
    boolean enabled =
        section(cib, "crm_config")
            .flatMap(options -> sets.possible(options, SetKind.CLUSTER_OPTIONS))
            .filter(pair -> SWITCHES.contains(sets.name(pair)))
            .allMatch(pair -> Values.bool(pair.attribute("value"), false));
    Stream<Element> definitions =
        section(cib, "resources")
            .flatMap(resources -> resources.children().stream())
            .filter(top -> top.is("template") || defines(top, resource))
            .flatMap(Element::descendants);
    return enabled
        && Stream.concat(section(cib, "rsc_defaults"), definitions)
            .flatMap(holder -> sets.possible(holder, SetKind.OPTIONS))
            .filter(pair -> sets.name(pair).equals("requires"))
            .allMatch(pair -> NEEDS.contains(pair.attribute("value", "")));
  }

  private static Stream<Element> section(Element cib, String name) {
    return cib.at("configuration", name).stream();
  }

  /** Whether the element contains the resource. A bundle owns all ids that start with its id. */
  private static boolean defines(Element top, String resource) {
    return (top.is("bundle") && resource.startsWith(top.id()))
        || top.descendants().anyMatch(part -> part.id().equals(resource));
  }
}
