package io.systole.cib.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import io.systole.cib.configuration.Ownership.Name;
import io.systole.cib.configuration.Ownership.Owner;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A configuration as a file: it has a stable order, and lacks the values that the cluster and its
 * agents write. See docs/operate/configuration.md.
 */
public final class ConfigurationFile {

  /** In an order in which each section refers to earlier ones only. */
  public static final ImmutableList<String> SECTIONS =
      ImmutableList.of(
          "crm_config",
          "rsc_defaults",
          "op_defaults",
          "nodes",
          "resources",
          "tags",
          "constraints",
          "fencing-topology",
          "alerts",
          "acls");

  private static final ImmutableList<String> REQUIRED =
      ImmutableList.of("crm_config", "nodes", "resources", "constraints");

  /** The order in these sections has no effect. In the others it breaks ties. */
  private static final ImmutableSet<String> UNORDERED =
      ImmutableSet.of("nodes", "constraints", "tags", "alerts", "acls");

  private static final String SCHEMA = "validate-with";

  private final Ownership ownership;
  private final Equivalence equivalence;
  private final boolean addsNodes;

  private ConfigurationFile(
      boolean addsNodes, BiPredicate<Owner, Name> leftToCluster, Element... configurations) {
    this.ownership = new Ownership(leftToCluster, configurations);
    this.equivalence = new Equivalence(configurations);
    this.addsNodes = addsNodes;
  }

  /** The file for a CIB: a valid {@code <cib>} of version 0.0.0 without status. */
  public static Element exported(Element cib) {
    return file(cib, (owner, _) -> owner == Owner.AGENT);
  }

  /** The file without any value that an agent may have written. Only administrators change it. */
  public static Element ofAdministrators(Element cib) {
    return file(cib, ConfigurationFile::mayBeOfAgent);
  }

  private static boolean mayBeOfAgent(Owner owner, Name name) {
    return owner == Owner.AGENT || owner == Owner.UNKNOWN;
  }

  private static Element file(Element cib, BiPredicate<Owner, Name> leftOut) {
    Element configuration = configuration(cib);
    ConfigurationFile file = new ConfigurationFile(false, leftOut, configuration);
    Element.Builder sections = Element.builder("configuration");
    for (String name : SECTIONS) {
      List<Element> all = file.exportedSection(configuration, name);
      if (!all.isEmpty() || REQUIRED.contains(name)) {
        sections.child(Element.of(name).withChildren(all));
      }
    }
    return Element.builder("cib")
        .attribute(SCHEMA, cib.attribute(SCHEMA))
        .attributes("admin_epoch", "0", "epoch", "0", "num_updates", "0")
        .child(sections.build())
        .child(Element.of("status"))
        .build();
  }

  /**
   * Whether two CIBs are equal by {@link #ofAdministrators}. It looks at the changed sections
   * first.
   */
  public static boolean same(Element oneCib, Element otherCib) {
    Element one = configuration(oneCib);
    Element other = configuration(otherCib);
    ConfigurationFile first = new ConfigurationFile(false, ConfigurationFile::mayBeOfAgent, one);
    ConfigurationFile second = new ConfigurationFile(false, ConfigurationFile::mayBeOfAgent, other);
    return oneCib.attribute(SCHEMA).equals(otherCib.attribute(SCHEMA))
        && SECTIONS.stream()
            .sorted(Comparator.comparing(name -> one.child(name).equals(other.child(name))))
            .allMatch(name ->
                first.exportedSection(one, name).equals(second.exportedSection(other, name)));
  }

  private List<Element> exportedSection(Element configuration, String name) {
    Stream<Element> objects =
        own(objects(configuration, name)).stream().map(ConfigurationFile::withSortedPairs);
    return (UNORDERED.contains(name)
            ? objects.sorted(Comparator.comparing(ConfigurationFile::key))
            : objects)
        .toList();
  }

  /**
   * A CIB with the configuration and the schema of another. Its version, its status and the values
   * of the cluster and its agents stay. So does each element that has the wanted effect already: if
   * nothing differs, the result equals {@code cib}.
   *
   * @param addsNodes whether cluster nodes are added. A running cluster would fence such a node
   */
  public static Element merged(Element cib, Element wanted, boolean addsNodes) {
    Set<Name> present = Ownership.values(configuration(cib)).keySet();
    Set<Name> given = Ownership.values(configuration(wanted)).keySet();
    // An export has the epoch 0. A CIB from a backup or from the history lacks nothing.
    boolean complete = !wanted.attribute("epoch", "0").equals("0");
    BiPredicate<Owner, Name> stays =
        (owner, name) ->
            switch (owner) {
              case ADMINISTRATOR -> false;
              case RULE -> !complete && !given.contains(name);
              case UNKNOWN -> present.contains(name);
              case AGENT -> true;
            };
    ConfigurationFile file =
        new ConfigurationFile(addsNodes, stays, configuration(cib), configuration(wanted));
    Element merged = file.merge(configuration(cib), configuration(wanted), true);
    // An id of a kept element may have another meaning in the file.
    boolean collides = duplicateIds(merged) > duplicateIds(configuration(wanted));
    Element replacement =
        collides ? file.merge(configuration(cib), configuration(wanted), false) : merged;
    return wanted
        .attribute(SCHEMA)
        .map(schema -> cib.with(SCHEMA, schema))
        .orElse(cib)
        .withChildren(
            cib.children().stream()
                .map(part -> part.is("configuration") ? replacement : part)
                .toList());
  }

  /**
   * A sentence for each value that {@link #merged} has kept, although an administrator may want
   * another.
   */
  public static List<String> keptValues(Element merged, Element wanted) {
    Map<Name, String> given = Ownership.values(configuration(wanted));
    Set<Name> certain =
        Ownership.values(configuration(file(merged, (owner, _) -> owner != Owner.ADMINISTRATOR)))
            .keySet();
    return Ownership.values(configuration(exported(merged))).entrySet().stream()
        .filter(one ->
            !certain.contains(one.getKey()) && !one.getValue().equals(given.get(one.getKey())))
        .map(Map.Entry::getKey)
        .map(kept ->
            (kept.node().isEmpty()
                    ? "the property " + kept.name()
                    : "the attribute " + kept.name() + " of " + kept.node())
                + " keeps its present value, because an agent may own it")
        .toList();
  }

  /** Identifies an object within its section. */
  public static String key(Element object) {
    return object.is("node")
        ? "node " + Ascii.toLowerCase(object.attribute("uname", object.id()))
        : object.name() + " " + object.attribute("id", object.attribute("id-ref", ""));
  }

  private Element merge(Element current, Element wanted, boolean keeps) {
    Map<String, Element> sections = new LinkedHashMap<>();
    current.children().forEach(section -> sections.put(section.name(), section));
    for (String name : SECTIONS) {
      List<Element> before = objects(current, name);
      List<Element> after = mergeSection(name, before, own(objects(wanted, name)), keeps);
      if (after.isEmpty() && !before.isEmpty() && !REQUIRED.contains(name)) {
        sections.remove(name);
      } else if (!after.equals(before)) {
        sections.put(name, sections.getOrDefault(name, Element.of(name)).withChildren(after));
      }
    }
    return current.withChildren(sections.values());
  }

  private List<Element> mergeSection(
      String name, List<Element> current, List<Element> wanted, boolean keeps) {
    List<Element> own = own(current);
    if (keeps
        && own.size() == wanted.size()
        && IntStream.range(0, own.size())
            .allMatch(at -> equivalence.same(own.get(at), wanted.get(at)))) {
      return current;
    }
    Map<String, Element> known = new LinkedHashMap<>();
    current.forEach(object -> known.put(key(object), object));
    Map<String, Element> result = new LinkedHashMap<>();
    for (Element object : wanted) {
      Element old = known.get(key(object));
      if (old != null) {
        boolean same = keeps && equivalence.same(ownership.ofAdministrator(old), object);
        result.put(key(object), same ? old : withValuesOfCluster(object, old));
      } else if (addsNodes || !object.is("node") || object.attribute("type", "").equals("remote")) {
        result.put(key(object), object);
      }
    }
    for (Element old : current) {
      if (old.is("node")) {
        result.putIfAbsent(key(old), old);
      } else if (old.is("cluster_property_set") && !ownership.ofCluster(old).children().isEmpty()) {
        result.putIfAbsent(key(old), ownership.ofCluster(old));
      }
    }
    Stream<String> first = UNORDERED.contains(name) ? known.keySet().stream() : Stream.empty();
    return Stream.concat(first.filter(result::containsKey), result.keySet().stream())
        .distinct()
        .map(key -> Objects.requireNonNull(result.get(key)))
        .toList();
  }

  private Element withValuesOfCluster(Element wanted, Element old) {
    if (wanted.is("cluster_property_set")) {
      return withAll(wanted, ownership.ofCluster(old));
    }
    if (!wanted.is("node")) {
      return wanted;
    }
    Element node = wanted.with("id", old.id()).with("uname", old.attribute("uname", old.id()));
    for (Element set : ownership.ofCluster(old).children()) {
      int at = node.indexOf(set.name(), set.id());
      node = at < 0 ? node.plus(set) : node.withChild(at, withAll(node.children().get(at), set));
    }
    return node;
  }

  private static Element withAll(Element set, Element more) {
    return set.withChildren(Iterables.concat(set.children(), more.children()));
  }

  private List<Element> own(List<Element> objects) {
    return objects.stream()
        .map(ownership::ofAdministrator)
        .filter(object -> !equivalence.isEmpty(object))
        .toList();
  }

  private static Element withSortedPairs(Element element) {
    Stream<Element> children = element.children().stream().map(ConfigurationFile::withSortedPairs);
    return element.withChildren(
        (Equivalence.isSet(element)
                    && element.children("nvpair").stream().allMatch(pair -> pair.has("name"))
                ? children.sorted(Comparator.comparing(child -> child.attribute("name", "")))
                : children)
            .toList());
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

  static List<Element> objects(Element configuration, String section) {
    return configuration.child(section).map(Element::children).orElse(ImmutableList.of());
  }

  static Element configuration(Element cib) {
    return cib.child("configuration").orElseGet(() -> Element.of("configuration"));
  }
}
