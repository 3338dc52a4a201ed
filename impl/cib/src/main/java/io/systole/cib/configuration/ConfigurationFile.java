package io.systole.cib.configuration;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.cib.configuration.SettingOwnership.Owner;
import io.systole.cib.options.NvPair;
import io.systole.xml.Element;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Exports a configuration as a file with a stable order. The file omits the settings and
 * constraints that the cluster, agents and other programs own. See docs/operate/configuration.md.
 */
public final class ConfigurationFile {

  /** The sections, ordered so that each section refers only to earlier sections. */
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

  static final ImmutableList<String> REQUIRED =
      ImmutableList.of("crm_config", "nodes", "resources", "constraints");

  /** The sections whose order of elements has no effect on the cluster. */
  static final ImmutableSet<String> UNORDERED =
      ImmutableSet.of("nodes", "constraints", "tags", "alerts", "acls");

  static final String SCHEMA = "validate-with";

  private ConfigurationFile() {}

  /**
   * Exports a CIB as a valid {@code <cib>} of version 0.0.0 without status. Settings and
   * constraints that a program has written are left out, unless another element refers to them.
   */
  public static Element exported(Element cib) {
    ElementEquivalence references = new ElementEquivalence(configuration(cib));
    return file(
        cib, (part, owner) -> owner == Owner.PROGRAM && !references.isReferenced(part.element()));
  }

  /** Exports a configuration without any value that an agent or program may have written. */
  public static Element ofAdministrators(Element cib) {
    return file(cib, (_, owner) -> mayBeOfProgram(owner));
  }

  /**
   * Whether two CIBs are equal in all settings that administrators have written. The second CIB
   * must be the newer one. A setting is ignored if a program wrote its newer value.
   */
  public static boolean same(Element oneCib, Element otherCib) {
    Element one = configuration(withoutCommands(oneCib));
    Element other = configuration(withoutCommands(otherCib));
    Set<String> ignored = new TreeSet<>();
    SettingOwnership earlier = new SettingOwnership(one);
    SettingOwnership later = new SettingOwnership(other);
    ElementsWithAuthor laterParts = new ElementsWithAuthor(other);
    laterParts.all().stream()
        .filter(part -> mayBeOfProgram(later.of(part)))
        .forEach(part -> ignored.add(part.key()));
    new ElementsWithAuthor(one)
        .all().stream()
            .filter(
                part -> mayBeOfProgram(earlier.of(part)) && laterParts.get(part.key()).isEmpty())
            .forEach(part -> ignored.add(part.key()));
    Predicate<Part> leftOut = part -> ignored.contains(part.key());
    return oneCib.attribute(SCHEMA).equals(otherCib.attribute(SCHEMA))
        && sections(one, leftOut).equals(sections(other, leftOut));
  }

  private static boolean mayBeOfProgram(Owner owner) {
    return owner == Owner.PROGRAM || owner == Owner.UNKNOWN;
  }

  private static Element file(Element cib, BiPredicate<Part, Owner> leftOut) {
    Element configuration = configuration(withoutCommands(cib));
    SettingOwnership ownership = new SettingOwnership(configuration);
    return Element.builder("cib")
        .attribute(SCHEMA, cib.attribute(SCHEMA))
        .attributes("admin_epoch", "0", "epoch", "0", "num_updates", "0")
        .child(sections(configuration, part -> leftOut.test(part, ownership.of(part))))
        .child(Element.of("status"))
        .build();
  }

  private static Element sections(Element configuration, Predicate<Part> leftOut) {
    Element own = ElementsWithAuthor.without(configuration, leftOut);
    ElementEquivalence equivalence = new ElementEquivalence(configuration);
    Element.Builder sections = Element.builder("configuration");
    for (String name : SECTIONS) {
      Stream<Element> objects =
          objects(own, name).stream()
              .filter(object -> !equivalence.isEmpty(object))
              .map(ConfigurationFile::withSortedPairs);
      List<Element> all =
          (UNORDERED.contains(name)
                  ? objects.sorted(Comparator.comparing(ConfigurationFile::key))
                  : objects)
              .toList();
      if (!all.isEmpty() || REQUIRED.contains(name)) {
        sections.child(Element.of(name).withChildren(all));
      }
    }
    return sections.build();
  }

  static Element withoutCommands(Element cib) {
    return TemporaryChanges.undone(cib, TemporaryChanges.byCommand(cib)::containsValue);
  }

  /** Whether the cluster owns this attribute set, so that a user's setting in it would be lost. */
  public static boolean isSetOfCluster(Element set) {
    return TemporaryChanges.isTemporary(set)
        || set.id().equals(SettingAuthors.SET)
        || set.id().equals(PendingRevert.SET);
  }

  /** A key that identifies a child of a section, such as "primitive db" or "node a". */
  public static String key(Element object) {
    return object.is("node")
        ? "node " + Ascii.toLowerCase(object.attribute("uname", object.id()))
        : object.name() + " " + object.attribute("id", object.attribute("id-ref", ""));
  }

  private static Element withSortedPairs(Element element) {
    Stream<Element> children = element.children().stream().map(ConfigurationFile::withSortedPairs);
    return element.withChildren(
        (ElementEquivalence.isSet(element)
                    && element.children(NvPair.TAG).stream().allMatch(pair -> pair.has("name"))
                ? children.sorted(Comparator.comparing(child -> child.attribute("name", "")))
                : children)
            .toList());
  }

  static List<Element> objects(Element configuration, String section) {
    return configuration.child(section).map(Element::children).orElse(ImmutableList.of());
  }

  static Element configuration(Element cib) {
    return cib.child("configuration").orElseGet(() -> Element.of("configuration"));
  }

  static Element withConfiguration(Element cib, Element configuration) {
    return cib.withChildren(
        cib.children().stream().map(one -> one.is("configuration") ? configuration : one).toList());
  }
}
