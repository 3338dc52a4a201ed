package io.systole.refinement.proof;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.conformance.tla.Tla;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntSupplier;

/**
 * The values of a proof's sorts and symbols in the two states {@code now} and {@code next}.
 *
 * <p>A state is a record with a field for each sort and symbol. A sort is a set of values, and a
 * relation a set of tuples. A function is the relation of its arguments and its result. A single
 * value stands for a tuple of one, and a truth value for a relation without arguments. Sorts, and
 * symbols that are no variables, are the union of both states.
 */
final class Structure {

  private static final int UNDEFINED = -1;

  /** The values of one symbol, by the indices of its arguments. */
  private final class Table {
    final String name;
    final Proof.Symbol symbol;
    final List<List<Tla>> parameters;
    int[] values = {};

    Table(String name, Proof.Symbol symbol) {
      this.name = name;
      this.symbol = symbol;
      this.parameters = symbol.parameters().stream().map(Structure.this::sort).toList();
    }

    void load(Tla.Function now, Tla.Function next) {
      int size = 1;
      for (List<Tla> sort : parameters) {
        size *= sort.size();
      }
      values = new int[size];
      Arrays.fill(values, symbol.isRelation() ? 0 : UNDEFINED);
      elements(now.get(name)).forEach(tuple -> put(0, items(tuple)));
      elements(next.get(name)).forEach(tuple -> put(1, items(tuple)));
      for (int value : values) {
        checkArgument(value != UNDEFINED, "%s lacks a value", name);
      }
    }

    void put(int state, List<Tla> row) {
      int first = symbol.isVariable() ? 1 : 0;
      int width = parameters.size() - first + (symbol.isRelation() ? 0 : 1);
      checkArgument(row.size() == width, "%s has the wrong length for %s", row, name);
      int at = symbol.isVariable() ? state : 0;
      for (int i = first; i < parameters.size(); i++) {
        at = at * parameters.get(i).size() + index(parameters.get(i), row.get(i - first));
      }
      int value = symbol.isRelation() ? 1 : index(sort(symbol.result()), row.getLast());
      boolean isFree = symbol.isRelation() || values[at] == UNDEFINED;
      checkArgument(isFree || values[at] == value, "%s has two values", name);
      values[at] = value;
    }

    int get(IntSupplier[] arguments) {
      int at = 0;
      for (int i = 0; i < arguments.length; i++) {
        at = at * parameters.get(i).size() + arguments[i].getAsInt();
      }
      return values[at];
    }

    int index(List<Tla> sort, Tla value) {
      int index = sort.indexOf(value);
      checkArgument(index >= 0, "%s of %s is not in its sort", value, name);
      return index;
    }
  }

  private final Map<String, List<Tla>> sorts = new HashMap<>();
  private final Map<String, Integer> constants = new HashMap<>();
  private final Map<String, Table> tables = new HashMap<>();
  private final List<String> openSorts;

  Structure(Proof proof) {
    enumerate("Bool", List.of("false", "true"));
    enumerate("State", List.of("now", "next"));
    proof.enumerations.forEach(this::enumerate);
    openSorts = proof.sorts.stream().filter(name -> !sorts.containsKey(name)).toList();
    openSorts.forEach(name -> sorts.put(name, new ArrayList<>()));
    proof.symbols.forEach((name, symbol) -> tables.put(name, new Table(name, symbol)));
  }

  /** Replaces both states. */
  void load(Tla.Function now, Tla.Function next) {
    for (String name : openSorts) {
      List<Tla> values = sort(name);
      values.clear();
      values.addAll(elements(now.get(name)));
      for (Tla value : elements(next.get(name))) {
        if (!values.contains(value)) {
          values.add(value);
        }
      }
      checkArgument(!values.isEmpty(), "the sort %s is empty", name);
    }
    tables.values().forEach(table -> table.load(now, next));
  }

  /** The values of a sort. The list changes with each {@link #load}. */
  List<Tla> sort(String name) {
    List<Tla> values = sorts.get(name);
    if (values == null) {
      throw new IllegalArgumentException("the proof has no sort " + name);
    }
    return values;
  }

  /** A declared symbol or a constant, applied to its arguments. */
  IntSupplier symbol(String name, IntSupplier[] arguments) {
    Table table = tables.get(name);
    if (table != null && table.parameters.size() == arguments.length) {
      return () -> table.get(arguments);
    }
    int constant = constants.getOrDefault(name, UNDEFINED);
    checkArgument(constant != UNDEFINED && arguments.length == 0, "cannot evaluate %s", name);
    return () -> constant;
  }

  /** The tuples in one field of a state. */
  static Set<Tla> elements(Tla field) {
    if (field instanceof Tla.Truth(boolean value)) {
      return value ? ImmutableSet.of(Tla.tuple()) : ImmutableSet.of();
    }
    return ((Tla.Elements) field).elements();
  }

  private void enumerate(String sort, List<String> names) {
    sorts.put(sort, names.stream().map(Tla::of).toList());
    names.forEach(name -> constants.put(name, names.indexOf(name)));
  }

  private static List<Tla> items(Tla tuple) {
    return tuple instanceof Tla.Function function && function.isTuple()
        ? function.pairs().values().asList()
        : ImmutableList.of(tuple);
  }
}
