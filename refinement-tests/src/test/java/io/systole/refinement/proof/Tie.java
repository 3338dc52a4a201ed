package io.systole.refinement.proof;

import static com.google.common.base.Verify.verify;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.systole.conformance.tla.Tla;
import io.systole.refinement.tlc.StateGraph;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * Checks that each behaviour of a model is a behaviour of a proof's transition system. An edge must
 * leave the proof's state as it is, or satisfy {@code step}. Each distinct pair of states of the
 * proof is evaluated once.
 */
final class Tie {

  /**
   * The differences in form between a model and its proof.
   *
   * @param collected relations of the proof that keep every fact that a view has shown so far
   * @param late variables that may change in a second step, within the same edge
   */
  record Mapping(ImmutableList<String> collected, ImmutableList<String> late) {}

  /** The model does something that the proof does not allow. */
  static final class BrokenException extends Exception {
    BrokenException(String message) {
      super(message);
    }
  }

  private record Position(int state, Tla.Function proofState) {}

  private record Move(Tla.Function from, Tla.Function to) {}

  private final Proof proof;
  private final Mapping mapping;
  private final Structure structure;
  private final BooleanSupplier isInitial;
  private final BooleanSupplier keepsInvariant;
  private final ImmutableMap<String, BooleanSupplier> steps;
  private final Map<Move, Tla.Function> successors = new HashMap<>();
  private final Set<Move> checked = new HashSet<>();
  private final Set<String> taken = new TreeSet<>();

  Tie(Proof proof, Mapping mapping) {
    this.proof = proof;
    this.mapping = mapping;
    this.structure = new Structure(proof);
    Evaluator evaluator = new Evaluator(proof, structure);
    this.isInitial = evaluator.formula("(and axioms (initial now))");
    this.keepsInvariant = evaluator.formula("(and axioms (invariant next))");
    this.steps = ImmutableMap.copyOf(Maps.transformValues(proof.steps(), evaluator::formula));
  }

  void check(ModelViews model) throws BrokenException {
    for (Tla subject : model.subjects()) {
      follow(model, subject);
    }
  }

  /** The steps of the proof that no edge has needed so far. */
  Set<String> untaken() {
    return Sets.difference(steps.keySet(), taken);
  }

  /** How many distinct changes of the proof's state were evaluated. */
  int evaluated() {
    return checked.size();
  }

  private void follow(ModelViews model, Tla subject) throws BrokenException {
    StateGraph graph = model.graph();
    Deque<Position> todo = new ArrayDeque<>();
    for (int state : graph.initial()) {
      Tla.Function first = model.view(state, subject);
      structure.load(first, first);
      if (!isInitial.getAsBoolean()) {
        throw new BrokenException("no initial state of the proof: " + first);
      }
      todo.add(new Position(state, first));
    }
    Set<Position> found = new HashSet<>(todo);
    while (!todo.isEmpty()) {
      Position from = todo.remove();
      for (long edge : graph.rawEdges(from.state())) {
        Move shown = new Move(from.proofState(), model.view((int) edge, subject));
        Move move = new Move(from.proofState(), successors.computeIfAbsent(shown, this::collect));
        if (!move.from().equals(move.to()) && checked.add(move) && !isAllowed(move)) {
          throw new BrokenException(
              "%s is no step of the proof for %s\nafter %s\nfrom %s\nto %s"
                  .formatted(
                      graph.labels().get(StateGraph.label(edge)),
                      subject,
                      graph.wayTo(from.state()),
                      move.from(),
                      Sets.difference(
                          move.to().pairs().entrySet(), move.from().pairs().entrySet())));
        }
        Position to = new Position((int) edge, move.to());
        if (found.add(to)) {
          todo.add(to);
        }
      }
    }
  }

  private Tla.Function collect(Move shown) {
    Tla.Function to = shown.to();
    for (String name : mapping.collected()) {
      to = united(to, shown.from(), name);
    }
    return to;
  }

  private boolean isAllowed(Move move) {
    // The invariant follows from the proof. It fails if Z3 and the evaluator disagree.
    boolean allowed = isOneStep(move) || isTwoSteps(move);
    verify(!allowed || keepsInvariant.getAsBoolean(), "a step breaks the invariant: %s", move);
    return allowed;
  }

  private boolean isOneStep(Move move) {
    structure.load(move.from(), move.to());
    Optional<String> step =
        steps.entrySet().stream()
            .filter(entry -> entry.getValue().getAsBoolean())
            .map(Map.Entry::getKey)
            .findFirst();
    step.ifPresent(taken::add);
    return step.isPresent();
  }

  private boolean isTwoSteps(Move move) {
    Tla.Function between = move.to();
    for (String name : mapping.late()) {
      between = between.with(name, move.from().get(name));
    }
    // The late variables may name values that only the first state has.
    for (Tla field : move.from().pairs().keySet()) {
      String name = ((Tla.Text) field).value();
      Proof.Symbol symbol = proof.symbols.get(name);
      if (symbol == null || !symbol.isVariable()) {
        between = united(between, move.from(), name);
      }
    }
    return isOneStep(new Move(move.from(), between)) && isOneStep(new Move(between, move.to()));
  }

  private static Tla.Function united(Tla.Function state, Tla.Function other, String name) {
    Set<Tla> own = Structure.elements(state.get(name));
    Set<Tla> more = Structure.elements(other.get(name));
    return own.containsAll(more) ? state : state.with(name, Tla.set(Sets.union(own, more)));
  }
}
