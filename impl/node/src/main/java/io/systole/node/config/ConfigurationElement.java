package io.systole.node.config;

import static com.google.common.base.Strings.lenientFormat;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import io.systole.kernel.NodeName;
import io.systole.xml.Element;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An element of {@code systole.xml}, with typed access to its attributes. It refuses the same
 * values as {@code schemas/systole.rnc}, without the delay of loading that schema.
 *
 * @param file the absolute path of the file that contains the element
 */
record ConfigurationElement(Path file, Element element) {

  /** Defers compiling the regular expression until the first duration is read. */
  private static final class Durations {

    /** Matches a duration. The digits are limited so that the nanoseconds fit in a long. */
    static final Pattern PATTERN =
        Pattern.compile("0*([1-9][0-9]{0,8})(ms|s|)|0*([1-9][0-9]{0,5})(min|h)");
  }

  /** The prefix of XML namespace attributes. An XML editor can add these, so they are allowed. */
  private static final String NAMESPACE = "xmlns:";

  boolean has(String attribute) {
    return element.has(attribute);
  }

  ImmutableList<ConfigurationElement> children(String name) {
    ImmutableList.Builder<ConfigurationElement> found = ImmutableList.builder();
    for (Element child : element.children(name)) {
      found.add(new ConfigurationElement(file, child));
    }
    return found.build();
  }

  Optional<ConfigurationElement> child(String name) throws ConfigurationException {
    ImmutableList<ConfigurationElement> all = children(name);
    if (all.size() > 1) {
      throw all.get(1).error("<" + name + "> is given once");
    }
    return all.isEmpty() ? Optional.empty() : Optional.of(all.getFirst());
  }

  void allowAttributes(String... allowed) throws ConfigurationException {
    ImmutableList<String> names = ImmutableList.copyOf(allowed);
    for (String attribute : element.attributes().keySet()) {
      if (!names.contains(attribute) && !attribute.startsWith(NAMESPACE)) {
        throw error(
            lenientFormat(
                "<%s> has no attribute %s; allowed are %s",
                element.name(), attribute, String.join(", ", names)));
      }
    }
  }

  void allowChildren(String... allowed) throws ConfigurationException {
    ImmutableList<String> names = ImmutableList.copyOf(allowed);
    String expected = names.isEmpty() ? "no elements" : String.join(", ", names);
    for (Element child : element.children()) {
      if (!names.contains(child.name())) {
        throw new ConfigurationElement(file, child)
            .error(
                lenientFormat(
                    "<%s> can't stand in <%s>; allowed are %s",
                    child.name(), element.name(), expected));
      }
    }
    if (!element.text().isEmpty()) {
      throw error(
          lenientFormat(
              "the text '%s' can't stand in <%s>; allowed are %s and comments",
              element.text().strip(), element.name(), expected));
    }
  }

  String needed(String attribute) throws ConfigurationException {
    String value = element.attribute(attribute, "");
    if (value.isEmpty()) {
      throw error("<" + element.name() + "> needs the attribute " + attribute);
    }
    return value;
  }

  /** An attribute's value, trimmed because the schema allows white space around typed values. */
  Optional<String> typed(String attribute) {
    Optional<String> value = element.attribute(attribute);
    return value.isEmpty() ? value : Optional.of(value.get().trim());
  }

  NodeName nodeName(String attribute) throws ConfigurationException {
    try {
      return new NodeName(needed(attribute));
    } catch (IllegalArgumentException e) {
      throw error("<" + element.name() + "> has a wrong " + attribute + ": " + e.getMessage());
    }
  }

  int number(String attribute, int otherwise) throws ConfigurationException {
    Optional<String> value = typed(attribute);
    if (value.isEmpty()) {
      return otherwise;
    }
    Integer number = Ints.tryParse(value.get());
    if (number == null || value.get().startsWith("-")) {
      throw wrong(attribute, "a number from 0 upwards, at most " + Integer.MAX_VALUE);
    }
    return number;
  }

  boolean flag(String attribute) throws ConfigurationException {
    return switch (typed(attribute).orElse("false")) {
      case "true" -> true;
      case "false" -> false;
      default -> throw wrong(attribute, "true and false");
    };
  }

  Duration duration(String attribute, Duration otherwise) throws ConfigurationException {
    Optional<String> value = typed(attribute);
    if (value.isEmpty()) {
      return otherwise;
    }
    Matcher parts = Durations.PATTERN.matcher(value.get());
    if (!parts.matches()) {
      throw wrong(
          attribute,
          "a number above 0 with a unit (ms, s, min, h), as in 30s, of at most 9 digits, or 6 with"
              + " min or h");
    }
    if (parts.group(1) != null) {
      long count = Long.parseLong(parts.group(1));
      return "ms".equals(parts.group(2)) ? Duration.ofMillis(count) : Duration.ofSeconds(count);
    }
    long count = Long.parseLong(Objects.requireNonNull(parts.group(3)));
    return "min".equals(parts.group(4)) ? Duration.ofMinutes(count) : Duration.ofHours(count);
  }

  /** An attribute as a path, resolved against the file's folder; empty if it is not given. */
  Optional<Path> path(String attribute) throws ConfigurationException {
    Optional<String> value = element.attribute(attribute);
    return value.isEmpty() ? Optional.empty() : Optional.of(resolve(attribute, value.get()));
  }

  Path neededPath(String attribute) throws ConfigurationException {
    return resolve(attribute, needed(attribute));
  }

  private Path resolve(String attribute, String value) throws ConfigurationException {
    try {
      return file.resolveSibling(value);
    } catch (InvalidPathException e) {
      throw error(
          lenientFormat(
              "<%s> has %s=\"%s\", which names no file here (%s); with letters beyond ASCII, set"
                  + " LANG=C.UTF-8",
              element.name(), attribute, value, e.getReason()));
    }
  }

  ConfigurationException wrong(String attribute, String allowed) {
    return error(
        lenientFormat(
            "<%s> has %s=\"%s\"; allowed are %s",
            element.name(), attribute, element.attribute(attribute, ""), allowed));
  }

  ConfigurationException error(String reason) {
    return new ConfigurationException(file, element.line(), reason);
  }
}
