package io.systole.conformance.run;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.values.Values;
import io.systole.xml.Element;
import java.util.stream.Stream;

/** An administrator can allow the recovery of a resource without a fencing. */
final class FencingNeeds {
  private static final ImmutableSet<String> SWITCHES =
      ImmutableSet.of("fencing-enabled", "stonith-enabled");
  private static final ImmutableSet<String> NEEDS = ImmutableSet.of("fencing", "unfencing");

  private FencingNeeds() {}

  /** Whether the resource needs a fencing, whichever rules of the CIB apply. */
  static boolean of(Element cib, String resource) {
    boolean enabled =
        section(cib, "crm_config")
            .flatMap(Element::descendants)
            .filter(pair -> SWITCHES.contains(pair.attribute("name", "")))
            .allMatch(pair -> Values.bool(pair.attribute("value"), true));
    Stream<Element> definitions =
        section(cib, "resources").filter(top -> top.is("template") || defines(top, resource));
    return enabled
        && Stream.concat(section(cib, "rsc_defaults"), definitions)
            .flatMap(Element::descendants)
            .noneMatch(FencingNeeds::mayWaive);
  }

  private static Stream<Element> section(Element cib, String name) {
    return cib.at("configuration", name).stream().flatMap(section -> section.children().stream());
  }

  /** The resources of a bundle have names that begin with its own. */
  private static boolean defines(Element top, String resource) {
    return top.id().equals(resource)
        || (top.is("bundle") && resource.startsWith(top.id()))
        || top.descendants().anyMatch(part -> part.id().equals(resource));
  }

  private static boolean mayWaive(Element part) {
    return part.has("id-ref")
        || (part.attribute("name", "").equals("requires")
            && !NEEDS.contains(part.attribute("value", "")));
  }
}
