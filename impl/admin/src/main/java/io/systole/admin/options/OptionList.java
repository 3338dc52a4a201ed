package io.systole.admin.options;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.CibAccess;
import io.systole.admin.cib.SavedCib;
import io.systole.admin.edits.SetOptions;
import io.systole.admin.settings.EffectiveSettings;
import io.systole.admin.settings.Setting;
import io.systole.admin.view.CibQuestion;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionDefinition;
import io.systole.cib.options.OptionScope;
import io.systole.xml.Element;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Selected rows of the table of options, in the table's order. */
public record OptionList(ImmutableList<Entry> options) {

  /**
   * One option.
   *
   * @param type the type as in the metadata of an agent, such as {@code boolean}
   * @param defaultValue empty if the default depends on something else
   * @param since the version of Pacemaker that introduced the option
   * @param hasEffect false if the option is accepted but ignored
   * @param present the current value; empty if no CIB was read, or if each fence device has its own
   */
  public record Entry(
      OptionScope scope,
      String name,
      String type,
      String meaning,
      Optional<String> defaultValue,
      String defaultInWords,
      String allowedInWords,
      ImmutableList<String> choices,
      OptionalLong minimum,
      Optional<String> unit,
      ImmutableList<String> olderNames,
      String since,
      boolean deprecated,
      boolean hasEffect,
      Optional<Present> present) {}

  /**
   * The value of a cluster option, a resource default or an operation default in a CIB.
   *
   * @param value empty if the option is not set, so that the default applies
   * @param origin where the value is set, as readable text
   */
  public record Present(Optional<String> value, String origin) {}

  /**
   * Selects options.
   *
   * @param words scopes, and current or older names of options; empty for all options
   */
  public static OptionList of(List<String> words) throws AdminException {
    return of(words, (_, _) -> Optional.empty());
  }

  /** Selects options with their values. A user with access lists gets only readable values. */
  public static OptionList of(List<String> words, CibAccess access) throws AdminException {
    Element cib = access.query("");
    boolean restricted = access.askIfRestricted(new CibQuestion.Extent()).isPresent();
    EffectiveSettings settings = new EffectiveSettings(cib, SavedCib.now(cib));
    Map<OptionScope, List<Setting>> given = new EnumMap<>(OptionScope.class);
    for (SetOptions.Scope scope : SetOptions.Scope.values()) {
      given.put(scope.options(), settings.ofSection(scope.section(), scope.kind()));
    }
    return of(
        words,
        (scope, facts) ->
            Optional.ofNullable(given.get(scope))
                .map(all -> present(facts, all))
                .filter(one -> !restricted || one.value().isPresent()));
  }

  private static OptionList of(
      List<String> words, BiFunction<OptionScope, OptionDefinition, Optional<Present>> values)
      throws AdminException {
    Set<String> known = new TreeSet<>();
    for (OptionScope scope : OptionScope.values()) {
      known.add(scope.word());
      known.addAll(scope.names().keySet());
    }
    for (String word : words) {
      if (!known.contains(word)) {
        throw AdminException.noSuch("option", word, known);
      }
    }
    ImmutableList.Builder<Entry> entries = ImmutableList.builder();
    for (OptionScope scope : OptionScope.values()) {
      List<CibOption> named = words.stream().map(scope::find).flatMap(Optional::stream).toList();
      scope.options().stream()
          .filter(one -> words.isEmpty() || words.contains(scope.word()) || named.contains(one))
          .forEach(one -> entries.add(entry(scope, one.facts(), values.apply(scope, one.facts()))));
    }
    return new OptionList(entries.build());
  }

  private static Present present(OptionDefinition facts, List<Setting> given) {
    return Stream.concat(Stream.of(facts.word()), facts.olderNames().stream())
        .flatMap(name -> given.stream().filter(one -> one.name().equals(name)))
        .findFirst()
        .map(one ->
            new Present(
                Optional.of(one.value()),
                (one.name().equals(facts.word()) ? "" : "as " + one.name() + ", ") + one.origin()))
        .orElse(new Present(Optional.empty(), ""));
  }

  private static Entry entry(OptionScope scope, OptionDefinition facts, Optional<Present> present) {
    return new Entry(
        scope,
        facts.word(),
        facts.type().fieldName(),
        facts.meaning(),
        Optional.of(facts.standard()).filter(_ -> facts.standardInWords().isEmpty()),
        facts.standardForPeople(),
        facts.allowed(),
        facts.choices(),
        facts.least(),
        facts.unit(),
        facts.olderNames(),
        facts.since(),
        facts.outworn(),
        facts.obeyed(),
        present);
  }
}
