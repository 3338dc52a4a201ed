package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.acl.AccessTree;
import io.systole.cib.acl.AccessTree.Access;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.options.NvPair;
import io.systole.cib.options.OptionScope;
import io.systole.xml.Element;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Updates the access lists when resources are renamed, or join or leave a group or clone. */
final class AclReferenceUpdater {

  static final String SECTION = "acls";

  private AclReferenceUpdater() {}

  static boolean mention(Draft draft, String id) {
    return draft.objects(SECTION).stream()
        .flatMap(Element::descendants)
        .anyMatch(one -> one.attribute("reference", one.attribute("xpath", "")).contains(id));
  }

  static String renamed(String path, String from, String to) {
    return path.replaceAll(
        "(@(?:id|rsc|with-rsc|first|then|template)\\s*!?=\\s*)(['\"])"
            + Pattern.quote(from)
            + "\\2",
        "$1$2" + to + "$2");
  }

  /**
   * Adds permissions to each ACL role, so that moved or renamed elements keep their old rights.
   *
   * @param renamed the new id for each old id
   * @param joined the resources that joined a group. They inherit the group's permissions, unless
   *     the role denied access to them before
   */
  static void follow(Draft draft, Map<String, String> renamed, List<String> joined) {
    Set<String> entered =
        joined.stream()
            .flatMap(id -> draft.path(id).getLast().descendants())
            .map(Element::id)
            .collect(toImmutableSet());
    for (Element role : lists(draft.original()).children("acl_role")) {
      Element after = draft.cib();
      Element present =
          draft.objects(SECTION).stream()
              .filter(one -> one.id().equals(role.id()))
              .findFirst()
              .orElseThrow();
      Map<String, String> wanted = new LinkedHashMap<>();
      kinds(draft.original(), role)
          .forEach((id, kind) -> wanted.put(renamed.getOrDefault(id, id), kind));
      Map<String, String> actual = kinds(after, present);
      for (String id : List.copyOf(actual.keySet())) {
        String was = wanted.getOrDefault(id, "");
        String is = actual.getOrDefault(id, "");
        if (!was.isEmpty()
            && !was.equals(is)
            && (was.equals("deny") || is.isEmpty() || !entered.contains(id))) {
          present =
              present.plus(
                  Element.of(
                      "acl_permission",
                      "id",
                      draft.freeId(role.id() + "-" + id),
                      "kind",
                      was,
                      "reference",
                      id));
          actual = kinds(after, present);
          draft.put(SECTION, present);
        }
      }
    }
  }

  /**
   * Adapts the permissions after an edit, so that all users keep their rights to the resources.
   * Fails if that is not possible, or if the edit reveals a hidden value to a user.
   */
  static void keep(Draft draft, Map<String, String> renamed) throws AdminException {
    follow(draft, renamed, List.of());
    Map<String, Acl> later = users(draft.cib());
    for (Map.Entry<String, Acl> user : users(draft.original()).entrySet()) {
      List<AccessTree> before = parts(user.getValue(), draft.original());
      Map<String, Access> rights = new HashMap<>();
      before.forEach(part ->
          rights.put(
              renamed.getOrDefault(part.element().id(), part.element().id()), part.access()));
      Set<Element> hidden = Sets.difference(values(before, true), values(before, false));
      for (AccessTree part :
          parts(later.getOrDefault(user.getKey(), user.getValue()), draft.cib())) {
        boolean shown =
            part.access() != Access.DENIED && hidden.contains(part.element().without("id"));
        if (shown || rights.getOrDefault(part.element().id(), part.access()) != part.access()) {
          throw new AdminException(
              Kind.UNSAFE,
              "this would change the rights of " + user.getKey() + " to " + part.element().id(),
              "Nothing was changed. Adapt the access lists first.");
        }
      }
    }
  }

  /** Whether the access lists from before the edit hide a value in {@code part} from anyone. */
  static boolean hideFromSomebody(Draft draft, Element part) throws AdminException {
    Set<String> ids =
        part.descendants()
            .filter(one -> one.is(NvPair.TAG))
            .map(Element::id)
            .collect(toImmutableSet());
    return users(draft.original()).values().stream()
        .flatMap(acl -> flat(acl.marked(draft.original())))
        .anyMatch(one -> one.access() == Access.DENIED && ids.contains(one.element().id()));
  }

  /**
   * Maps each id in {@code <resources>} to the access that an ACL role gives, outer elements first.
   * Both "deny" and "" (no permission) hide an element, so a trial with all kinds set to "read"
   * finds out which elements a permission covers.
   */
  private static Map<String, String> kinds(Element cib, Element role) {
    Map<String, String> kinds = new LinkedHashMap<>();
    Element asReads =
        role.withChildren(role.children().stream().map(one -> one.with("kind", "read")).toList());
    parts(Acl.ofRole(asReads), cib)
        .forEach(
            part -> kinds.put(part.element().id(), part.access() == Access.DENIED ? "" : "deny"));
    for (AccessTree part : parts(Acl.ofRole(role), cib)) {
      if (part.access() != Access.DENIED) {
        kinds.put(part.element().id(), part.access() == Access.WRITABLE ? "write" : "read");
      }
    }
    return kinds;
  }

  /** The {@code <nvpair>} elements that a user cannot read ({@code denied}), or else can read. */
  private static Set<Element> values(List<AccessTree> parts, boolean denied) {
    return parts.stream()
        .filter(part -> part.element().is(NvPair.TAG) && (part.access() == Access.DENIED) == denied)
        .map(part -> part.element().without("id"))
        .filter(pair -> OptionScope.RESOURCE.find(pair.attribute("name", "")).isEmpty())
        .collect(toImmutableSet());
  }

  private static Map<String, Acl> users(Element cib) throws AdminException {
    Map<String, Acl> users = new LinkedHashMap<>();
    try {
      for (Element one : lists(cib).withoutChildren(role -> role.is("acl_role")).children()) {
        String name = one.attribute("name", one.id());
        Acl.asIfOn(Cib.of(cib), CibUser.of(name, List.of(name)))
            .ifPresent(acl -> users.put(name, acl));
      }
    } catch (CibException e) {
      throw new AdminException(Kind.DATA, String.valueOf(e.getMessage()), "Mend the CIB first.");
    }
    return users;
  }

  private static List<AccessTree> parts(Acl acl, Element cib) {
    return flat(acl.marked(cib.withoutChildren(part -> part.is("status"))))
        .filter(one -> one.element().is(Draft.RESOURCES))
        .flatMap(AclReferenceUpdater::flat)
        .filter(one -> one.element().has("id"))
        .toList();
  }

  private static Stream<AccessTree> flat(AccessTree tree) {
    return Stream.concat(
        Stream.of(tree), tree.children().stream().flatMap(AclReferenceUpdater::flat));
  }

  private static Element lists(Element cib) {
    return cib.at("configuration", SECTION).orElse(Element.of(SECTION));
  }
}
