package io.systole.admin.documents;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.primitives.Ints;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.stream.Collectors;

/** Applies a patchset from {@link DocumentDiff} or Pacemaker's {@code crm_diff} to a document. */
public final class DocumentPatch {
  /** The changes that are not applied yet, under keys such as "delete /cib/status". */
  private final ListMultimap<String, Element> open =
      MultimapBuilder.linkedHashKeys().linkedListValues().build();

  private DocumentPatch() {}

  /** Applies a patchset. Fails if a change finds no element, or the result has a wrong digest. */
  public static Element apply(Element document, Element diff) throws AdminException {
    if (!diff.is("diff") || !diff.attribute("format", "").equals("2")) {
      throw new AdminException(
          Kind.DATA,
          "a patchset is <diff format=\"2\">",
          "Make it with crm_diff --original --new.");
    }
    Element version = DocumentDiff.version("source", document);
    Element source = diff.at("version", "source").orElse(version);
    if (!source.equals(version)) {
      throw failed(
          "The patchset is for a CIB of version "
              + dotted(source)
              + ", and this has "
              + dotted(version)
              + ".");
    }
    DocumentPatch patch = new DocumentPatch();
    for (Element change : diff.children("change")) {
      patch.open.put(
          change.attribute("operation", "") + " " + change.attribute("path", ""), change);
    }
    Element result = patch.changed(DocumentDiff.step(document), document);
    if (!patch.open.isEmpty()) {
      throw failed("Cannot " + patch.open.keySet().iterator().next() + ".");
    }
    if (diff.attribute("digest")
        .filter(sum -> !sum.equals(XmlInputDocuments.digest(result)))
        .isPresent()) {
      throw failed("The result has another digest; the order of attributes counts.");
    }
    return result;
  }

  /** Adapts a patchset to a CIB, which stores no XML comments: drops them and fixes positions. */
  public static Element withoutComments(Element diff) {
    List<Element> plain = new ArrayList<>();
    String position = "";
    for (Element change : diff.children()) {
      if (!change.is(Xml.COMMENT) && !isOfComment(change)) {
        plain.add(
            XmlInputDocuments.withoutComments(
                position.isEmpty() ? change : change.with("position", position)));
      }
      position =
          change.text().startsWith(DocumentDiff.PLAIN_POSITION)
              ? change.text().substring(DocumentDiff.PLAIN_POSITION.length()).strip()
              : "";
    }
    return diff.withChildren(plain);
  }

  private static String dotted(Element version) {
    return DocumentDiff.VERSION.stream()
        .map(part -> version.attribute(part, "0"))
        .collect(Collectors.joining("."));
  }

  private static boolean isOfComment(Element change) {
    return change.attribute("operation", "").equals("create")
        ? !change.children().isEmpty()
            && change.children().stream().allMatch(child -> child.is(Xml.COMMENT))
        : change.attribute("path", "").endsWith("/comment");
  }

  private Element changed(String path, Element element) throws AdminException {
    Deque<Element> staying = new ArrayDeque<>();
    ListMultimap<Integer, Element> placed = MultimapBuilder.treeKeys().arrayListValues().build();
    for (Element child : element.children()) {
      String own = path + DocumentDiff.step(child);
      List<Element> deletions = open.get("delete " + own);
      if (!deletions.isEmpty()
          && (!child.is(Xml.COMMENT)
              || position(deletions.getFirst()) == staying.size() + placed.size())) {
        deletions.removeFirst();
      } else if (open.containsKey("move " + own)) {
        placed.put(position(open.get("move " + own).removeFirst()), changed(own, child));
      } else {
        staying.add(changed(own, child));
      }
    }
    for (Element creation : open.removeAll("create " + path)) {
      placed.putAll(position(creation), creation.children());
    }
    List<Element> children = new ArrayList<>();
    placed.forEach((position, child) -> {
      while (children.size() < position && !staying.isEmpty()) {
        children.add(staying.remove());
      }
      children.add(child);
    });
    children.addAll(staying);
    return modified(path, element).withChildren(children);
  }

  private Element modified(String path, Element element) {
    Element result = element;
    for (Element change : open.removeAll("modify " + path)) {
      for (Element one : change.descendants().filter(each -> each.is("change-attr")).toList()) {
        String name = one.attribute("name", "");
        result =
            one.attribute("operation", "").equals("unset")
                ? result.without(name)
                : result.with(name, one.attribute("value", ""));
      }
      Element.Builder ordered = Element.builder(element.name()).text(element.text());
      for (String name :
          change.at("change-result", element.name()).orElse(result).attributes().keySet()) {
        ordered.attribute(name, result.attribute(name));
      }
      result = ordered.attributes(result.attributes()).build();
    }
    return result;
  }

  private static int position(Element change) throws AdminException {
    Integer position = Ints.tryParse(change.attribute("position", ""));
    if (position == null) {
      throw failed("The change in line " + change.line() + " has no position.");
    }
    return position;
  }

  private static AdminException failed(String why) {
    return new AdminException(AdminException.Kind.ERROR, why, "");
  }
}
