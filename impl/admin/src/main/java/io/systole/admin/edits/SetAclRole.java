package io.systole.admin.edits;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.cib.CibFragments;
import io.systole.cib.CibException;
import io.systole.cib.xpath.CibXPath;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates a role of the access lists, or replaces the permissions of an existing role.
 *
 * @param permissions the permissions, each as {@code read}, {@code write} or {@code deny}, an
 *     equals sign, and an XPath or {@code id:ID}
 */
public record SetAclRole(String id, ImmutableList<String> permissions)
    implements ConfigurationEdit {

  static final String ELEMENT = "acl_role";
  private static final String BY_ID = "id:";
  private static final Pattern PERMISSION = Pattern.compile("(?is)(read|write|deny)=((?:/|id:).*)");

  /** The edit that best reproduces an ACL role. An {@code object-type} is turned into an XPath. */
  public static SetAclRole of(Element role) {
    return new SetAclRole(
        role.id(), role.children().stream().map(SetAclRole::text).collect(toImmutableList()));
  }

  private static String text(Element permission) {
    String ofType =
        "//"
            + permission.attribute("object-type", permission.attribute("tag", "*"))
            + permission.attribute("attribute").map(name -> "[@" + name + "]").orElse("");
    return permission.attribute("kind", permission.name())
        + "="
        + permission
            .attribute("xpath")
            .or(() ->
                permission
                    .attribute("reference")
                    .or(() -> permission.attribute("ref"))
                    .map(BY_ID::concat))
            .orElse(ofType);
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    if (permissions.isEmpty()) {
      throw unreadable("");
    }
    Optional<Element> old =
        draft.objects(AclReferenceUpdater.SECTION).stream()
            .filter(one -> one.is(ELEMENT) && one.id().equals(id))
            .findFirst();
    Element role = old.isPresent() ? old.get() : Element.of(ELEMENT, "id", draft.newId(id));
    Set<Element> wanted = new LinkedHashSet<>();
    for (String text : permissions) {
      wanted.add(permission(draft, text));
    }
    // A permission that stays keeps its id and its description.
    List<Element> children = new ArrayList<>();
    for (Element one : wanted) {
      children.add(
          role.children().stream()
              .filter(present -> text(present).equals(text(one)))
              .findFirst()
              .orElseGet(() -> draft.withFreeIds(one)));
    }
    draft.put(AclReferenceUpdater.SECTION, role.withChildren(children));
  }

  private Element permission(Draft draft, String text) throws AdminException {
    Matcher parts = PERMISSION.matcher(text.strip());
    if (!parts.matches()) {
      throw unreadable(text);
    }
    String kind = Ascii.toLowerCase(parts.group(1));
    String subject = parts.group(2);
    Element permission = Element.of("acl_permission", "id", id + "-" + kind, "kind", kind);
    if (!subject.startsWith("/")) {
      String reference = subject.substring(BY_ID.length());
      if (!draft.hasId(reference)) {
        throw AdminException.noSuch(
            "element with the id", reference, CibFragments.resourceIds(draft.cib()));
      }
      return permission.with("reference", reference);
    }
    try {
      CibXPath _ = CibXPath.parse(subject);
    } catch (CibException e) {
      throw AdminException.usage(
          "'" + subject + "' is no XPath: " + e.getMessage(), "Nothing was changed.");
    }
    return permission.with("xpath", subject);
  }

  private static AdminException unreadable(String text) {
    return AdminException.usage(
        text.isEmpty() ? "a role needs a permission" : "'" + text + "' is no permission",
        "Write read, write or deny, then '=' and an XPath or id:ID, as in read=/cib write=id:web.");
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("acl", "role", id).add(permissions).list();
  }
}
