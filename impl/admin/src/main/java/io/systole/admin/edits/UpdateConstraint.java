package io.systole.admin.edits;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Changes the settings or the rule of a constraint. The constraint keeps its id, its resources and
 * its position in the CIB.
 *
 * @param settings the XML attributes to set, such as {@code node}. An empty value removes the
 *     attribute
 * @param rule the new rule of a location constraint, which replaces the old rule or node
 */
public record UpdateConstraint(
    String id, ImmutableMap<String, String> settings, Optional<String> rule)
    implements ConfigurationEdit {

  private static final String NODE = "node";
  private static final String RULE = "rule";
  private static final ImmutableList<String> WEIGHTS =
      ImmutableList.of(AddConstraint.SCORE, AddConstraint.SCORE_ATTRIBUTE);

  @Override
  public void edit(Draft draft) throws AdminException {
    Map<String, Element> known = Maps.uniqueIndex(draft.objects(Draft.CONSTRAINTS), Element::id);
    Element old = known.get(id);
    if (old == null) {
      throw AdminException.noSuch("constraint", id, known.keySet());
    }
    AddConstraint.Type type = AddConstraint.of(old).type();
    boolean locates = type == AddConstraint.Type.LOCATION;
    check(type, locates);
    EnumAttributeValidator.check(settings);

    Element edited = locates ? withPlace(draft, old) : old;
    AddConstraint.checkScore(
        Maps.filterValues(settings, value -> !value.isEmpty()), edited.child(RULE).isPresent());
    for (Map.Entry<String, String> one : settings.entrySet()) {
      if (!one.getKey().equals(NODE)) {
        edited = withSetting(draft, edited, one.getKey(), one.getValue());
      }
    }
    draft.put(Draft.CONSTRAINTS, edited);
    ResourceReferences.removeVanished(draft, old);
  }

  private void check(AddConstraint.Type type, boolean locates) throws AdminException {
    if (settings.isEmpty() && rule.isEmpty()) {
      throw AdminException.usage("there is nothing to change", "Give a setting or --rule.");
    }
    if (settings.containsKey("id")) {
      throw AdminException.usage("a constraint keeps its id", "Delete it, and add another.");
    }
    if (rule.isPresent() && (!locates || settings.containsKey(NODE))) {
      throw AdminException.usage(
          "only a location has a rule, in place of its node", "Leave out --rule or the node.");
    }
    type.requireSettings(Sets.filter(settings.keySet(), name -> !(locates && name.equals(NODE))));
  }

  private Element withPlace(Draft draft, Element location) throws AdminException {
    String node = settings.get(NODE);
    if (rule.isEmpty() && node == null) {
      return location;
    }
    Element weighed = location.child(RULE).isPresent() ? ownRule(draft, location) : location;
    Element bare =
        location.without(NODE).without(AddConstraint.SCORE).withoutChildren(one -> one.is(RULE));
    if (node != null) {
      Element named =
          bare.with(NODE, draft.node(node).attribute("uname", node))
              .with(AddConstraint.SCORE, weighed.attribute(AddConstraint.SCORE, "INFINITY"));
      return weighed.attribute("role").map(role -> named.with("role", role)).orElse(named);
    }

    // Remove the old rule first, so that its ids are free again.
    draft.put(Draft.CONSTRAINTS, bare);
    Element tests =
        draft.withFreeIds(
            NodeAttributeRule.parse(
                rule.orElseThrow(), weighed.is(RULE) ? weighed.id() : id + "-rule"));
    for (String name : weighed.is(RULE) ? Iterables.concat(WEIGHTS, List.of("role")) : WEIGHTS) {
      tests = weighed.has(name) ? tests.with(name, weighed.attribute(name, "")) : tests;
    }
    return bare.plus(tests);
  }

  private Element withSetting(Draft draft, Element constraint, String name, String value)
      throws AdminException {
    boolean ofRule =
        constraint.children(RULE).stream().anyMatch(one -> WEIGHTS.contains(name) || one.has(name));
    if (!ofRule) {
      return with(constraint, name, value);
    }
    Element own = ownRule(draft, constraint);
    return constraint.withChild(constraint.children().indexOf(own), with(own, name, value));
  }

  private Element with(Element owner, String name, String value) {
    if (value.isEmpty()) {
      Element rest = owner.without(name);
      return WEIGHTS.contains(name) && WEIGHTS.stream().noneMatch(rest::has)
          ? rest.with(AddConstraint.SCORE, "INFINITY")
          : rest;
    }
    Element rest = owner;
    if (WEIGHTS.contains(name) || name.equals("kind")) {
      for (String other : WEIGHTS) {
        rest = other.equals(name) ? rest : rest.without(other);
      }
    }
    return rest.with(name, value);
  }

  private Element ownRule(Draft draft, Element location) throws AdminException {
    List<Element> rules = location.children(RULE);
    if (rules.size() > 1
        || rules.getFirst().has("id-ref")
        || rules.getFirst().descendants().anyMatch(part -> draft.isReferenced(part.id()))) {
      throw AdminException.usage(
          id + " has several rules, or shares one with another element",
          "Edit its XML, and load it with 'systole cib put constraints'.");
    }
    return rules.getFirst();
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("constraint", "update", id)
        .pairs("", settings)
        .value("--rule", rule)
        .list();
  }
}
