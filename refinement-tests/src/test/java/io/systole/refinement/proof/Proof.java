package io.systole.refinement.proof;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static com.google.common.collect.ImmutableMap.toImmutableMap;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import io.systole.refinement.spec.Specs;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A transition system in SMT-LIB, with an inductive invariant.
 *
 * <p>The text declares the states {@code now} and {@code next}. It defines {@code axioms}, {@code
 * step} as a disjunction, and {@code initial}, {@code invariant} and {@code safe} of a state. It
 * asserts nothing, so all its premises have names.
 */
final class Proof {

  /** A declared function or relation. It is a variable if its first parameter is a state. */
  record Symbol(ImmutableList<String> parameters, String result) {
    boolean isVariable() {
      return parameters.indexOf("State") == 0;
    }

    boolean isRelation() {
      return result.equals("Bool");
    }
  }

  record Definition(ImmutableList<Term> parameters, Term body) {}

  private final ImmutableList<Term> commands;
  final List<String> sorts = new ArrayList<>();
  final Map<String, Symbol> symbols = new LinkedHashMap<>();
  final Map<String, Definition> definitions = new LinkedHashMap<>();

  /** The sorts with a fixed list of values. */
  final Map<String, ImmutableList<String>> enumerations = new LinkedHashMap<>();

  Proof(String text) {
    commands = Term.parse(text);
    for (Term command : commands) {
      switch (command.head()) {
        case "declare-const" -> {}
        case "declare-sort" -> sorts.add(command.get(1).symbol());
        case "declare-datatype" -> enumerations.put(command.get(1).symbol(), heads(command.get(2)));
        case "declare-fun" ->
            symbols.put(
                command.get(1).symbol(),
                new Symbol(heads(command.get(2)), command.get(3).symbol()));
        case "define-fun" ->
            definitions.put(
                command.get(1).symbol(), new Definition(command.get(2).items(), command.get(4)));
        default -> throw new IllegalArgumentException("a proof may not contain " + command);
      }
    }
  }

  /** Reads a file below the folder of the specifications. */
  static Proof read(String file) throws IOException {
    return new Proof(Files.readString(Specs.FOLDER.resolve(file)));
  }

  /** The disjuncts of {@code step}, each under the name of the definition that it applies. */
  ImmutableMap<String, Term> steps() {
    return definition("step").body().arguments().stream()
        .collect(
            toImmutableMap(
                step -> (step.head().equals("exists") ? step.get(2) : step).head(), step -> step));
  }

  /** The names of the guards and assumptions. */
  ImmutableList<String> premises() {
    return definitions.keySet().stream()
        .filter(name -> name.startsWith("guard.") || name.startsWith("assume."))
        .collect(toImmutableList());
  }

  /** Whether a definition is {@code used}, or depends on it. */
  boolean uses(String name, String used) {
    return name.equals(used)
        || (definitions.containsKey(name)
            && definition(name).body().symbols().anyMatch(symbol -> uses(symbol, used)));
  }

  /** The proof with another body for one definition. */
  Proof with(String name, String body) {
    String old = definition(name).body() + ")";
    StringBuilder text = new StringBuilder();
    for (Term command : commands) {
      String line = command.toString();
      boolean replaced = command.get(1).symbol().equals(name);
      text.append(replaced ? line.substring(0, line.lastIndexOf(old)) + body + ")" : line);
    }
    return new Proof(text.toString());
  }

  Definition definition(String name) {
    Definition definition = definitions.get(name);
    if (definition == null) {
      throw new IllegalArgumentException("the proof does not define " + name);
    }
    return definition;
  }

  /** The text for Z3. It is printed from the same terms that {@link Evaluator} reads. */
  String text() {
    return commands.stream().map(Term::toString).collect(Collectors.joining("\n"));
  }

  private static ImmutableList<String> heads(Term list) {
    return list.items().stream().map(Term::head).collect(toImmutableList());
  }
}
