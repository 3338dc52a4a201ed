package io.systole.cib.configuration;

import static com.google.common.collect.ImmutableSet.toImmutableSet;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Sets;
import io.systole.cib.Author;
import io.systole.cib.configuration.ElementsWithAuthor.Part;
import io.systole.cib.configuration.SettingOwnership.Owner;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.options.NvPair;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Records the author of each setting and constraint. The record is a set of cluster properties in
 * the CIB. So it changes atomically with the settings, and older Systole versions preserve it. Only
 * the CIB manager writes the record, but a client may name the author of a new setting.
 *
 * <p>A setting without an entry counts as an administrator's, unless its name suggests a program.
 * So most settings by administrators need no entry, and many clusters have no record at all. See
 * docs/adr/0067.
 */
public final class SettingAuthors {

  static final String SET = "systole-authors";

  private static final String SET_TAG = "cluster_property_set";

  private final Supplier<Set<String>> oldIds;
  private final Supplier<Set<String>> stranded;
  private final ElementsWithAuthor oldParts;
  private final SettingOwnership oldOwners;
  private final SettingOwnership newOwners;
  private final ElementsWithAuthor newParts;

  private SettingAuthors(Element oldCib, Element newCib) {
    Element before = ConfigurationFile.configuration(oldCib);
    Element after = ConfigurationFile.configuration(newCib);
    this.oldIds =
        Suppliers.memoize(() -> before.descendants().map(Element::id).collect(toImmutableSet()));
    this.stranded =
        Suppliers.memoize(() -> TemporaryChanges.ids(TemporaryChanges.undone(newCib, _ -> true)));
    this.oldParts = new ElementsWithAuthor(without(before));
    this.oldOwners = new SettingOwnership(before);
    this.newOwners = new SettingOwnership(after);
    this.newParts = new ElementsWithAuthor(without(after));
  }

  /**
   * The edits that bring the record of authors up to date after a change.
   *
   * @param author the author of the change; empty if the client states no author
   */
  public static ImmutableList<CibEdit> edits(
      Element oldCib, Element newCib, Optional<Author> author) {
    Element after = ConfigurationFile.configuration(newCib);
    Optional<Element> wanted = written(new SettingAuthors(oldCib, newCib).record(author));
    Optional<Element> present = set(after);
    if (wanted.equals(present)) {
      return ImmutableList.of();
    }
    if (wanted.isEmpty()) {
      return ImmutableList.of(
          new CibEdit.Delete(ElementsWithAuthor.PROPERTIES, Element.of(SET_TAG, "id", SET)));
    }
    return ImmutableList.of(
        present.isEmpty()
            ? new CibEdit.Create(ElementsWithAuthor.PROPERTIES, wanted.get())
            : new CibEdit.Replace(ElementsWithAuthor.PROPERTIES, wanted.get()));
  }

  /** Whether a user can see a setting or constraint, but not the record of who wrote it. */
  public static boolean areHidden(Element wholeCib, Element seenCib) {
    Element seen = ConfigurationFile.configuration(seenCib);
    Set<String> hidden =
        Sets.difference(of(ConfigurationFile.configuration(wholeCib)).keySet(), of(seen).keySet());
    return !Collections.disjoint(hidden, new ElementsWithAuthor(seen).keys());
  }

  static ImmutableSortedMap<String, Author> of(Element configuration) {
    SortedMap<String, Author> authors = new TreeMap<>();
    for (Element pair : set(configuration).map(Element::children).orElse(ImmutableList.of())) {
      Author.parse(pair.attribute("value", ""))
          .ifPresent(author -> authors.put(pair.attribute("name", ""), author));
    }
    return ImmutableSortedMap.copyOfSorted(authors);
  }

  static Element without(Element configuration) {
    return set(configuration).isEmpty()
        ? configuration
        : configuration.withChildren(
            configuration.children().stream()
                .map(one ->
                    one.is(ElementsWithAuthor.PROPERTIES)
                        ? one.withoutChildren(SettingAuthors::isSet)
                        : one)
                .toList());
  }

  private SortedMap<String, Author> record(Optional<Author> author) {
    // A script that fills an empty cluster may be importing a Pacemaker configuration. Agents may
    // have written some of the imported values, so the script is not recorded as their author.
    boolean copies = author.equals(Optional.of(Author.Simple.SCRIPT)) && !oldOwners.hasResources();
    SettingsMovedBetweenResources moved =
        new SettingsMovedBetweenResources(oldParts, oldOwners, newParts);
    SortedMap<String, Author> record = new TreeMap<>();
    for (String key : newParts.keys()) {
      Part part = newParts.get(key).getFirst();
      Optional<Author> changer =
          oldParts.content(key).equals(newParts.content(key))
              ? Optional.empty()
              : moved
                  .author(part)
                  .or(() -> broughtAlong(part))
                  .or(() ->
                      author
                          .filter(_ -> !(copies && newOwners.hasResources()))
                          .flatMap(one -> writer(part, one)));
      changer
          .or(() -> earlier(key))
          .filter(one -> !one.isAdministrator() || newOwners.byName(part) != Owner.ADMINISTRATOR)
          .filter(one -> !(one instanceof Author.Command) || canBeUndone(part))
          .ifPresent(one -> record.put(key, one));
    }
    return record;
  }

  /**
   * The author that a client has sent along with a new setting or constraint. For example, a client
   * restores a saved CIB with a temporary ban. The cluster needs the ban's author to undo the ban.
   */
  private Optional<Author> broughtAlong(Part part) {
    return oldParts.get(part.key()).isEmpty() && oldOwners.author(part).isEmpty()
        ? newOwners.author(part)
        : Optional.empty();
  }

  /**
   * Whether the element is temporary and can be removed. A command may move a group's members into
   * a temporary group. If the original group is then deleted, the temporary group must stay.
   */
  private boolean canBeUndone(Part part) {
    return TemporaryChanges.isTemporary(part.element()) && !stranded.get().contains(part.name());
  }

  /** The author to record for a changed setting or constraint; empty keeps the old author. */
  private Optional<Author> writer(Part part, Author author) {
    if (oldOwners.author(part).filter(Author.Command.class::isInstance).isPresent()
        && !(author instanceof Author.Command)) {
      // Return empty to keep the command as the author. The command's end then removes the element.
      return Optional.empty();
    }
    Optional<Author> administrator =
        Optional.<Author>of(Author.Simple.ADMINISTRATOR).filter(_ -> !newOwners.isReserved(part));
    return switch (author) {
      case Author.Simple.ADMINISTRATOR -> administrator;
      case Author.Simple.SCRIPT -> administrator.filter(_ -> !newOwners.isWrittenByHooks(part));
      case Author.Simple.CLUSTER -> Optional.empty();
      case Author.Command _ ->
          Optional.of(author).filter(_ -> TemporaryChanges.isTemporary(part.element()));
      case Author.Agent _, Author.Program _ ->
          belongsToNewElement(part) ? administrator : Optional.of(author);
    };
  }

  /**
   * Whether the setting is inside an element that this change creates, such as a new resource. Such
   * a setting is credited to an administrator, even if a program wrote it. Exports omit the
   * settings of programs, so the exported resource would otherwise be incomplete.
   */
  private boolean belongsToNewElement(Part part) {
    int slash = part.holder().indexOf('/');
    String id = part.holder().substring(slash + 1);
    return slash >= 0 && !part.isOfNode() && !oldIds.get().contains(id);
  }

  /**
   * The author of a setting or constraint before the change, recorded or guessed. A node attribute
   * named "db-site" is guessed to be an agent's if a resource "db" exists. The guess uses the old
   * configuration, so that adding "db" does not change the author of an existing "db-site".
   */
  private Optional<Author> earlier(String key) {
    return oldParts.get(key).stream()
        .findFirst()
        .flatMap(part ->
            oldOwners
                .author(part)
                .or(() ->
                    Optional.of(Author.Simple.ADMINISTRATOR)
                        .filter(_ -> oldOwners.byName(part) == Owner.ADMINISTRATOR)));
  }

  private static Optional<Element> written(SortedMap<String, Author> record) {
    Element.Builder set = Element.builder(SET_TAG).attribute("id", SET);
    record.forEach((key, author) -> {
      String id = SET + "-" + Long.toHexString(Digest.of(key.getBytes(UTF_8)).high());
      set.child(NvPair.of(id, key, author.text()));
    });
    return Optional.of(set.build()).filter(_ -> !record.isEmpty());
  }

  private static Optional<Element> set(Element configuration) {
    return ConfigurationFile.objects(configuration, ElementsWithAuthor.PROPERTIES).stream()
        .filter(SettingAuthors::isSet)
        .findFirst();
  }

  private static boolean isSet(Element element) {
    return element.is(SET_TAG) && element.id().equals(SET);
  }
}
