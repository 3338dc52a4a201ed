package io.systole.admin.edits;

import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.cib.configuration.ConfigurationFile;
import io.systole.cib.options.IdReferenceResolver;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;

/** Keeps an edit of one element from affecting others that refer to it by {@code id-ref}. */
final class IdRefEditGuard {

  private IdRefEditGuard() {}

  /** If the edit changed the target of an {@code id-ref}, inlines a copy of the old target. */
  static void keep(Draft draft) throws AdminException {
    if (!draft.hasReferences()) {
      return;
    }
    IdReferenceResolver before = IdReferenceResolver.of(draft.original());
    IdReferenceResolver after = IdReferenceResolver.of(draft.cib());
    for (String section : ConfigurationFile.SECTIONS) {
      for (Element object : draft.objects(section)) {
        Element kept = kept(draft, object, before, after);
        if (!kept.equals(object)) {
          draft.replace(section, object, List.of(kept));
        }
      }
    }
  }

  private static Element kept(
      Draft draft, Element element, IdReferenceResolver before, IdReferenceResolver after)
      throws AdminException {
    Element result = before.resolve(element);
    if (result.has("id-ref") || result.equals(after.resolve(element))) {
      result = element;
    } else {
      draft.note("the users of " + result.id() + " get copies of it");
      result =
          copy(
              draft,
              element.has("name") ? result.with("name", element.attribute("name", "")) : result);
    }
    List<Element> children = new ArrayList<>();
    for (Element child : result.children()) {
      children.add(kept(draft, child, before, after));
    }
    return result.withChildren(children);
  }

  /** Copies an element with new ids. Fails if ACLs hide a value that the copy could expose. */
  static Element copy(Draft draft, Element part) throws AdminException {
    if (AclReferenceUpdater.hideFromSomebody(draft, part)) {
      throw new AdminException(
          Kind.UNSAFE,
          "others use " + part.id() + " by id-ref, and a copy of it would escape the access lists",
          "Nothing was changed. Give each of them a set of its own first.");
    }
    return draft.withFreeIds(part);
  }
}
