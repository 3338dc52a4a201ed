package io.systole.xml;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Spliterators;
import java.util.function.Consumer;

/** Iterates over an element and its descendants in document order. */
final class Descendants extends Spliterators.AbstractSpliterator<Element> {

  private final Deque<Element> coming = new ArrayDeque<>();

  Descendants(Element root) {
    super(Long.MAX_VALUE, ORDERED | NONNULL | IMMUTABLE);
    coming.push(root);
  }

  @Override
  public boolean tryAdvance(Consumer<? super Element> visit) {
    Element next = coming.poll();
    if (next == null) {
      return false;
    }
    List<Element> children = next.children();
    for (int i = children.size() - 1; i >= 0; i--) {
      coming.push(children.get(i));
    }
    visit.accept(next);
    return true;
  }
}
