package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Iterables;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.options.AttributeSets;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Score;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Writes name-value pairs into the attribute sets of one element, such as a resource. A new value
 * must apply always and to this element only, so it never goes into a set that has a rule or is
 * shared with another element.
 */
public final class SettingWriter {

  private final Draft draft;
  private final SetKind kind;
  private final String home;
  private final IdReferenceResolver references;
  private final AttributeSets sets;
  private Element owner;

  SettingWriter(Draft draft, Element owner, SetKind kind, String home) {
    this.draft = draft;
    this.owner = owner;
    this.kind = kind;
    this.home = home;
    this.references = draft.referencesOf(owner);
    this.sets = new AttributeSets(owner, references);
  }

  SettingWriter(Draft draft, Element owner, SetKind kind) {
    this(draft, owner, kind, setId(owner, kind));
  }

  /** Sets a meta-attribute of a resource, and of each member whose own value would overrule it. */
  public static void setThroughout(Draft draft, String id, String name, String value)
      throws AdminException {
    for (Element part :
        draft.resource(id).descendants().filter(CibFragments::isResource).toList()) {
      SettingWriter writer = new SettingWriter(draft, part, SetKind.OPTIONS);
      if (part.id().equals(id)
          || writer.names().contains(name)
          || draft.usesHidden(part, SetKind.OPTIONS.tag())) {
        draft.replaceResource(part.id(), List.of(writer.write(Map.of(name, value))));
      }
    }
  }

  /**
   * Replaces a parameter's value in each of the resource's attribute sets, or adds the parameter if
   * it is missing. Other resources that share a changed set get a copy with the old value.
   */
  public static void replaceParameter(Draft draft, Element resource, String name, String value)
      throws AdminException {
    if (resource.children(SetKind.PARAMETERS.tag()).stream()
            .flatMap(set -> set.children().stream())
            .filter(pair -> pair.attribute("name", "").equals(name))
            .map(pair -> pair.attribute("value"))
            .distinct()
            .count()
        > 1) {
      throw new AdminException(
          Kind.MULTIPLE,
          resource.id() + " has several values of " + name,
          "A secret has one value. Remove the others first.");
    }
    Element replaced =
        resource.withChildren(
            resource.children().stream()
                .map(set ->
                    !set.is(SetKind.PARAMETERS.tag())
                        ? set
                        : set.withChildren(
                            set.children().stream()
                                .map(pair ->
                                    pair.has("id") && pair.attribute("name", "").equals(name)
                                        ? pair.with("value", value)
                                        : pair)
                                .toList()))
                .toList());
    boolean present =
        CibFragments.pair(replaced, SetKind.PARAMETERS.tag(), name)
            .filter(pair -> pair.has("id"))
            .isPresent();
    draft.replaceResource(
        resource.id(),
        List.of(
            present
                ? replaced
                : new SettingWriter(draft, resource, SetKind.PARAMETERS)
                    .write(Map.of(name, value))));
    IdRefEditGuard.keep(draft);
  }

  /** Adds an attribute set to a new element. Empty strings are stored like any other value. */
  static Element added(Draft draft, Element owner, SetKind kind, Map<String, String> values) {
    if (values.isEmpty()) {
      return owner;
    }
    Element set = Element.of(kind.tag(), "id", draft.freeId(setId(owner, kind)));
    return owner.plus(
        set.withChildren(
            values.entrySet().stream()
                .map(one -> pair(draft, set, one.getKey(), one.getValue()))
                .toList()));
  }

  /** The names of all settings of the element and its template, even in sets with a rule. */
  Set<String> names() {
    return ranked().stream()
        .flatMap(set -> sets.values(set).keySet().stream())
        .collect(toImmutableSet());
  }

  /** The attribute sets by precedence, including inherited ones. Omits Systole's internal sets. */
  List<Element> ranked() {
    return sets.sets(references.withTemplate(owner), kind).stream()
        .filter(set -> !ConfigurationFile.isSetOfCluster(set))
        .toList();
  }

  Map<String, String> values(Element set) {
    return sets.values(set);
  }

  /** Returns the element with these values. An empty value removes the setting. */
  Element write(Map<String, String> values) throws AdminException {
    for (Map.Entry<String, String> pair : values.entrySet()) {
      for (String name : spellings(pair.getKey())) {
        if (pair.getValue().isEmpty()) {
          remove(name);
        } else {
          set(name, pair.getValue());
        }
      }
    }
    return owner;
  }

  /** The names under which the CIB has this option, even old aliases; else just the given name. */
  private List<String> spellings(String name) {
    OptionScope scope =
        kind == SetKind.CLUSTER_OPTIONS ? OptionScope.CLUSTER : OptionScope.RESOURCE;
    Optional<CibOption> option =
        scope.find(name).filter(_ -> kind == SetKind.CLUSTER_OPTIONS || kind == SetKind.OPTIONS);
    List<String> used =
        names().stream()
            .filter(other -> option.isPresent() && scope.find(other).equals(option))
            .toList();
    return used.isEmpty() ? List.of(name) : used;
  }

  private void set(String name, String value) throws AdminException {
    Optional<Element> winner = winner(name);
    // Add a cluster option to the standard set, unless another set already supplies its value.
    // Agents keep their own data in the other sets of <crm_config>.
    Optional<Element> place =
        winner
            .filter(set -> isWritable(set, name))
            .or(() ->
                ranked().stream()
                    .filter(set ->
                        winner.isEmpty()
                            || AttributeSets.score(set) > AttributeSets.score(winner.get())
                            || kind == SetKind.CLUSTER_OPTIONS)
                    .filter(set ->
                        isWritable(set, name)
                            && (kind != SetKind.CLUSTER_OPTIONS || set.id().equals(home)))
                    .max(Comparator.comparing(set -> set.id().equals(home))));
    Element set = place.orElseGet(() -> newSet(winner));
    int at = Iterables.indexOf(set.children(), child -> isPair(child, name));
    Element pair =
        at >= 0 && set.children().get(at).has("id")
            ? set.children().get(at).with("value", value)
            : pair(draft, set, name, value);
    Element written = at < 0 ? set.plus(pair) : set.withChild(at, pair);
    owner =
        place.isEmpty()
            ? owner.plus(written)
            : owner.withChild(owner.children().indexOf(set), written);
    if (ranked().indexOf(written) > winner(name).map(ranked()::indexOf).orElse(Integer.MAX_VALUE)) {
      throw new AdminException(
          Kind.CONFIGURATION,
          "the set " + winner.orElseThrow().id() + " would overrule the new value of " + name,
          "Change that set by 'systole cib modify'.");
    }
    winner
        .filter(old -> old.child("rule").isPresent())
        .ifPresent(old ->
            draft.note(
                "the new value of "
                    + name
                    + " overrules the set "
                    + old.id()
                    + ", which has a rule"));
  }

  /**
   * Finds the attribute set that supplies a setting's effective value. Sets in {@code rsc_defaults}
   * or {@code op_defaults} are skipped if they apply only to certain agents or operations.
   */
  private Optional<Element> winner(String name) {
    return ranked().stream()
        .filter(set -> sets.values(set).containsKey(name) && !isException(set))
        .findFirst();
  }

  private boolean isException(Element set) {
    return owner.name().endsWith("_defaults")
        && set.children("rule").stream()
            .map(references::resolve)
            .flatMap(Element::descendants)
            .anyMatch(one -> one.is("rsc_expression") || one.is("op_expression"));
  }

  /** The new set gets a distinct score, because Pacemaker versions break ties differently. */
  private Element newSet(Optional<Element> winner) {
    Optional<Long> score =
        winner
            .map(set -> Math.min(AttributeSets.score(set) + 1, Score.INFINITY))
            .or(() ->
                ranked().reversed().stream()
                    .filter(this::isException)
                    .findFirst()
                    .map(set -> AttributeSets.score(set) - 1));
    return Element.builder(kind.tag())
        .attribute("id", draft.freeId(home))
        .attribute("score", score.map(Object::toString))
        .build();
  }

  private boolean isWritable(Element set, String name) {
    return owner.children().contains(set)
        && CibFragments.isPlainSet(set)
        && !draft.isReferenced(set.id())
        && set.children().stream()
            .noneMatch(child -> isPair(child, name) && draft.isReferenced(child.id()));
  }

  /**
   * Removes a setting from the element's own attribute sets. Sets with a rule are left alone. If
   * another element shares an edited set, {@link IdRefEditGuard} keeps the old value for that
   * element.
   */
  private void remove(String name) throws AdminException {
    List<Element> children = new ArrayList<>();
    for (Element child : owner.children()) {
      Element set = references.resolve(child);
      Element rest = set.withoutChildren(pair -> isPair(pair, name));
      if (!child.is(kind.tag()) || !CibFragments.isPlainSet(set) || rest.equals(set)) {
        children.add(child);
      } else {
        children.add(child.has("id-ref") ? IdRefEditGuard.copy(draft, rest) : rest);
      }
    }
    owner = owner.withChildren(children);
    winner(name)
        .ifPresent(set ->
            draft.note(
                name
                    + " still comes from the set "
                    + set.id()
                    + ", which has a rule or belongs to a template"));
  }

  private boolean isPair(Element child, String name) {
    return child.is(NvPair.TAG) && sets.name(child).equals(name);
  }

  private static Element pair(Draft draft, Element set, String name, String value) {
    return NvPair.of(draft.freeId(set.id() + "-" + name), name, value);
  }

  private static String setId(Element owner, SetKind kind) {
    if (owner.is("node")) {
      return "nodes-" + owner.id() + (kind == SetKind.UTILIZATION ? "-utilization" : "");
    }
    return owner.id() + "-" + kind.tag();
  }
}
