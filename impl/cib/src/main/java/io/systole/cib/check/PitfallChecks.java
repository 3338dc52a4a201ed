package io.systole.cib.check;

import static com.google.common.base.Strings.lenientFormat;

import io.systole.cib.Finding;
import io.systole.cib.SpellingSuggestions;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.ClusterOption;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.Dates;
import io.systole.cib.values.TimeZones;
import io.systole.xml.Element;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

/** Finds parts of a CIB that are valid but may not do what their author expects. */
final class PitfallChecks {

  private final List<Finding> findings;
  private final ZoneId machine;
  private final boolean zoneDiffers;

  PitfallChecks(Element cib, ZoneId machine, List<Finding> findings) {
    this.findings = findings;
    this.machine = machine;
    this.zoneDiffers = !TimeZones.isUtc(machine) && !hasZone(cib);
  }

  private static boolean hasZone(Element cib) {
    AttributeSets sets = new AttributeSets(cib);
    return cib.at("configuration", "crm_config").stream()
        .flatMap(options -> sets.possible(options, SetKind.CLUSTER_OPTIONS))
        .anyMatch(pair -> pair.attribute("name", "").equals(ClusterOption.TIME_ZONE.word()));
  }

  void check(TreeCursor place) {
    Element element = place.element();
    if (zoneDiffers && dependsOnZone(element)) {
      findings.add(
          place.warning(
              "its times are read as UTC, but Pacemaker reads them in the machine's time zone",
              lenientFormat(
                  "set the cluster option time-zone to %s or to UTC; a takeover sets the first",
                  machine.getId())));
    }
    if (element.is(NvPair.TAG) && isUnknownOption(place)) {
      findings.add(
          place.warning(
              lenientFormat("there is no cluster option '%s'", element.attribute("name", "")),
              "it has no effect unless an agent reads it; systole options lists the options"));
    }
  }

  private static boolean dependsOnZone(Element element) {
    return element.is("date_spec")
        || Stream.of("start", "end", "interval-origin")
            .filter(_ -> element.is("date_expression") || element.is("op"))
            .flatMap(name -> element.attribute(name).stream())
            .anyMatch(
                date -> !Dates.parse(date).equals(Dates.parse(date, 0, ZoneOffset.ofHours(1))));
  }

  /**
   * Whether this {@code <nvpair>} sets an unknown option in {@code cib-bootstrap-options}. Other
   * property sets may belong to agents, so they are skipped. Likely typos are skipped too, because
   * {@link OptionChecks} reports them.
   */
  private static boolean isUnknownOption(TreeCursor place) {
    String name = place.element().attribute("name", "");
    return !name.isEmpty()
        && place.path().get(place.path().size() - 2).id().equals("cib-bootstrap-options")
        && !name.startsWith("silence-") // systole cluster check reads those
        && OptionScope.CLUSTER.find(name).isEmpty()
        && SpellingSuggestions.suggest(name, OptionScope.CLUSTER.names().keySet()).isEmpty();
  }
}
