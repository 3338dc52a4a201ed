package io.systole.refinement.trace;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import io.systole.conformance.Protocol;
import io.systole.conformance.SpecCheck;
import io.systole.conformance.Specifications;
import io.systole.conformance.TraceValidator.Question;
import io.systole.conformance.tla.Tla;
import io.systole.conformance.tlc.TlcEvaluator;
import io.systole.conformance.tlc.TlcException;
import io.systole.kernel.trace.JsonException;
import io.systole.refinement.manifest.Manifest;
import io.systole.refinement.manifest.Mutants;
import io.systole.refinement.spec.Specs;
import io.systole.refinement.tlc.TlcSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The specifications of the suite with a switch on each guard, so that one TLC can drop any of
 * them. A guard of the form {@code A \/ B} also has a switch on each half.
 */
final class DroppedGuards implements AutoCloseable {
  private static final String ROOT = "Switches";
  private static final String NONE = "none";
  private static final String HALF = " half ";

  private final Path folder;
  private final Map<Protocol, List<String>> switches = new TreeMap<>();
  private final Specifications specifications;
  private final TlcEvaluator evaluator;

  private DroppedGuards(Path folder) throws IOException, TlcException {
    this.folder = folder;
    for (Protocol protocol : Protocol.IN_SUITE) {
      writeMachine(protocol);
    }
    writeRoot();
    this.specifications = Specifications.open();
    this.evaluator = new TlcSpec(folder, ROOT, ROOT, libraries()).evaluator();
  }

  static DroppedGuards open() throws IOException, TlcException {
    return new DroppedGuards(Files.createTempDirectory("systole-guards"));
  }

  private void writeMachine(Protocol protocol) throws IOException {
    Manifest manifest = Specs.manifest(protocol.word());
    String file = manifest.machine() + ".tla";
    String original = Files.readString(manifest.folder().resolve(file));
    NavigableMap<Integer, String> byEnd = new TreeMap<>();
    new Mutants(manifest)
        .guards()
        .forEach((name, text) -> byEnd.put(original.indexOf(text) + text.length(), name));
    List<String> names = new ArrayList<>();
    StringBuilder text = new StringBuilder(original);
    for (Map.Entry<Integer, String> guard : byEnd.descendingMap().entrySet()) {
      int end = original.lastIndexOf("THEN", guard.getKey());
      int begin = original.lastIndexOf("IF ", end) + "IF ".length();
      text.replace(begin, end, switched(guard.getValue(), original.substring(begin, end), names));
    }
    switches.put(protocol, ImmutableList.sortedCopyOf(names));
    Files.writeString(folder.resolve(file), withSwitch(text.toString()));
  }

  private static String switched(String guard, String condition, List<String> names) {
    names.add(guard);
    List<String> halves = Splitter.on("\\/").splitToList(condition);
    boolean splits =
        halves.size() > 1 && halves.stream().allMatch(half -> !half.isBlank() && isBalanced(half));
    List<String> parts = new ArrayList<>();
    for (String part : splits ? halves : List.of(condition)) {
      String name = splits ? guard + HALF + (parts.size() + 1) : guard;
      if (splits) {
        names.add(name);
      }
      parts.add("(Dropped \\notin {\"%s\", \"%s\"} /\\ (%s))".formatted(guard, name, part.strip()));
    }
    return String.join(" \\/ ", parts) + " ";
  }

  private static boolean isBalanced(String text) {
    return !text.contains("\\A")
        && !text.contains("\\E")
        && text.chars().filter(c -> c == '(').count() == text.chars().filter(c -> c == ')').count();
  }

  /**
   * An instance inherits a constant of the same name, so {@code Traces} only has to declare the
   * switch. The root module sets it from the event.
   */
  private void writeRoot() throws IOException {
    Path traces = Specs.FOLDER.resolve("traces");
    Files.copy(traces.resolve("Traces.cfg"), folder.resolve(ROOT + ".cfg"));
    Files.writeString(
        folder.resolve("Traces.tla"), withSwitch(Files.readString(traces.resolve("Traces.tla"))));
    List<String> lines = new ArrayList<>();
    lines.add("---- MODULE " + ROOT + " ----");
    lines.add("Without(guard) == INSTANCE Traces WITH Dropped <- guard");
    for (Protocol protocol : Protocol.IN_SUITE) {
      String step = protocol.machine() + "Step(self, s, event)";
      lines.add(step + " == Without(event.dropped)!" + step);
    }
    lines.add("====");
    Files.write(folder.resolve(ROOT + ".tla"), lines);
  }

  /** TLC refuses the root module if the declaration is missing. */
  private static String withSwitch(String module) {
    return module.replaceFirst("(?m)^EXTENDS.*", "$0\nCONSTANT Dropped");
  }

  /** The modules that get no switch are read in their own folders. */
  private static ImmutableList<Path> libraries() throws IOException {
    try (Stream<Path> all = Files.list(Specs.FOLDER)) {
      return all.filter(Files::isDirectory).sorted().collect(ImmutableList.toImmutableList());
    }
  }

  /** The guards and halves of guards that refuse with this name. */
  List<String> refusing(Protocol protocol, String refusal) {
    return of(protocol).stream().filter(name -> refusal(name).equals(refusal)).toList();
  }

  private List<String> of(Protocol protocol) {
    return Objects.requireNonNull(switches.get(protocol));
  }

  private static String refusal(String name) {
    return Iterables.get(Splitter.onPattern("[. ]").split(name), 1);
  }

  Specifications specifications() {
    return specifications;
  }

  /** The guards without which the specification takes all steps of the trace as before. */
  List<String> unnoticed(Protocol protocol, List<String> lines) throws JsonException, TlcException {
    List<Question> questions = SpecCheck.questions(specifications, protocol, lines);
    List<String> unnoticed = new ArrayList<>();
    for (String guard : of(protocol)) {
      boolean noticed = guard.contains(HALF);
      for (int i = questions.size() - 1; i >= 0 && !noticed; i--) {
        noticed =
            lines.get(i + 1).contains("\"refused\":\"" + refusal(guard) + "\"")
                && notices(questions.get(i), guard);
      }
      if (!noticed) {
        unnoticed.add(guard);
      }
    }
    return unnoticed;
  }

  /** Whether the step is another one without the guard, or is not defined. */
  boolean notices(Question question, String guard) throws TlcException {
    Tla with = answer(question, NONE);
    try {
      return !answer(question, guard).equals(with);
    } catch (TlcException e) {
      if (String.valueOf(e.getMessage()).startsWith("TLC failed")) {
        throw e;
      }
      return true;
    }
  }

  private Tla answer(Question question, String dropped) throws TlcException {
    Tla event = ((Tla.Function) question.event()).with("dropped", Tla.of(dropped));
    return evaluator.evaluate(question.operator(), question.node(), question.state(), event);
  }

  @Override
  public void close() throws TlcException, IOException {
    evaluator.close();
    specifications.close();
    MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
  }
}
