package io.systole.scheduler.why;

import com.google.common.collect.ImmutableList;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.SetKind;
import io.systole.scheduler.Plan;
import io.systole.scheduler.preferences.ScoreContribution;
import io.systole.scheduler.state.Resource;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Gathers the elements of the configuration that decided something. */
final class ConfigurationBehindDecision {

  private final Map<String, Element> byId = new LinkedHashMap<>();
  private final Element configuration;
  private final Set<Element> found = new LinkedHashSet<>();

  ConfigurationBehindDecision(Plan plan) {
    this.configuration =
        plan.cluster().cib().child("configuration").orElse(Element.of("configuration"));
    configuration
        .descendants()
        .filter(e -> !e.id().isEmpty())
        .forEach(e -> byId.putIfAbsent(e.id(), e));
  }

  ImmutableList<Element> all() {
    return ImmutableList.copyOf(found);
  }

  void add(String id) {
    Element element = byId.get(id);
    if (element != null) {
      found.add(element);
    }
  }

  void add(Explanation.Row row) {
    for (ScoreContribution contribution : row.contributions()) {
      add(contribution.element());
    }
  }

  /** Adds the element that sets a meta-attribute: in the resource, a parent or the defaults. */
  void addMeta(Resource resource, String name) {
    for (Resource here = resource; here != null; here = here.parent()) {
      if (addPair(here.xml(), SetKind.OPTIONS, name)) {
        return;
      }
    }
    configuration
        .child("rsc_defaults")
        .ifPresent(defaults -> addPair(defaults, SetKind.OPTIONS, name));
  }

  void addOption(String name) {
    configuration
        .child("crm_config")
        .ifPresent(config -> addPair(config, SetKind.CLUSTER_OPTIONS, name));
  }

  private boolean addPair(Element parent, SetKind set, String name) {
    for (Element pairs : parent.children(set.tag())) {
      Optional<NvPair> pair = NvPair.named(pairs, name);
      if (pair.isPresent()) {
        found.add(pair.get().element());
        return true;
      }
    }
    return false;
  }
}
