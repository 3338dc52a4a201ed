package io.systole.conformance;

import com.google.common.collect.ImmutableList;
import io.systole.conformance.tla.Tla;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Replaces the large numbers in a traced step, such as view ids, by smaller numbers in the same
 * order. The model checker TLC has only 32 bits, and the specifications need only the order.
 */
final class LargeNumberReplacer {

  private static final long LARGE = 1L << 30;

  private LargeNumberReplacer() {}

  static ImmutableList<Tla> ranked(Tla... values) {
    TreeSet<Long> large = new TreeSet<>();
    Stream.of(values).forEach(value -> collect(value, large));
    return Stream.of(values)
        .map(value -> large.isEmpty() ? value : ranked(value, large))
        .collect(ImmutableList.toImmutableList());
  }

  private static void collect(Tla value, Set<Long> large) {
    switch (value) {
      case Tla.Num(long number) when number >= LARGE -> large.add(number);
      case Tla.Elements set -> set.elements().forEach(element -> collect(element, large));
      case Tla.Function function ->
          function
              .pairs()
              .forEach((key, at) -> {
                collect(key, large);
                collect(at, large);
              });
      case Tla.Num _, Tla.Text _, Tla.Truth _ -> {}
    }
  }

  private static Tla ranked(Tla value, SortedSet<Long> large) {
    return switch (value) {
      case Tla.Num(long number) when number >= LARGE ->
          Tla.of(LARGE + large.headSet(number).size());
      case Tla.Elements set ->
          Tla.set(set.elements().stream().map(element -> ranked(element, large)).toList());
      case Tla.Function function -> {
        TreeMap<Tla, Tla> pairs = new TreeMap<>();
        function.pairs().forEach((key, at) -> pairs.put(ranked(key, large), ranked(at, large)));
        yield Tla.function(pairs);
      }
      case Tla.Num _, Tla.Text _, Tla.Truth _ -> value;
    };
  }
}
