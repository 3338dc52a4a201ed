package io.systole.cib.resources;

import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the options (meta attributes) of resources. A resource inherits missing options from its
 * group or clone, and then from {@code rsc_defaults} (Pacemaker Explained, "Resource Options").
 */
public final class ResourceOptions {

  private final AttributeSets sets;
  private final Optional<Element> defaults;

  public ResourceOptions(AttributeSets sets, Element configuration) {
    this.sets = sets;
    this.defaults = configuration.child("rsc_defaults");
  }

  /** Returns {@code input} with the resource's agent added, so that rules can test the agent. */
  public static RuleInput about(Element resource, RuleInput input) {
    return resource.is("primitive") ? input.withResource(RuleInput.Agent.of(resource)) : input;
  }

  /**
   * The options of a resource.
   *
   * @param resource the resource, with its template applied
   * @param around the options of the parent resource; empty for a top-level resource
   */
  public Map<String, String> options(
      Element resource, Map<String, String> around, RuleInput input) {
    RuleInput known = about(resource, input);
    Map<String, String> options = new LinkedHashMap<>();
    sets.read(resource, SetKind.OPTIONS, known, options);
    around.forEach(options::putIfAbsent);
    defaults.ifPresent(d -> sets.read(d, SetKind.OPTIONS, known, options));
    return options;
  }
}
