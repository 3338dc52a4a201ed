package io.systole.refinement.tlc;

import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcValues;
import io.systole.conformance.tlc.TlcWorker;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tla2sany.semantic.FormalParamNode;
import tla2sany.semantic.OpDeclNode;
import tla2sany.semantic.OpDefNode;
import tlc2.tool.Action;
import tlc2.tool.StateVec;
import tlc2.tool.TLCState;
import tlc2.tool.impl.FastTool;
import tlc2.util.Context;
import tlc2.value.impl.LazyValue;
import tlc2.value.impl.Value;

/** The program that {@link TlcSpec} starts. It prints the state graph of a model. */
final class GraphWorker {

  private final FastTool tool;
  private final PrintStream out;
  private final Map<Long, Integer> numbers = new HashMap<>();
  private final List<TLCState> todo = new ArrayList<>();
  private final Map<String, Integer> labels = new HashMap<>();
  private final OpDeclNode[] variables;
  private final List<OpDefNode> watched = new ArrayList<>();

  private GraphWorker(FastTool tool, PrintStream out) {
    this.tool = tool;
    this.out = out;
    this.variables = TLCState.vars == null ? new OpDeclNode[0] : TLCState.vars.clone();
    Arrays.sort(variables, Comparator.comparing(variable -> variable.getName().toString()));
  }

  /**
   * The arguments are the folder, the module, the model, and operators to evaluate in each state.
   */
  public static void main(String[] arguments) {
    PrintStream out = TlcWorker.takeStandardOutput();
    GraphWorker worker = new GraphWorker(TlcWorker.load(arguments), out);
    for (int i = 3; i < arguments.length; i++) {
      worker.watched.add(TlcWorker.operator(worker.tool, arguments[i]));
    }
    worker.walk();
    out.flush();
  }

  private void walk() {
    if (tool.getImpliedTemporals().length > 0) {
      throw new IllegalStateException(
          "this model says what happens in the end; have that in a model without a graph");
    }
    StringBuilder names = new StringBuilder("V");
    Arrays.stream(variables).forEach(v -> names.append('\t').append(v.getName()));
    out.println(names);
    StateVec initial = tool.getInitStates();
    for (int i = 0; i < initial.size(); i++) {
      out.println("I\t" + number(initial.elementAt(i)));
      begins(initial.elementAt(i));
    }
    long steps = 0;
    Action[] actions = tool.getActions();
    int[] named = new int[actions.length];
    for (int i = 0; i < actions.length; i++) {
      named[i] = label(actions[i]);
    }
    for (int next = 0; next < todo.size(); next++) {
      TLCState state = todo.get(next);
      todo.set(next, TLCState.Empty);
      Set<String> edges = new LinkedHashSet<>();
      for (int i = 0; i < actions.length; i++) {
        StateVec after = next(actions[i], named[i], state);
        steps += after.size();
        for (int j = 0; j < after.size(); j++) {
          edges.add("\t" + named[i] + "\t" + number(after.elementAt(j)));
          steps(state, after.elementAt(j));
        }
      }
      if (edges.isEmpty() && tool.getModelConfig().getCheckDeadlock()) {
        out.println("X\tno step can be taken");
      }
      out.println("E\t" + next + String.join("", edges));
    }
    out.println(".\t" + steps);
  }

  // Checks of the model's properties. Each state and each step is checked once, when it is found.

  private void begins(TLCState state) {
    for (int i = 0; i < tool.getImpliedInits().length; i++) {
      if (!tool.isValid(tool.getImpliedInits()[i], state)) {
        out.println("X\t" + tool.getImpliedInitNames()[i]);
      }
    }
  }

  private void holds(TLCState state) {
    for (int i = 0; i < tool.getInvariants().length; i++) {
      if (!tool.isValid(tool.getInvariants()[i], state)) {
        out.println("X\t" + tool.getInvNames()[i]);
      }
    }
  }

  private void steps(TLCState from, TLCState to) {
    for (int i = 0; i < tool.getImpliedActions().length; i++) {
      if (!tool.isValid(tool.getImpliedActions()[i], from, to)) {
        out.println("X\t" + tool.getImpliedActNames()[i]);
      }
    }
  }

  private StateVec next(Action action, int label, TLCState state) {
    try {
      return tool.getNextStates(action, state);
    } catch (RuntimeException e) {
      out.println("U\t" + label + "\t" + TlcWorker.oneLine(e));
      out.flush();
      throw e;
    }
  }

  private int number(TLCState state) {
    long fingerprint = state.fingerPrint();
    Integer known = numbers.get(fingerprint);
    if (known != null) {
      return known;
    }
    StringBuilder line = new StringBuilder("S");
    for (OpDeclNode variable : variables) {
      line.append('\t').append(TlcValues.read((Value) state.lookup(variable.getName())));
    }
    out.println(line);
    int number = numbers.size();
    for (OpDefNode operator : watched) {
      Value value = (Value) tool.eval(operator.getBody(), Context.Empty, state);
      out.println("P\t" + operator.getName() + "\t" + TlcValues.read(value));
    }
    numbers.put(fingerprint, number);
    todo.add(state);
    holds(state);
    return number;
  }

  private int label(Action action) {
    OpDefNode definition = action.getOpDef();
    StringBuilder line = new StringBuilder("L\t").append(action.getName());
    for (FormalParamNode parameter :
        definition == null ? new FormalParamNode[0] : definition.getParams()) {
      line.append('\t')
          .append(parameter.getName())
          .append('\t')
          .append(argument(action, parameter));
    }
    Integer known = labels.get(line.toString());
    if (known != null) {
      return known;
    }
    out.println(line);
    int number = labels.size();
    labels.put(line.toString(), number);
    return number;
  }

  private Tla argument(Action action, FormalParamNode parameter) {
    Object value = action.con.lookup(parameter);
    if (value instanceof LazyValue lazy) {
      value = tool.eval(lazy.expr, lazy.con, TLCState.Empty);
    }
    if (!(value instanceof Value known)) {
      throw new IllegalStateException(
          "the parameter " + parameter.getName() + " of " + action.getName() + " has no value");
    }
    return TlcValues.read(known);
  }
}
