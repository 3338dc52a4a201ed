package io.systole.admin.edits;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.CibFragments;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Adds a constraint.
 *
 * @param subjects the names that the constraint links. A location has a resource and, unless it has
 *     a rule, a node. A ticket has a resource and a ticket. Others have two or more resources
 * @param settings attributes of the constraint. The score of a location or colocation is {@code
 *     INFINITY} by default
 * @param chain the direction of a colocation of a, b and c. If true, a follows b, and b follows c.
 *     If false, c follows b, and b follows a
 */
public record AddConstraint(
    Type type,
    ImmutableList<String> subjects,
    Optional<String> rule,
    ImmutableMap<String, String> settings,
    boolean chain)
    implements ConfigurationEdit {

  static final String SCORE = "score";
  static final String SCORE_ATTRIBUTE = "score-attribute";

  /** Optional words between the names on a command line, as in "web with db". */
  private static final ImmutableSet<String> FILLERS =
      ImmutableSet.of("on", "with", "then", "needs");

  /** The kinds of constraints. Each kind lists the XML attributes that it can have. */
  public enum Type {
    LOCATION("rsc node", "score score-attribute role resource-discovery"),
    COLOCATION("rsc with-rsc", "score rsc-role with-rsc-role node-attribute influence"),
    ORDER("first then", "kind first-action then-action symmetrical require-all"),
    TICKET("rsc ticket", "loss-policy rsc-role");

    private final ImmutableList<String> subjects;
    private final ImmutableList<String> settings;

    Type(String subjects, String settings) {
      this.subjects = ImmutableList.copyOf(Splitter.on(' ').split(subjects));
      this.settings = ImmutableList.copyOf(Splitter.on(' ').split("id " + settings));
    }

    public static Type named(String word) throws AdminException {
      return Stream.of(values())
          .filter(type -> type.word().equals(word))
          .findFirst()
          .orElseThrow(() ->
              AdminException.noSuch(
                  "kind of constraint", word, Stream.of(values()).map(Type::word).toList()));
    }

    void requireSettings(Set<String> names) throws AdminException {
      for (String name : names) {
        if (!settings.contains(name)) {
          throw AdminException.noSuch("setting of this constraint named", name, settings);
        }
      }
    }

    public String word() {
      return Ascii.toLowerCase(name());
    }
  }

  /** Removes connecting words: "a with b" becomes "a b". */
  public static ImmutableList<String> withoutFillers(List<String> words) {
    return IntStream.range(0, words.size())
        .filter(at -> at % 2 == 0 || at == words.size() - 1 || !FILLERS.contains(words.get(at)))
        .mapToObj(words::get)
        .collect(ImmutableList.toImmutableList());
  }

  /** Converts a constraint's XML into an edit that adds it. Some details may be lost. */
  public static AddConstraint of(Element constraint) throws AdminException {
    Type type = Type.named(constraint.name().replaceFirst("^rsc_", ""));
    Stream<String> members =
        constraint.descendants().filter(one -> one.is("resource_ref")).map(Element::id);
    Stream<String> named =
        Stream.concat(Stream.of("rsc-pattern"), type.subjects.stream())
            .flatMap(name -> constraint.attribute(name).stream());
    Optional<Element> rule = constraint.child("rule");
    Map<String, String> settings =
        new TreeMap<>(Maps.filterKeys(constraint.attributes(), type.settings::contains));
    rule.ifPresent(own ->
        settings.putAll(Maps.filterKeys(own.without("id").attributes(), type.settings::contains)));
    return new AddConstraint(
        type,
        Stream.concat(members, named).collect(ImmutableList.toImmutableList()),
        rule.map(NodeAttributeRule::text),
        ImmutableMap.copyOf(settings),
        false);
  }

  @Override
  public void edit(Draft draft) throws AdminException {
    check(draft);
    String id = draft.newId(settings.getOrDefault("id", defaultId()));
    Map<String, String> attributes = new LinkedHashMap<>(settings);
    if (type.settings.contains(SCORE) && !settings.containsKey(SCORE_ATTRIBUTE)) {
      attributes.putIfAbsent(SCORE, "INFINITY");
    }
    Element.Builder constraint = Element.builder("rsc_" + type.word()).attribute("id", id);
    if (subjects.size() > 2) {
      constraint.child(
          Element.of("resource_set", "id", draft.freeId(id + "-set"))
              .withChildren(
                  setOrder(draft).stream()
                      .map(member -> Element.of("resource_ref", "id", member))
                      .toList()));
    } else if (rule.isPresent()) {
      Element own =
          draft.replays()
              ? NodeAttributeRule.parseExported(rule.get(), id + "-rule")
              : NodeAttributeRule.parse(rule.get(), id + "-rule");
      for (String name : List.of(SCORE, SCORE_ATTRIBUTE, "role")) {
        String value = attributes.remove(name);
        own = value == null ? own : own.with(name, value);
      }
      constraint.attribute("rsc", subjects.getFirst()).child(draft.withFreeIds(own));
    } else {
      String second = subjects.getLast();
      constraint.attributes(
          type.subjects.getFirst(),
          subjects.getFirst(),
          type.subjects.getLast(),
          type == Type.LOCATION ? draft.node(second).attribute("uname", second) : second);
    }
    draft.put(Draft.CONSTRAINTS, constraint.attributes(attributes).build());
  }

  /**
   * In a {@code <resource_set>}, each resource follows the one before it. So "a with b with c"
   * becomes c, b, a. The list is not reversed in one case: a command file names a resource "on" or
   * similar, and needs "with" just to separate the names.
   */
  private List<String> setOrder(Draft draft) {
    if (type != Type.COLOCATION) {
      return subjects;
    }
    if (chain && !(draft.replays() && needsFillers())) {
      return subjects.reversed();
    }
    draft.note(
        "without 'with' the resources are a set, which means: "
            + String.join(" with ", subjects.reversed()));
    return subjects;
  }

  /**
   * Whether a command must put "with" or "then" between the names. Without these separators, the
   * parser would drop a resource named "on" or "with" as a connecting word.
   */
  public boolean needsFillers() {
    return !withoutFillers(subjects).equals(subjects);
  }

  /** Whether the rule has quotes, which a shell and a Systole command file parse differently. */
  public boolean hasQuotedValue() {
    return rule.filter(NodeAttributeRule::hasQuotes).isPresent();
  }

  /** The constraint's id if the user gives no {@code id} setting. */
  public String defaultId() {
    return CibFragments.pairId(type.word(), String.join("-", subjects));
  }

  private void check(Draft draft) throws AdminException {
    boolean ofResources = type == Type.COLOCATION || type == Type.ORDER;
    boolean fits =
        rule.isPresent()
            ? type == Type.LOCATION && subjects.size() == 1
            : subjects.size() == 2 || (ofResources && subjects.size() > 2);
    if (!fits) {
      throw AdminException.usage(
          "the arguments do not fit a constraint of the kind " + type.word(),
          "See: systole help constraint add");
    }
    List<String> resources = ofResources ? subjects : subjects.subList(0, 1);
    for (String id : resources) {
      if (draft.path(id).isEmpty()
          && draft.objects("tags").stream().noneMatch(tag -> tag.id().equals(id))) {
        Element _ = draft.resource(id);
      }
    }
    if (Set.copyOf(resources).size() < resources.size()) {
      throw AdminException.usage("a resource is named twice", "Name different resources.");
    }
    type.requireSettings(settings.keySet());
    EnumAttributeValidator.check(settings);
    checkScore(settings, rule.isPresent());
  }

  static void checkScore(Map<String, String> settings, boolean hasRule) throws AdminException {
    if (settings.containsKey(SCORE_ATTRIBUTE)) {
      if (!hasRule || settings.get(SCORE_ATTRIBUTE).isBlank()) {
        throw AdminException.usage(
            "score-attribute needs a rule and the name of a node attribute",
            "Write it as in: --rule 'defined pingd' score-attribute=pingd");
      }
      if (settings.containsKey(SCORE)) {
        throw AdminException.usage(
            "score and score-attribute exclude each other", "Give one of them.");
      }
    }
    if (!settings.getOrDefault(SCORE, "0").matches("[+-]?(INFINITY|[0-9]+)")) {
      throw new AdminException(
          Kind.INVALID_PARAMETER,
          "'" + settings.get(SCORE) + "' is no score",
          "Write a whole number, INFINITY or -INFINITY.");
    }
  }

  @Override
  public List<String> words() {
    return new CommandLineBuilder("constraint", "add", type.word())
        .add(subjectWords())
        .value("--rule", rule)
        .pairs("", Maps.filterEntries(settings, one -> !one.equals(Map.entry("id", defaultId()))))
        .list();
  }

  /**
   * The names for the command line. "with" or "then" goes between them in two cases. First, "a with
   * b with c" differs from the set "a b c". Second, the parser would take a resource named "on" in
   * "a on c" for a connecting word.
   */
  private List<String> subjectWords() {
    if (!needsFillers() && !(chain && type == Type.COLOCATION && subjects.size() > 2)) {
      return subjects;
    }
    String filler = type == Type.ORDER ? "then" : "with";
    return subjects.stream().flatMap(subject -> Stream.of(filler, subject)).skip(1).toList();
  }

  @Override
  public Set<String> creates() {
    return Set.of(settings.getOrDefault("id", defaultId()));
  }
}
