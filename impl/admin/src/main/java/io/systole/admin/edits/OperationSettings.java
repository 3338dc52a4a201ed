package io.systole.admin.edits;

import static com.google.common.collect.ImmutableSet.toImmutableSet;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.admin.cib.NameValueArguments;
import io.systole.agents.AgentMetadata;
import io.systole.cib.options.FailurePolicy;
import io.systole.cib.options.OperationOption;
import io.systole.cib.options.OptionScope;
import io.systole.cib.options.SetKind;
import io.systole.cib.values.Values;
import io.systole.kernel.Task;
import io.systole.scheduler.state.Role;
import io.systole.xml.Element;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An operation as people write it: {@code monitor interval=10s timeout=20s}.
 *
 * @param values the settings; an empty value removes one. Names that begin with {@code OCF_} are
 *     parameters for the agent
 */
public record OperationSettings(String name, ImmutableMap<String, String> values) {

  private static final ImmutableSet<String> ATTRIBUTES =
      ImmutableSet.of(
          "interval",
          "timeout",
          "role",
          "on-fail",
          "enabled",
          "start-delay",
          "interval-origin",
          "record-pending",
          "description");

  /** The settings that are written as meta-attributes, so that Pacemaker's schema accepts them. */
  private static final ImmutableSet<String> META =
      FailurePolicy.OPTIONS.stream().map(OperationOption::word).collect(toImmutableSet());

  private static final Set<String> SETTINGS = Sets.union(ATTRIBUTES, META);
  private static final ImmutableSet<String> OF_ALL_AGENTS =
      ImmutableSet.of("start", "stop", "monitor");
  private static final String OPERATIONS = "operations";
  private static final String DEFAULT_INTERVAL = "60s";

  public static OperationSettings parse(String text) throws AdminException {
    List<String> words = Splitter.on(' ').omitEmptyStrings().splitToList(text);
    if (words.isEmpty() || words.getFirst().contains("=")) {
      throw AdminException.usage(
          "'" + text + "' names no operation",
          "Write it as in 'monitor interval=10s timeout=20s'.");
    }
    return new OperationSettings(
        words.getFirst(), NameValueArguments.parse(words.subList(1, words.size())));
  }

  public static OperationSettings of(Element op) {
    return new OperationSettings(
        op.attribute("name", ""),
        ImmutableMap.<String, String>builder()
            .putAll(new TreeMap<>(Maps.filterKeys(op.attributes(), ATTRIBUTES::contains)))
            .putAll(Maps.filterKeys(NameValueArguments.of(op, SetKind.OPTIONS), META::contains))
            .putAll(
                Maps.filterKeys(
                    NameValueArguments.of(op, SetKind.PARAMETERS), OperationSettings::isParameter))
            .buildOrThrow());
  }

  public static List<Element> all(Element primitive) {
    return primitive.child(OPERATIONS).map(Element::children).orElse(ImmutableList.of());
  }

  @Override
  public String toString() {
    return String.join(" ", new CommandLineBuilder(name).pairs("", values).list());
  }

  void check(Optional<AgentMetadata> agent) throws AdminException {
    UnicodeLookalikes.refuse(Maps.filterKeys(values, key -> !key.equals("description")));
    if (agent.isPresent() && !OF_ALL_AGENTS.contains(name) && !agent.get().hasAction(name)) {
      throw AdminException.noSuch(
          "operation",
          name,
          Stream.concat(
                  OF_ALL_AGENTS.stream(),
                  agent.get().actions().stream().map(AgentMetadata.Action::name))
              .toList());
    }
    Map<String, String> own = Maps.filterKeys(values, key -> !isParameter(key));
    for (String key : own.keySet()) {
      if (!SETTINGS.contains(key)) {
        throw AdminException.noSuch("setting of operations", key, SETTINGS);
      }
    }
    OptionValidator.requirePlausible(OptionScope.OPERATION, own);
    EnumAttributeValidator.check(own);
  }

  /** Applies these settings to the primitive's {@code <op>} of this name and role, or adds one. */
  Element setIn(Draft draft, Element primitive) throws AdminException {
    Optional<Element> meant = meant(primitive);
    if (meant.isEmpty()) {
      return addTo(draft, primitive);
    }
    Element written = written(draft, meant.get());
    return withAll(
        primitive,
        all(primitive).stream().map(op -> op.equals(meant.get()) ? written : op).toList());
  }

  Element addTo(Draft draft, Element primitive) throws AdminException {
    String role = values.getOrDefault("role", "");
    Element op =
        Element.of(
            "op",
            "id",
            draft.freeId(
                primitive.id()
                    + "-"
                    + name
                    + (role.isEmpty() ? "" : "-" + Ascii.toLowerCase(role))),
            "name",
            name,
            "interval",
            Task.of(name) == Task.MONITOR ? DEFAULT_INTERVAL : "0s");
    return withAll(
        primitive, Stream.concat(all(primitive).stream(), Stream.of(written(draft, op))).toList());
  }

  Element removeFrom(Element primitive) throws AdminException {
    Element meant =
        meant(primitive)
            .filter(op -> !values.containsKey("interval") || hasInterval(op))
            .orElseThrow(() ->
                new AdminException(
                    Kind.NO_SUCH,
                    primitive.id() + " has no operation '" + this + "'",
                    listing(all(primitive))));
    return withAll(primitive, all(primitive).stream().filter(op -> !op.equals(meant)).toList());
  }

  private Optional<Element> meant(Element primitive) throws AdminException {
    List<Element> found = all(primitive).stream().filter(this::isLike).toList();
    if (found.size() <= 1) {
      return found.stream().findFirst();
    }
    return Optional.of(
        found.stream()
            .filter(this::hasInterval)
            .findFirst()
            .orElseThrow(() ->
                new AdminException(
                    Kind.MULTIPLE,
                    primitive.id() + " has several operations '" + name + "'",
                    "Name one by its interval, or use --add-op. " + listing(found))));
  }

  /** Whether {@code op} has the same name and role. "Master" and "Promoted" are the same role. */
  boolean isLike(Element op) {
    return op.attribute("name", "").equals(name)
        && Role.parse(op.attribute("role", "")).equals(Role.parse(values.getOrDefault("role", "")));
  }

  private boolean hasInterval(Element op) {
    return values.containsKey("interval")
        && Values.millis(op.attribute("interval", ""))
            .equals(Values.millis(values.getOrDefault("interval", "")));
  }

  private static String listing(List<Element> ops) {
    return ops.isEmpty()
        ? "It has none."
        : "There are: "
            + Joiner.on("; ").join(ops.stream().map(OperationSettings::of).toList())
            + ".";
  }

  private Element written(Draft draft, Element op) throws AdminException {
    Element result =
        new SettingWriter(draft, op, SetKind.PARAMETERS)
            .write(Maps.filterKeys(values, OperationSettings::isParameter));
    result =
        new SettingWriter(draft, result, SetKind.OPTIONS)
            .write(Maps.filterKeys(values, META::contains));
    for (Map.Entry<String, String> pair :
        Maps.filterKeys(values, key -> !isParameter(key)).entrySet()) {
      result =
          pair.getValue().isEmpty() || META.contains(pair.getKey())
              ? result.without(pair.getKey())
              : result.with(pair.getKey(), pair.getValue());
    }
    return result;
  }

  static Element withAll(Element primitive, List<Element> ops) {
    int at = Iterables.indexOf(primitive.children(), child -> child.is(OPERATIONS));
    return at < 0
        ? primitive.plus(Element.of(OPERATIONS).withChildren(ops))
        : primitive.withChild(at, primitive.children().get(at).withChildren(ops));
  }

  private static boolean isParameter(String name) {
    return name.startsWith("OCF_");
  }
}
