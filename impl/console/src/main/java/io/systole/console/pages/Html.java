package io.systole.console.pages;

import com.google.common.base.Preconditions;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSet;
import io.systole.xml.Element;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A fragment of HTML. Markup comes only from {@link #tag}, and each text is escaped, so no name or
 * output of an agent can become markup.
 */
public final class Html {
  static final Html NONE = new Html("");

  private static final Pattern SELECTOR = Pattern.compile("[a-z][a-z0-9]*+(\\.[a-z0-9-]++)*+");
  private static final Pattern ATTRIBUTE = Pattern.compile("(?!on|style$)[a-zA-Z][a-zA-Z0-9-]*+");
  private static final Pattern ADDRESS = Pattern.compile("(?s)(#|/(?![/\\\\\\s])|https?://).*");
  private static final ImmutableSet<String> ADDRESSES = ImmutableSet.of("href", "src", "action");
  private static final ImmutableSet<String> EMPTY = ImmutableSet.of("input", "link", "meta");

  /** Matches the start tag of a link. Texts are escaped, so all matches come from {@link #tag}. */
  private static final Pattern LINK =
      Pattern.compile("<a( [^<>]*?)?? href=\"(/[^\"]*+)\"([^<>]*+)>");

  private final String markup;

  /** An attribute. It cannot carry a script or a style. */
  record Attribute(String name, String value) {
    Attribute {
      Preconditions.checkArgument(ATTRIBUTE.matcher(name).matches(), "attribute %s", name);
      Preconditions.checkArgument(
          !ADDRESSES.contains(name) || ADDRESS.matcher(value).matches(), "address %s", value);
    }
  }

  private Html(String markup) {
    this.markup = markup;
  }

  /**
   * Builds an HTML element.
   *
   * @param selector the element's name and classes, such as {@code p.quiet}
   * @param parts attributes, texts, numbers and {@code Html}, also in lists, streams and optionals
   */
  static Html tag(String selector, Object... parts) {
    Preconditions.checkArgument(SELECTOR.matcher(selector).matches(), "selector %s", selector);
    int dot = selector.indexOf('.');
    String name = dot < 0 ? selector : selector.substring(0, dot);
    StringBuilder start = new StringBuilder("<").append(name);
    if (dot >= 0) {
      start.append(" class=\"").append(selector.substring(dot + 1).replace('.', ' ')).append('"');
    }
    StringBuilder content = new StringBuilder();
    append(Arrays.asList(parts), start, content);
    return new Html(start + ">" + (EMPTY.contains(name) ? "" : content + "</" + name + ">"));
  }

  static Html all(Object... parts) {
    StringBuilder attributes = new StringBuilder();
    StringBuilder content = new StringBuilder();
    append(Arrays.asList(parts), attributes, content);
    Preconditions.checkArgument(attributes.isEmpty(), "attributes need an element");
    return new Html(content.toString());
  }

  static Html when(boolean condition, Object... parts) {
    return condition ? all(parts) : NONE;
  }

  static Attribute attr(String name, Object value) {
    return new Attribute(name, value.toString());
  }

  /** An attribute without a value, such as {@code checked}. */
  static Optional<Attribute> flag(String name, boolean set) {
    return set ? Optional.of(new Attribute(name, "")) : Optional.empty();
  }

  static Html svg(Element element) {
    return tag(
        element.name(),
        element.attributes().entrySet().stream().map(one -> attr(one.getKey(), one.getValue())),
        element.text(),
        element.children().stream().map(Html::svg));
  }

  /**
   * Returns this HTML with each link to a page of the console rewritten.
   *
   * @param check maps a link's address to the attributes that replace its {@code href}
   */
  Html relinked(Function<String, List<Attribute>> check) {
    return new Html(
        LINK.matcher(markup)
            .replaceAll(link -> {
              StringBuilder start =
                  new StringBuilder("<a").append(Strings.nullToEmpty(link.group(1)));
              append(
                  check.apply(link.group(2).replace("&#39;", "'").replace("&amp;", "&")),
                  start,
                  new StringBuilder());
              return Matcher.quoteReplacement(start + link.group(3) + ">");
            }));
  }

  boolean isEmpty() {
    return markup.isEmpty();
  }

  @Override
  public String toString() {
    return markup;
  }

  private static void append(Object part, StringBuilder start, StringBuilder content) {
    switch (part) {
      case Html html -> content.append(html.markup);
      case String text -> escape(text, content);
      case Number number -> content.append(number);
      case Attribute attribute -> {
        escape(attribute.value(), start.append(' ').append(attribute.name()).append("=\""));
        start.append('"');
      }
      case Optional<?> optional -> optional.ifPresent(one -> append(one, start, content));
      case Iterable<?> many -> many.forEach(one -> append(one, start, content));
      case Stream<?> many -> many.forEachOrdered(one -> append(one, start, content));
      default -> throw new IllegalArgumentException("no part of a page: " + part.getClass());
    }
  }

  private static void escape(String text, StringBuilder out) {
    for (int place = 0; place < text.length(); place++) {
      char character = text.charAt(place);
      switch (character) {
        case '&' -> out.append("&amp;");
        case '<' -> out.append("&lt;");
        case '>' -> out.append("&gt;");
        case '"' -> out.append("&quot;");
        case '\'' -> out.append("&#39;");
        default -> out.append(character);
      }
    }
  }
}
