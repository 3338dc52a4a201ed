package io.systole.cib.options;

import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the cluster options (Pacemaker Explained, "Cluster Options"). The set {@code
 * cib-bootstrap-options} wins, then the set with the greatest score, then the last set.
 */
public final class ClusterOptions {

  private ClusterOptions() {}

  /**
   * The options of a CIB at the given time. Sets whose rule does not hold then are skipped.
   *
   * @param cib the whole document
   */
  public static OptionValues of(Element cib, long nowEpochSeconds) {
    return of(cib.at("configuration", "crm_config"), new AttributeSets(cib), nowEpochSeconds);
  }

  private static OptionValues of(
      Optional<Element> section, AttributeSets sets, long nowEpochSeconds) {
    Map<String, String> values = new LinkedHashMap<>();
    section.ifPresent(crmConfig ->
        sets.read(crmConfig, SetKind.CLUSTER_OPTIONS, sets.at(nowEpochSeconds), values));
    return OptionValues.of(values);
  }

  /**
   * The cluster options, ignoring all sets that have a rule. Access control uses these options, so
   * that a date rule cannot change anybody's rights over time.
   *
   * @param cib the whole document
   */
  public static OptionValues withoutRules(Element cib) {
    return of(
        cib.at("configuration", "crm_config")
            .map(section -> section.withoutChildren(set -> set.child("rule").isPresent())),
        new AttributeSets(cib),
        0);
  }
}
