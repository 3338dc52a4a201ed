package io.systole.cib.configuration;

import static io.systole.cib.configuration.ConfigurationFile.REQUIRED;
import static io.systole.cib.configuration.ConfigurationFile.SCHEMA;
import static io.systole.cib.configuration.ConfigurationFile.SECTIONS;
import static io.systole.cib.configuration.ConfigurationFile.UNORDERED;
import static io.systole.cib.configuration.ConfigurationFile.configuration;
import static io.systole.cib.configuration.ConfigurationFile.key;
import static io.systole.cib.configuration.ConfigurationFile.objects;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Author;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.cib.configuration.SettingOwnership.Owner;
import io.systole.xml.Element;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Replaces the configuration of a CIB with a wanted configuration, for example from a file. The
 * version, the status, and the settings written by programs such as agents are kept. An element
 * that already has the same effect as the wanted element stays unchanged.
 */
public final class ConfigurationMerge {

  private final Element cib;
  private final Element wantedCib;
  private final boolean addsNodes;
  private final Element current;
  private final Element wanted;
  private final ElementsWithAuthor present;
  private final ElementsWithAuthor given;
  private final SettingOwnership presentOwners;
  private final SettingOwnership givenOwners;
  private final ElementEquivalence equivalence;

  /**
   * Prepares to replace the configuration of {@code cib} with that of {@code wantedCib}.
   *
   * @param addsNodes whether to add cluster nodes that only {@code wantedCib} has. Pass false for a
   *     running cluster, which would fence the added nodes
   */
  public ConfigurationMerge(Element cib, Element wantedCib, boolean addsNodes) {
    this.cib = cib;
    this.wantedCib = wantedCib;
    this.addsNodes = addsNodes;
    this.current = configuration(withWholeGroups(cib));
    this.wanted = configuration(ConfigurationFile.withoutCommands(wantedCib));
    this.present = new ElementsWithAuthor(current);
    this.given = new ElementsWithAuthor(wanted);
    this.presentOwners = new SettingOwnership(current);
    this.givenOwners = new SettingOwnership(wanted);
    this.equivalence = new ElementEquivalence(current, wanted);
  }

  /** The CIB with the wanted configuration and schema; the unchanged CIB if nothing differs. */
  public Element merged() {
    Element merged = merge(true);
    // If reusing equivalent current elements has duplicated ids, merge without reusing them.
    Element result = duplicateIds(merged) > duplicateIds(wanted) ? merge(false) : merged;
    Element root = wantedCib.attribute(SCHEMA).map(schema -> cib.with(SCHEMA, schema)).orElse(cib);
    return result.equals(current) ? root : ConfigurationFile.withConfiguration(root, result);
  }

  /** A message for each setting or constraint that the merge has kept instead of replacing. */
  public ImmutableList<String> notes(Element merged) {
    ElementsWithAuthor result = new ElementsWithAuthor(configuration(merged));
    return result.keys().stream()
        .filter(key -> !result.content(key).equals(given.content(key)))
        .flatMap(key -> present.get(key).stream().limit(1))
        .filter(this::stays)
        .flatMap(part -> note(part).stream())
        .collect(ImmutableList.toImmutableList());
  }

  private Optional<String> note(Part part) {
    if (presentOwners.of(part) != Owner.PROGRAM) {
      return Optional.of(part.words() + " keeps its present value, because an agent may own it");
    }
    String reason =
        ", because "
            + presentOwners.author(part).map(Author::words).orElse("a program")
            + " has written it";
    if (!part.isPair()) {
      return Optional.of(part.words() + " stays" + reason)
          .filter(_ -> !TemporaryChanges.isTemporary(part.element()));
    }
    return given.get(part.key()).stream()
        .findFirst()
        .filter(own -> !isOfProgramInFile(own))
        .map(_ -> part.words() + " keeps its present value" + reason);
  }

  /** Moves group members back from the temporary group in which a command has stopped them. */
  private static Element withWholeGroups(Element cib) {
    Collection<String> owned = TemporaryChanges.byCommand(cib).values();
    Set<String> copies = new TreeSet<>();
    objects(configuration(cib), "resources").forEach(one -> copies.add(one.id()));
    return TemporaryChanges.undone(cib, id -> copies.contains(id) && owned.contains(id));
  }

  /** Whether the merge must leave this setting or constraint as it is in the current CIB. */
  private boolean stays(Part part) {
    List<Part> own = present.get(part.key());
    if (own.isEmpty()) {
      return isOfProgramInFile(part) && !equivalence.isReferenced(part.element());
    }
    boolean named = !given.get(part.key()).isEmpty();
    // A backup has all settings, so a setting that it lacks can be deleted. But an exported file,
    // recognized by epoch 0, may omit settings whose names suggest that an agent wrote them.
    boolean complete = !wantedCib.attribute("epoch", "0").equals("0");
    return switch (presentOwners.of(own.getFirst())) {
      case ADMINISTRATOR -> false;
      case RULE -> !complete && !named;
      case UNKNOWN -> !givenOwners.isTested(part) || (!complete && !named);
      case PROGRAM -> true;
    };
  }

  /**
   * Whether a program wrote this setting or constraint of {@code wantedCib}. That CIB may be an
   * exported file (epoch 0) that records no author. Then the result is true only for reserved
   * names, such as the cluster's {@code dc-version} or the ids of DRBD's constraints.
   */
  private boolean isOfProgramInFile(Part part) {
    boolean exported = wantedCib.attribute("epoch").equals(Optional.of("0"));
    return (exported && givenOwners.author(part).isEmpty())
        ? givenOwners.isReserved(part)
        : givenOwners.of(part) == Owner.PROGRAM;
  }

  private Element merge(boolean keepsEquivalents) {
    Element ownNow = ElementsWithAuthor.without(current, this::stays);
    Element ownWanted = ElementsWithAuthor.without(wanted, this::stays);
    Map<String, Element> sections = new LinkedHashMap<>();
    current.children().forEach(section -> sections.put(section.name(), section));
    for (String name : SECTIONS) {
      List<Element> before = objects(current, name);
      List<Element> after =
          mergeSection(name, filled(ownNow, name), filled(ownWanted, name), keepsEquivalents);
      if (after.isEmpty() && !before.isEmpty() && !REQUIRED.contains(name)) {
        sections.remove(name);
      } else if (!after.equals(before)) {
        sections.put(name, sections.getOrDefault(name, Element.of(name)).withChildren(after));
      }
    }
    Element merged = current.withChildren(sections.values());
    Set<String> there = new ElementsWithAuthor(merged).keys();
    List<Part> kept = present.all().stream().filter(this::stays).toList();
    return DanglingConstraintRepair.fitted(
        current,
        ElementsWithAuthor.with(
            merged, kept.stream().filter(one -> !there.contains(one.key())).toList()),
        kept);
  }

  private List<Element> filled(Element configuration, String section) {
    return objects(configuration, section).stream()
        .filter(object -> !equivalence.isEmpty(object))
        .toList();
  }

  private List<Element> mergeSection(
      String name, List<Element> own, List<Element> goal, boolean keepsEquivalents) {
    List<Element> whole = objects(current, name);
    if (keepsEquivalents
        && own.size() == goal.size()
        && IntStream.range(0, own.size())
            .allMatch(at -> equivalence.same(own.get(at), goal.get(at)))) {
      return whole;
    }
    Map<String, Element> known = byKey(whole);
    Map<String, Element> knownOwn = byKey(own);
    Map<String, Element> result = new LinkedHashMap<>();
    for (Element object : goal) {
      Element old = known.get(key(object));
      Element oldOwn = knownOwn.get(key(object));
      if (old != null) {
        boolean same = keepsEquivalents && oldOwn != null && equivalence.same(oldOwn, object);
        result.put(key(object), same ? old : withIdentityOf(old, object));
      } else if (addsNodes || !object.is("node") || object.attribute("type", "").equals("remote")) {
        result.put(key(object), object);
      }
    }
    for (Element old : whole) {
      if (old.is("node") || !(knownOwn.containsKey(key(old)) || equivalence.isEmpty(old))) {
        result.putIfAbsent(key(old), old);
      }
    }
    Stream<String> first = UNORDERED.contains(name) ? known.keySet().stream() : Stream.empty();
    return Stream.concat(first.filter(result::containsKey), result.keySet().stream())
        .distinct()
        .map(key -> Objects.requireNonNull(result.get(key)))
        .toList();
  }

  private static Element withIdentityOf(Element old, Element wanted) {
    return wanted.is("node")
        ? wanted.with("id", old.id()).with("uname", old.attribute("uname", old.id()))
        : wanted;
  }

  private static Map<String, Element> byKey(List<Element> objects) {
    Map<String, Element> byKey = new LinkedHashMap<>();
    objects.forEach(object -> byKey.put(key(object), object));
    return byKey;
  }

  private static long duplicateIds(Element configuration) {
    Set<String> seen = new TreeSet<>();
    return configuration
        .descendants()
        .filter(one ->
            one.has("id") && !one.is("resource_ref") && !one.is("obj_ref") && !one.is("role"))
        .filter(one -> !seen.add(one.id()))
        .count();
  }
}
