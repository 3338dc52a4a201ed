package io.systole.cib.check;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Finding;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** The current position of a tree walk: an element and its ancestors. */
final class TreeCursor {

  private final List<Element> path = new ArrayList<>();

  private TreeCursor() {}

  static void walk(Element root, Consumer<TreeCursor> visitor) {
    new TreeCursor().visit(root, visitor);
  }

  private void visit(Element element, Consumer<TreeCursor> visitor) {
    path.add(element);
    visitor.accept(this);
    element.children().forEach(child -> visit(child, visitor));
    path.removeLast();
  }

  Element element() {
    return path.getLast();
  }

  /** The ancestors, outermost first, and then the current element. */
  ImmutableList<Element> path() {
    return ImmutableList.copyOf(path);
  }

  boolean isIn(String name) {
    return path.subList(0, path.size() - 1).stream().anyMatch(around -> around.is(name));
  }

  Finding error(String reason, String remedy) {
    return Finding.error(path(), reason, remedy);
  }

  Finding warning(String reason, String remedy) {
    return Finding.warning(path(), reason, remedy);
  }
}
