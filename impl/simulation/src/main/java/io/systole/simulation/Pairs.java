package io.systole.simulation;

import com.google.common.collect.ImmutableSortedSet;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the pairs of two features, and of a feature and a type of event. */
final class Pairs {

  private Pairs() {}

  /** The pairs of a run. */
  static ImmutableSortedSet<String> of(Set<Feature> features, Set<Event.Type> events) {
    ImmutableSortedSet.Builder<String> pairs = ImmutableSortedSet.naturalOrder();
    among(features).forEach(two -> pairs.add(name(two.getFirst(), two.getLast())));
    for (Feature one : features) {
      events.forEach(event -> pairs.add(name(one, event)));
    }
    return pairs.build();
  }

  /** All pairs that some run can have. */
  static ImmutableSortedSet<String> possible() {
    ImmutableSortedSet.Builder<String> pairs = ImmutableSortedSet.naturalOrder();
    Set<List<Feature>> ofFeatures = ofFeatures();
    ofFeatures.forEach(two -> pairs.add(name(two.getFirst(), two.getLast())));
    for (Feature one : Feature.ALL) {
      for (Event.Type event : Event.Type.values()) {
        if (event.needs().isEmpty()
            || event.needs().stream()
                .anyMatch(need -> need == one || ofFeatures.contains(sorted(one, need)))) {
          pairs.add(name(one, event));
        }
      }
    }
    return pairs.build();
  }

  /** All pairs of features that some layout has, each in the order of their declaration. */
  static Set<List<Feature>> ofFeatures() {
    return among(Feature.ALL).stream()
        .filter(two -> Feature.complete(two).isPresent())
        .collect(Collectors.toCollection(LinkedHashSet::new));
  }

  static List<List<Feature>> among(Collection<Feature> features) {
    return features.stream()
        .flatMap(one ->
            features.stream()
                .filter(other -> one.compareTo(other) < 0)
                .map(other -> List.of(one, other)))
        .toList();
  }

  static String name(Feature feature, Event.Type event) {
    return feature.word() + " at " + event.word();
  }

  private static String name(Feature one, Feature other) {
    return one.word() + " with " + other.word();
  }

  private static List<Feature> sorted(Feature one, Feature other) {
    return Stream.of(one, other).sorted().toList();
  }
}
