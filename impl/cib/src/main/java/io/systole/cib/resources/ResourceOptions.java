package io.systole.cib.resources;

import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.SetKind;
import io.systole.cib.rules.RuleInput;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the options (meta attributes) of resources. What a resource does not set itself it has from
 * the group or clone around it, and last from {@code rsc_defaults} (Pacemaker Explained, "Resource
 * Options").
 */
public final class ResourceOptions {

  private final AttributeSets sets;
  private final Optional<Element> defaults;

  /**
   * @param configuration the element of that name, for its defaults
   */
  public ResourceOptions(AttributeSets sets, Element configuration) {
    this.sets = sets;
    this.defaults = configuration.child("rsc_defaults");
  }

  /** Adds to {@code input} which agent a resource has, for rules that ask about it. */
  public static RuleInput about(Element resource, RuleInput input) {
    return resource.is("primitive") ? input.withResource(RuleInput.Agent.of(resource)) : input;
  }

  /**
   * The options of a resource.
   *
   * @param resource with its template applied
   * @param around the options of the resource that this one is in; none if it is in no other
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
