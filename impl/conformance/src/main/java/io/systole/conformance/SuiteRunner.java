package io.systole.conformance;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableMap;
import com.google.common.util.concurrent.Uninterruptibles;
import io.systole.kernel.trace.CanonicalJson;
import io.systole.kernel.trace.Json;
import io.systole.kernel.trace.JsonException;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * Tests another implementation of a protocol. Sends it the events of an example trace, and checks
 * its answers against the specification. {@code traces/suite/README.md} has the format.
 */
public final class SuiteRunner {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Duration patience;
  private final BufferedWriter events;
  private final BufferedReader steps;

  private SuiteRunner(Process program, Duration patience) {
    this.patience = patience;
    this.events = program.outputWriter(StandardCharsets.UTF_8);
    this.steps = program.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Starts {@code command}, sends it the events of the protocol's example trace, and checks its
   * answers up to the first wrong one. Line numbers in the report refer to the example trace.
   *
   * @throws IOException if the program can't be started, ends early or does not answer
   */
  public static SpecCheck.Report run(
      Specifications specifications, Protocol protocol, List<String> command) throws IOException {
    return run(specifications, protocol, command, PATIENCE);
  }

  static SpecCheck.Report run(
      Specifications specifications, Protocol protocol, List<String> command, Duration patience)
      throws IOException {
    List<String> example =
        Specifications.text("suite/" + protocol.word() + "/good.ndjson").lines().toList();
    Process program =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      return new SuiteRunner(program, patience).play(specifications, protocol, example);
    } catch (JsonException e) {
      throw new IOException("an answer is no JSON: " + e.getMessage(), e);
    } finally {
      program.descendants().forEach(ProcessHandle::destroyForcibly);
      program.destroyForcibly();
    }
  }

  private SpecCheck.Report play(
      Specifications specifications, Protocol protocol, List<String> example)
      throws IOException, JsonException {
    Json.Members header = TraceRecordReader.members(Json.parse(example.getFirst()));
    SpecCheck check = new SpecCheck(specifications, header);
    Map<List<Json>, Json> states = new HashMap<>();
    for (int i = 1; i < example.size() && check.report().problems().isEmpty(); i++) {
      Json.Members line = TraceRecordReader.members(Json.parse(example.get(i)));
      List<Json> life = List.of(line.get("node"), line.get("incarnation"));
      Json.Members answer =
          ask(
              ImmutableMap.of(
                  "node", line.get("node"),
                  "expected", SpecCheck.expected(header),
                  "state", states.getOrDefault(life, line.get("initial")),
                  "action", line.get("action"),
                  "args", line.get("args")));
      states.put(life, answer.get("state"));
      Map<String, Json> step = new LinkedHashMap<>(line.members());
      Stream.of("state", "effects", "refused").forEach(name -> step.put(name, answer.get(name)));
      check.step(protocol, i + 1L, new Json.Members(ImmutableMap.copyOf(step)));
    }
    return check.report();
  }

  private Json.Members ask(Object event) throws IOException, JsonException {
    String line =
        exchange(CanonicalJson.json(event))
            .orElseThrow(() ->
                new IOException(
                    "it has ended, or has not written a line within "
                        + patience.toSeconds()
                        + " s"));
    if (Json.parse(line) instanceof Json.Members answer) {
      return answer;
    }
    throw new IOException("an answer is no JSON object");
  }

  /**
   * Sends a line to the tested program, and returns its answer. Another thread does the reading,
   * because a child process of that program can keep the pipe open forever.
   */
  private Optional<String> exchange(String question) throws IOException {
    FutureTask<Optional<String>> answer =
        new FutureTask<>(() -> {
          events.write(question + "\n");
          events.flush();
          return Optional.ofNullable(steps.readLine());
        });
    Thread.ofPlatform().daemon().name("suite").start(answer);
    try {
      return Uninterruptibles.getUninterruptibly(answer, patience);
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(Objects.requireNonNull(e.getCause()), IOException.class);
      throw new IllegalStateException(e);
    }
  }
}
