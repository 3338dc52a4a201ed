package io.systole.cib;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import io.systole.xml.Element;

/**
 * An error in a CIB, or a warning about a CIB.
 *
 * @param line the line of the element, from 1; 0 if the element was made in memory
 * @param column the column of the element, from 1; 0 if the element was made in memory
 * @param where a description of the element and its ancestors
 * @param reason the description of the problem
 * @param remedy the fix, or the allowed values; may be empty
 */
public record Finding(
    Severity severity, int line, int column, String where, String reason, String remedy) {

  /** Whether a CIB with the finding can still be used. */
  public enum Severity {
    /** The CIB cannot be used until the problem is fixed. */
    ERROR,
    /** The CIB can be used, but a part may not have the intended effect. */
    WARNING;

    /** The severity as written in messages. */
    public String word() {
      return this == ERROR ? "error" : "warning";
    }
  }

  /**
   * Creates an error about the last element of {@code path}.
   *
   * @param path the ancestors, outermost first, and then the element
   */
  public static Finding error(ImmutableList<Element> path, String reason, String remedy) {
    return at(Severity.ERROR, path, reason, remedy);
  }

  /**
   * Creates a warning about the last element of {@code path}.
   *
   * @param path the ancestors, outermost first, and then the element
   */
  public static Finding warning(ImmutableList<Element> path, String reason, String remedy) {
    return at(Severity.WARNING, path, reason, remedy);
  }

  private static Finding at(
      Severity severity, ImmutableList<Element> path, String reason, String remedy) {
    Element element = path.getLast();
    return new Finding(severity, element.line(), element.column(), words(path), reason, remedy);
  }

  public boolean isError() {
    return severity == Severity.ERROR;
  }

  /** Names an element in a message, by its tag and its id. */
  public static String describe(Element element) {
    return element.id().isEmpty()
        ? "<" + element.name() + ">"
        : lenientFormat("<%s id=\"%s\">", element.name(), element.id());
  }

  private static String words(ImmutableList<Element> path) {
    StringBuilder words = new StringBuilder(describe(path.getLast()));
    for (int i = path.size() - 2; i >= 0; i--) {
      Element around = path.get(i);
      boolean says = i > 1 || path.size() <= 2;
      if (says) {
        words.append(" in ").append(describe(around));
      }
    }
    return words.toString();
  }

  /** The finding as one readable line: severity, location, reason and remedy. */
  @Override
  public String toString() {
    String place = line == 0 ? "" : lenientFormat("line %s, column %s: ", line, column);
    String what = lenientFormat("%s: %s%s: %s", severity.word(), place, where, reason);
    return remedy.isEmpty() ? what : what + "; " + remedy;
  }
}
