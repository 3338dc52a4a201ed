package io.systole.refinement.trace;

import com.google.common.collect.ImmutableSet;
import io.systole.kernel.Machine;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Keeps a few steps of each kind out of many. */
final class StepSamples {
  private static final int PER_KIND = 24;

  /** The components of events and effects that distinguish their kinds. */
  private static final ImmutableSet<String> TELLING =
      ImmutableSet.of("message", "timer", "outcome", "cause", "reason");

  private final Random random = new Random(1);
  private final Map<String, List<Sample>> samples = new TreeMap<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private final Map<Class<?>, List<RecordComponent>> telling = new HashMap<>();

  /** A step, and how its machine answers another event in the state after it. */
  record Sample(
      NodeName node, Object pre, Object event, Step<?, ?> step, Consumer<Object> thenTake) {}

  /** The same machine, whose steps are sampled. */
  <S, E, F> Machine<S, E, F> watched(
      Machine<S, E, F> machine, Class<E> events, Function<S, NodeName> node) {
    return (state, event) -> {
      Step<S, F> step = machine.step(state, event);
      Consumer<Object> then =
          next -> {
            var _ = watched(machine, events, node).step(step.state(), events.cast(next));
          };
      add(new Sample(node.apply(state), state, event, step, then));
      return step;
    };
  }

  private void add(Sample sample) {
    Set<String> effects = new TreeSet<>();
    sample.step().effects().forEach(effect -> effects.add(kind(effect)));
    String kind = kind(sample.event()) + sample.step().refusal().map(Refusal::name) + effects;
    List<Sample> kept = samples.computeIfAbsent(kind, _ -> new ArrayList<>());
    int place = random.nextInt(counts.merge(kind, 1, Integer::sum));
    if (kept.size() < PER_KIND) {
      kept.add(sample);
    } else if (place < PER_KIND) {
      kept.set(place, sample);
    }
  }

  private String kind(Object value) {
    if (!(value instanceof Record)) {
      return value instanceof Enum<?> word ? word.name() : "";
    }
    StringBuilder kind = new StringBuilder(value.getClass().getSimpleName());
    for (RecordComponent component :
        telling.computeIfAbsent(value.getClass(), StepSamples::telling)) {
      try {
        kind.append(' ').append(kind(component.getAccessor().invoke(value)));
      } catch (ReflectiveOperationException e) {
        throw new LinkageError("events and effects are public records", e);
      }
    }
    return kind.toString();
  }

  private static List<RecordComponent> telling(Class<?> type) {
    return Stream.of(type.getRecordComponents())
        .filter(c -> TELLING.contains(c.getName()))
        .toList();
  }

  /** Delivers each event again, at once. */
  void repeatEvents() {
    byKind().stream()
        .flatMap(List::stream)
        .forEach(sample -> sample.thenTake().accept(sample.event()));
  }

  List<List<Sample>> byKind() {
    return samples.values().stream().<List<Sample>>map(List::copyOf).toList();
  }
}
