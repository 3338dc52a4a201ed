package io.systole.cib.configuration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.Author;
import io.systole.cib.CibEdit;
import io.systole.cib.configuration.Ownership.Owner;
import io.systole.cib.configuration.Parts.Part;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The record of who has written the parts of a configuration. It is a set of cluster properties, so
 * it changes atomically with those parts, and older versions store it unread. The CIB manager
 * writes it, and discards what a client has written there.
 *
 * <p>A part of an administrator is listed only if its name suggests another author. So a cluster
 * whose agents write nothing usually has no record. See docs/adr/0067.
 */
public final class Authors {

  /** The id of the set. */
  static final String SET = "systole-authors";

  private static final String SET_TAG = "cluster_property_set";

  private final Element before;
  private final Parts oldParts;
  private final Ownership oldOwners;
  private final Ownership newOwners;
  private final Parts newParts;

  private Authors(Element before, Element after) {
    this.before = before;
    this.oldParts = new Parts(without(before));
    this.oldOwners = new Ownership(before);
    this.newOwners = new Ownership(after);
    this.newParts = new Parts(without(after));
  }

  /**
   * The edits that bring the record up to date after a change.
   *
   * @param author empty for a client that states none
   */
  public static ImmutableList<CibEdit> edits(
      Element oldCib, Element newCib, Optional<Author> author) {
    Element after = ConfigurationFile.configuration(newCib);
    Optional<Element> wanted =
        written(new Authors(ConfigurationFile.configuration(oldCib), after).record(author));
    Optional<Element> present = set(after);
    if (wanted.equals(present)) {
      return ImmutableList.of();
    }
    if (wanted.isEmpty()) {
      return ImmutableList.of(new CibEdit.Delete(Parts.PROPERTIES, Element.of(SET_TAG, "id", SET)));
    }
    return ImmutableList.of(
        present.isEmpty()
            ? new CibEdit.Create(Parts.PROPERTIES, wanted.get())
            : new CibEdit.Replace(Parts.PROPERTIES, wanted.get()));
  }

  /** The recorded authors of a configuration, by {@link Part#key}. */
  static ImmutableSortedMap<String, Author> of(Element configuration) {
    SortedMap<String, Author> authors = new TreeMap<>();
    for (Element pair : set(configuration).map(Element::children).orElse(ImmutableList.of())) {
      Author.parse(pair.attribute("value", ""))
          .ifPresent(author -> authors.put(pair.attribute("name", ""), author));
    }
    return ImmutableSortedMap.copyOfSorted(authors);
  }

  /** A configuration without the record. */
  static Element without(Element configuration) {
    return set(configuration).isEmpty()
        ? configuration
        : configuration.withChildren(
            configuration.children().stream()
                .map(one -> one.is(Parts.PROPERTIES) ? one.withoutChildren(Authors::isSet) : one)
                .toList());
  }

  private SortedMap<String, Author> record(Optional<Author> author) {
    // A takeover copies a whole configuration, with the values of agents, into an empty cluster.
    boolean copies = author.equals(Optional.of(Author.Simple.SCRIPT)) && !oldOwners.hasResources();
    SortedMap<String, Author> record = new TreeMap<>();
    for (String key : newParts.keys()) {
      Part part = newParts.get(key).getFirst();
      boolean changed = !oldParts.content(key).equals(newParts.content(key));
      author
          .filter(_ -> changed && !(copies && newOwners.hasResources()))
          .flatMap(one -> writer(part, one))
          .or(() -> earlier(key))
          .filter(one -> !one.isAdministrator() || newOwners.byName(part) != Owner.ADMINISTRATOR)
          .ifPresent(one -> record.put(key, one));
    }
    return record;
  }

  /** The author of a part that a change has written; empty if the change does not show that. */
  private Optional<Author> writer(Part part, Author author) {
    if (oldOwners.author(part).filter(Author.Command.class::isInstance).isPresent()
        && !(author instanceof Author.Command)) {
      // A temporary change still has to end with its command.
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

  /** An export has each resource, so it needs the settings with which a resource was created. */
  private boolean belongsToNewElement(Part part) {
    int slash = part.holder().indexOf('/');
    String id = part.holder().substring(slash + 1);
    return slash >= 0
        && !part.isOfNode()
        && before.descendants().noneMatch(one -> one.id().equals(id));
  }

  /** An administrator's part stays so when a new resource makes its name look like an agent's. */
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
      set.child(Element.of("nvpair", "id", id, "name", key, "value", author.text()));
    });
    return Optional.of(set.build()).filter(_ -> !record.isEmpty());
  }

  private static Optional<Element> set(Element configuration) {
    return ConfigurationFile.objects(configuration, Parts.PROPERTIES).stream()
        .filter(Authors::isSet)
        .findFirst();
  }

  private static boolean isSet(Element element) {
    return element.is(SET_TAG) && element.id().equals(SET);
  }
}
