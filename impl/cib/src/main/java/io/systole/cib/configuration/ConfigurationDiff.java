package io.systole.cib.configuration;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A readable difference between two configurations. Secrets are hidden. */
public record ConfigurationDiff(ImmutableList<Item> items) {

  private static final ImmutableMap<String, String> OPTION_SECTIONS =
      ImmutableMap.of(
          "crm_config",
          "cluster options",
          "rsc_defaults",
          "resource defaults",
          "op_defaults",
          "operation defaults");

  /** A summary names at most this many objects, and this many settings of each. */
  private static final int SUMMARIZED = 3;

  private static final int MAX_SUMMARY_CHARS = 160;

  public enum Kind {
    ADDED,
    REMOVED,
    CHANGED
  }

  /**
   * An object that differs.
   *
   * @param type the object's element name, or a name such as {@code cluster options}
   * @param id the object's id; empty for options and defaults
   */
  public record Item(Kind kind, String type, String id, ImmutableList<Detail> details) {}

  /** A setting that was added, removed or changed. */
  public record Detail(String name, Optional<String> before, Optional<String> after) {}

  private record Name(String type, String id) {}

  public static ConfigurationDiff between(Element before, Element after) {
    Element was = SettingAuthors.without(ConfigurationFile.configuration(before));
    Element is = SettingAuthors.without(ConfigurationFile.configuration(after));
    ElementEquivalence equivalence = new ElementEquivalence(was, is);
    Map<Name, Element> old = objects(was);
    Map<Name, Element> young = objects(is);
    ImmutableList.Builder<Item> items = ImmutableList.builder();
    whole(
            "schema",
            "validate-with",
            before.attribute("validate-with", ""),
            after.attribute("validate-with", ""))
        .ifPresent(items::add);
    for (Name name : Sets.difference(old.keySet(), young.keySet())) {
      items.add(new Item(Kind.REMOVED, name.type(), name.id(), ImmutableList.of()));
    }
    young.forEach((name, object) -> {
      Element former = old.get(name);
      if (!object.equals(former)) {
        item(
                name,
                Optional.ofNullable(former).map(equivalence::essence),
                equivalence.essence(object))
            .ifPresent(items::add);
      }
    });
    for (String section : List.of("resources", "fencing-topology")) {
      whole(section, "order", order(was, is, section), order(is, was, section))
          .ifPresent(items::add);
    }
    return new ConfigurationDiff(items.build());
  }

  public boolean isEmpty() {
    return items.isEmpty();
  }

  /** One line per object, beginning with +, - or ~, and one indented line per setting. */
  public ImmutableList<String> lines() {
    ImmutableList.Builder<String> lines = ImmutableList.builder();
    for (Item item : items) {
      lines.add(heading(item));
      item.details().forEach(detail -> lines.add("    " + text(detail)));
    }
    return lines.build();
  }

  /** One short line that names a few changed objects and their settings, without values. */
  public String summary() {
    return abridged(items.stream().map(ConfigurationDiff::summary).toList(), "; ");
  }

  private static String summary(Item item) {
    List<String> settings = item.details().stream().map(Detail::name).toList();
    return heading(item) + (item.kind() == Kind.CHANGED ? ": " + abridged(settings, ", ") : "");
  }

  private static String abridged(List<String> parts, String separator) {
    return parts.stream()
            .limit(SUMMARIZED)
            .map(part ->
                Ascii.truncate(
                    CharMatcher.javaIsoControl().replaceFrom(part, ' '), MAX_SUMMARY_CHARS, "..."))
            .collect(Collectors.joining(separator))
        + (parts.size() > SUMMARIZED ? separator + (parts.size() - SUMMARIZED) + " more" : "");
  }

  private static String heading(Item item) {
    String sign =
        switch (item.kind()) {
          case ADDED -> "+ ";
          case REMOVED -> "- ";
          case CHANGED -> "~ ";
        };
    return (sign + item.type() + " " + item.id()).strip();
  }

  private static String text(Detail detail) {
    if (detail.before().isPresent() && detail.after().isPresent()) {
      return "~ " + detail.name() + ": " + detail.before().get() + " -> " + detail.after().get();
    }
    return (detail.after().isPresent() ? "+ " : "- ")
        + detail.name()
        + ": "
        + detail.after().or(detail::before).orElse("");
  }

  private static Optional<Item> item(Name name, Optional<Element> before, Element after) {
    Map<String, ObjectSettings.Value> old =
        before.map(ObjectSettings::of).orElse(ImmutableMap.of());
    Map<String, ObjectSettings.Value> young = ObjectSettings.of(after);
    ImmutableList<Detail> details =
        Sets.union(old.keySet(), young.keySet()).stream()
            .filter(key -> !Objects.equals(old.get(key), young.get(key)))
            .map(key -> new Detail(key, shown(old.get(key)), shown(young.get(key))))
            .collect(ImmutableList.toImmutableList());
    return before.isPresent() && details.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Item(
                before.isPresent() ? Kind.CHANGED : Kind.ADDED, name.type(), name.id(), details));
  }

  private static Optional<String> shown(ObjectSettings.@Nullable Value value) {
    return Optional.ofNullable(value).map(ObjectSettings.Value::shown);
  }

  private static Optional<Item> whole(String type, String name, String before, String after) {
    Detail detail = new Detail(name, Optional.of(before), Optional.of(after));
    return before.equals(after)
        ? Optional.empty()
        : Optional.of(new Item(Kind.CHANGED, type, "", ImmutableList.of(detail)));
  }

  /** Lists the ids of a section's objects in document order, if {@code other} also has them. */
  private static String order(Element configuration, Element other, String section) {
    Set<String> common = new TreeSet<>();
    ConfigurationFile.objects(other, section).forEach(object -> common.add(object.id()));
    return ConfigurationFile.objects(configuration, section).stream()
        .map(Element::id)
        .filter(common::contains)
        .collect(Collectors.joining(" "));
  }

  private static Map<Name, Element> objects(Element configuration) {
    Map<Name, Element> objects = new LinkedHashMap<>();
    for (String section : ConfigurationFile.SECTIONS) {
      List<Element> content = ConfigurationFile.objects(configuration, section);
      String options = OPTION_SECTIONS.get(section);
      if (options != null) {
        objects.put(new Name(options, ""), Element.of(section).withChildren(content));
      } else {
        content.forEach(object -> add(object, objects));
      }
    }
    return objects;
  }

  private static void add(Element object, Map<Name, Element> objects) {
    objects.put(new Name(object.name(), object.attribute("uname", object.id())), object);
    object.children().stream()
        .filter(ElementEquivalence::isResource)
        .forEach(member -> add(member, objects));
  }
}
