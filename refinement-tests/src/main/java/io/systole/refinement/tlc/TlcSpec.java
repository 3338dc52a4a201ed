package io.systole.refinement.tlc;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.Fork;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Runs the model checker TLC on a TLA+ specification. It can check the properties, build the state
 * graph, or evaluate operators. Each run has its own JVM, so callers need not deal with TLC's
 * static state, folders and classes.
 *
 * @param folder the root module's folder; TLC looks for other modules there first
 * @param module the root module's name
 * @param model the name of TLC's {@code .cfg} file, without the extension
 * @param libraries further folders in which TLC looks for modules
 */
public record TlcSpec(Path folder, String module, String model, ImmutableList<Path> libraries) {

  /**
   * Checks all invariants and properties of the model.
   *
   * @param workers how many threads search; with more than one the behaviour that is shown for a
   *     violation may not be a shortest one
   */
  public TlcResult check(int workers) throws TlcException {
    return check(checking(workers, /* brief= */ false));
  }

  /** Checks in one thread. For a check of seconds, it is about twice as fast as {@code check}. */
  public TlcResult checkBriefly() throws TlcException {
    return check(checking(1, /* brief= */ true));
  }

  private Fork.Order checking(int workers, boolean brief) {
    return order(
        tlc2.TLC.class,
        brief,
        "-workers",
        Integer.toString(workers),
        "-metadir",
        Fork.METADIR,
        "-config",
        model + ".cfg",
        module);
  }

  private TlcResult check(Fork.Order order) throws TlcException {
    try (Fork fork = Fork.start(order);
        BufferedReader lines = fork.output()) {
      return TlcResult.read(lines.lines().collect(ImmutableList.toImmutableList()));
    } catch (IOException e) {
      throw new TlcException("could not check " + this, e);
    }
  }

  /**
   * The result of exploring a model.
   *
   * @param graph all states and all edges, each with its action's name and parameters
   * @param steps the number of steps, including duplicates that the graph has as one edge
   * @param violated the invariants and action properties that do not hold
   * @param values maps each requested operator's name to its values, one per state
   */
  public record Walk(
      StateGraph graph,
      long steps,
      ImmutableSortedSet<String> violated,
      ImmutableListMultimap<String, Tla> values) {}

  /** Explores all states of the model, and checks its invariants and action properties. */
  public Walk walk() throws TlcException {
    return walk(Watch.NONE);
  }

  /**
   * Explores the model until {@code watch} ends the exploration.
   *
   * @throws TlcException if an action is undefined in some state; the message names the action
   */
  public Walk walk(Watch watch) throws TlcException {
    return walk(watch, ImmutableList.of());
  }

  /** Explores the whole model, and evaluates the named parameterless operators in each state. */
  public Walk walkAndTell(ImmutableList<String> operators) throws TlcException {
    return walk(Watch.NONE, operators);
  }

  private Walk walk(Watch watch, ImmutableList<String> operators) throws TlcException {
    try (Fork fork = Fork.start(walking(operators));
        BufferedReader lines = fork.output()) {
      return readGraph(lines, watch)
          .orElseThrow(() -> new TlcException("TLC failed on " + this + ":\n" + errors(fork)));
    } catch (IOException e) {
      throw new TlcException("could not walk the graph of " + this, e);
    }
  }

  /** Explores the whole model, and caches the result in {@code file} so that TLC runs once. */
  public Walk walkKeptIn(Path file) throws TlcException {
    try {
      if (!Files.exists(file)) {
        keep(file);
      }
      try (BufferedReader lines = Files.newBufferedReader(file)) {
        return readGraph(lines, Watch.NONE)
            .orElseThrow(() -> new TlcException(file + " is no whole graph: remove it"));
      }
    } catch (IOException e) {
      throw new TlcException("could not keep the graph of " + this + " in " + file, e);
    }
  }

  private void keep(Path file) throws IOException, TlcException {
    Path beside = Objects.requireNonNull(file.toAbsolutePath().getParent());
    Path part = Files.createTempFile(Files.createDirectories(beside), "graph", ".part");
    try (Fork fork = Fork.start(walking(ImmutableList.of()))) {
      Files.copy(fork.process().getInputStream(), part, StandardCopyOption.REPLACE_EXISTING);
      if (fork.process().onExit().join().exitValue() != 0) {
        throw new TlcException("TLC failed on " + this + ":\n" + errors(fork));
      }
      Files.move(part, file, StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(part);
    }
  }

  private Fork.Order walking(ImmutableList<String> operators) {
    String[] arguments =
        Stream.concat(
                Stream.of(folder.toAbsolutePath().toString(), module, model), operators.stream())
            .toArray(String[]::new);
    return order(GraphWorker.class, /* brief= */ false, arguments);
  }

  private static String errors(Fork fork) {
    try {
      return fork.errors();
    } catch (IOException e) {
      return "what it wrote of it can't be read: " + e;
    }
  }

  /** Parses the output of {@code GraphWorker} into a graph; empty if it is truncated. */
  private Optional<Walk> readGraph(BufferedReader lines, Watch watch)
      throws IOException, TlcException {
    List<Label> labels = new ArrayList<>();
    List<Integer> numbers = new ArrayList<>();
    StateGraph graph = new StateGraph(ImmutableList.of());
    TreeSet<String> violated = new TreeSet<>();
    ImmutableListMultimap.Builder<String, Tla> values = ImmutableListMultimap.builder();
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      String[] parts = line.split("\t", -1);
      switch (parts[0]) {
        case "V" -> graph = new StateGraph(tail(parts, 1));
        case "L" -> labels.add(label(parts));
        case "S" -> numbers.add(graph.add(tail(parts, 1)));
        case "I" -> graph.addInitial(numbers.get(Integer.parseInt(parts[1])));
        case "P" -> values.put(parts[1], Tla.parse(parts[2]));
        case "X" -> violated.add(parts[1]);
        case "E" -> {
          int state = numbers.get(Integer.parseInt(parts[1]));
          graph.addEdges(state, edges(parts, labels));
          if (!watch.goesOn(graph, state)) {
            return Optional.of(
                new Walk(
                    graph, graph.edgeCount(), ImmutableSortedSet.copyOf(violated), values.build()));
          }
        }
        case "U" ->
            throw new TlcException(
                labels.get(Integer.parseInt(parts[1])) + " is not defined: " + parts[2]);
        case "." -> {
          return Optional.of(
              new Walk(
                  graph,
                  Long.parseLong(parts[1]),
                  ImmutableSortedSet.copyOf(violated),
                  values.build()));
        }
        default -> throw new TlcException("the worker said: " + line);
      }
    }
    return Optional.empty();
  }

  private static ImmutableList<String> tail(String[] parts, int from) {
    return ImmutableList.copyOf(parts).subList(from, parts.length);
  }

  private static Label label(String[] parts) {
    TreeMap<String, String> arguments = new TreeMap<>();
    for (int i = 2; i < parts.length; i += 2) {
      arguments.put(parts[i], parts[i + 1]);
    }
    return new Label(parts[1], ImmutableSortedMap.copyOfSorted(arguments));
  }

  private static List<StateGraph.Edge> edges(String[] parts, List<Label> labels) {
    List<StateGraph.Edge> edges = new ArrayList<>();
    for (int i = 2; i < parts.length; i += 2) {
      edges.add(
          new StateGraph.Edge(
              labels.get(Integer.parseInt(parts[i])), Integer.parseInt(parts[i + 1])));
    }
    return edges;
  }

  /** Starts a JVM that evaluates the specification's operators. The caller must close it. */
  public TlcEvaluator evaluator() throws TlcException {
    return TlcEvaluator.open(folder, module, model, libraries);
  }

  private Fork.Order order(Class<?> main, boolean brief, String... arguments) {
    if (!Files.isRegularFile(folder.resolve(module + ".tla"))) {
      throw new IllegalArgumentException("there is no module " + module + " in " + folder);
    }
    return new Fork.Order(
        main, folder.toAbsolutePath(), libraries, ImmutableList.copyOf(arguments), brief);
  }

  @Override
  public String toString() {
    return folder.resolve(module) + " with " + model + ".cfg";
  }
}
