package io.systole.admin.edits;

import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;

/**
 * Edits the location constraints that a move or a ban creates. They are found by their {@code rsc}
 * attribute, because an id such as "cli-prefer-db" may be outdated after a resource's rename.
 */
public final class MoveAndBanConstraints {

  private static final String PREFER = "cli-prefer-";
  private static final String BAN = "cli-ban-";

  private MoveAndBanConstraints() {}

  public static boolean isManual(Element location) {
    return location.is("rsc_location") && location.id().startsWith("cli-");
  }

  /**
   * Adds the constraint of a move or ban, and returns its id. It replaces an earlier ban from the
   * same node. A move also replaces an earlier move.
   */
  public static String put(Draft draft, Element location, String node) {
    List<Element> earlier =
        of(draft, location.attribute("rsc", "")).stream()
            .filter(one ->
                one.id().startsWith(BAN)
                    ? one.id().endsWith("-on-" + node) || one.attribute("node", "").equals(node)
                    : one.id().startsWith(PREFER) && location.id().startsWith(PREFER))
            .toList();
    Optional<Element> same =
        earlier.stream().filter(one -> one.id().startsWith(location.id())).findFirst();
    String id = same.map(Element::id).orElseGet(() -> draft.freeId(location.id()));
    earlier.stream()
        .filter(one -> !one.id().equals(id))
        .forEach(one -> draft.remove(Draft.CONSTRAINTS, one));
    // Remove the earlier rule first, so that its ids are free again.
    Element bare = location.with("id", id).withChildren(List.of());
    draft.put(Draft.CONSTRAINTS, bare);
    draft.put(
        Draft.CONSTRAINTS,
        bare.withChildren(location.children().stream().map(draft::withFreeIds).toList()));
    return id;
  }

  public static List<String> clear(Draft draft, String resource) {
    List<Element> all = of(draft, resource);
    all.forEach(one -> draft.remove(Draft.CONSTRAINTS, one));
    return all.stream().map(Element::id).toList();
  }

  /** After a rename, renames the move and ban constraints too, so crm_resource can find them. */
  static void follow(Draft draft, String from, String to) {
    for (Element location : of(draft, to)) {
      String ban = BAN + from + "-on-";
      String id =
          location.id().equals(PREFER + from)
              ? PREFER + to
              : location.id().replace(ban, BAN + to + "-on-");
      if (!draft.hasId(id) && !AclReferenceUpdater.mention(draft, location.id())) {
        draft.remove(Draft.CONSTRAINTS, location);
        draft.put(Draft.CONSTRAINTS, location.with("id", id));
      }
    }
  }

  private static List<Element> of(Draft draft, String resource) {
    return draft.objects(Draft.CONSTRAINTS).stream()
        .filter(one -> isManual(one) && one.attribute("rsc", "").equals(resource))
        .toList();
  }
}
