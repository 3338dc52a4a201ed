package io.systole.admin.options;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.cib.options.CibOption;
import io.systole.cib.options.OptionFacts;
import io.systole.cib.options.OptionScope;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Rows of the table of options, in its order. */
public record OptionList(ImmutableList<Entry> options) {

  /**
   * One option.
   *
   * @param type as in the metadata of an agent, such as {@code boolean}
   * @param defaultValue empty if the default depends on something else
   * @param since the version of Pacemaker that had it first
   * @param hasEffect false if it is only accepted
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
      boolean hasEffect) {}

  /**
   * Selects options.
   *
   * @param words scopes, and present or older names; none for all options
   */
  public static OptionList of(List<String> words) throws AdminException {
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
          .forEach(one -> entries.add(entry(scope, one.facts())));
    }
    return new OptionList(entries.build());
  }

  private static Entry entry(OptionScope scope, OptionFacts facts) {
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
        facts.obeyed());
  }
}
