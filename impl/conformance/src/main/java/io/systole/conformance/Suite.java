package io.systole.conformance;

import com.google.common.collect.ImmutableMap;
import io.systole.kernel.trace.Canonical;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Gives the events of a protocol's example trace to another program, and checks each step that it
 * answers with. {@code traces/suite/README.md} describes the conversation.
 */
public final class Suite {

  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final Process program;
  private final BufferedWriter events;
  private final BufferedReader steps;

  private Suite(Process program) {
    this.program = program;
    this.events = program.outputWriter(StandardCharsets.UTF_8);
    this.steps = program.inputReader(StandardCharsets.UTF_8);
  }

  /**
   * Runs the suite. It ends at the first step that is wrong; a problem's line is the example's.
   *
   * @throws IOException if the program can't be started, ends early or does not answer
   */
  public static SpecCheck.Report run(
      Specifications specifications, Protocol protocol, List<String> command) throws IOException {
    List<String> example =
        Specifications.text("suite/" + protocol.word() + "/good.ndjson").lines().toList();
    Process program =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
    try {
      return new Suite(program).play(specifications, protocol, example);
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
    Json.Members header = ValueReader.members(Json.parse(example.getFirst()));
    SpecCheck check = new SpecCheck(specifications, header);
    Map<List<Json>, Json> states = new HashMap<>();
    for (int i = 1; i < example.size() && check.report().problems().isEmpty(); i++) {
      Json.Members line = ValueReader.members(Json.parse(example.get(i)));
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
    CompletableFuture<Boolean> answered = new CompletableFuture<>();
    var _ =
        answered
            .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS)
            .exceptionally(_ -> program.toHandle().destroyForcibly());
    events.write(Canonical.json(event) + "\n");
    events.flush();
    String line = steps.readLine();
    answered.complete(true);
    if (line == null) {
      throw new IOException(
          "it has ended, or has not written a line within " + PATIENCE.toSeconds() + " s");
    }
    if (Json.parse(line) instanceof Json.Members answer) {
      return answer;
    }
    throw new IOException("an answer is no JSON object");
  }
}
