package io.systole.refinement.alphabet;

import static java.util.Objects.requireNonNull;

import io.systole.conformance.binding.NodeNumbering;
import io.systole.conformance.binding.RecordToTlaConverter;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.Machine;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.refinement.graph.Composition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * A model in which any event may reach one machine in any state. The specification's operators
 * {@code Events} and {@code InBounds} give the alphabet and the bounds, so that they are written
 * once. All steps are the code's.
 */
public final class AlphabetComposition implements Composition<AlphabetComposition.World> {

  /** The nodes of all alphabets. The machine is that of the first. */
  public static final NodeNumbering NAMES = NodeNumbering.count(5);

  private static final RecordToTlaConverter VALUES = new RecordToTlaConverter(NAMES);
  private static final Tla NOTHING = Tla.tuple();

  private final World initial;
  private final Map<Tla, List<Move>> moves = new HashMap<>();
  private final Set<String> seen = new TreeSet<>();

  /** The specification's variables. */
  public record World(Tla node, Tla does) {}

  /** A machine with its first state. */
  public record Subject<S, E, F>(Machine<S, E, F> machine, S initial, Class<E> events) {}

  /** The operators of a model. */
  @FunctionalInterface
  public interface Operators {
    Tla evaluate(String operator, Tla... arguments) throws TlcException;
  }

  private record Move(Map<String, Tla> label, World next) {}

  /** Takes all steps at once, while TLC is open for questions about the bounds. */
  public <S, E, F> AlphabetComposition(Subject<S, E, F> subject, Operators spec)
      throws TlcException {
    Map<Tla.Function, E> alphabet = new LinkedHashMap<>();
    for (Tla event : ((Tla.Elements) spec.evaluate("Events")).elements()) {
      alphabet.put((Tla.Function) event, new RecordReader(NAMES).read(event, subject.events()));
    }
    initial = new World(VALUES.of(subject.initial()), NOTHING);
    Map<Tla, S> states = new HashMap<>(Map.of(initial.node(), subject.initial()));
    Deque<Tla> todo = new ArrayDeque<>(states.keySet());
    while (!todo.isEmpty()) {
      Tla node = todo.remove();
      S state = requireNonNull(states.get(node));
      List<Move> from = new ArrayList<>();
      moves.put(node, from);
      if (spec.evaluate("InBounds", node).equals(Tla.of(false))) {
        continue;
      }
      alphabet.forEach((value, event) -> {
        Step<S, F> step = subject.machine().step(state, event);
        Tla next = step.state().equals(state) ? node : VALUES.of(step.state());
        if (states.putIfAbsent(next, step.state()) == null) {
          todo.add(next);
        }
        Tla outcome = Tla.of(step.refusal().map(Refusal::name).orElse("Taken"));
        from.add(
            new Move(
                Composition.arguments("e", value, "kind", value.get("type"), "o", outcome),
                new World(next, VALUES.of(step.effects()))));
        seen.add(event.getClass().getName());
        step.effects().forEach(effect -> seen.add(effect.getClass().getName()));
      });
    }
  }

  /** The records of a sealed interface that no step of these models has. */
  public static List<String> unused(Class<?> sealed, Collection<AlphabetComposition> models) {
    return RecordReader.variants(sealed)
        .filter(one -> models.stream().noneMatch(model -> model.seen.contains(one.getName())))
        .map(Class::getSimpleName)
        .toList();
  }

  @Override
  public World initial() {
    return initial;
  }

  @Override
  public void moves(World world, Moves<World> to) {
    if (world.does().equals(NOTHING)) {
      requireNonNull(moves.get(world.node()))
          .forEach(move -> to.may("Happens", move.label(), move.next()));
    } else {
      to.may("EffectsCarriedOut", Composition.arguments(), new World(world.node(), NOTHING));
    }
  }

  @Override
  public Map<String, Tla> variables(World world) {
    return Map.of("node", world.node(), "does", world.does());
  }
}
