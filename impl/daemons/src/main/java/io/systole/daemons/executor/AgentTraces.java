package io.systole.daemons.executor;

import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.Command;
import io.systole.agents.ProcessOutput;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.ResourceWatchState;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Answers {@code <agent-trace>} for one node. Agent calls of the requested primitives are traced as
 * long as a command repeats the request. Only the event loop may use this, except {@link #taken}.
 */
final class AgentTraces {

  static final String REQUEST = "agent-trace";

  /** Tracing ends when the administrator's tool has not repeated its request for this long. */
  private static final Duration LEASE = Duration.ofSeconds(10);

  /** How long a request for traces waits for an agent to finish. */
  private static final Duration WAIT = Duration.ofSeconds(1);

  private static final int MAX_SESSIONS = 4;

  /** How many unfetched traces are kept per command. Beyond that, the oldest is dropped. */
  private static final int MAX_KEPT = 16;

  private static final int MAX_PER_REPLY = 2;

  private final RoleContext context;
  private final Map<String, Session> sessions = new LinkedHashMap<>();
  private final KeyedTimers<String> leases;
  private final KeyedTimers<String> waits;

  private static final class Session {
    final List<String> primitives;
    final Deque<Element> calls = new ArrayDeque<>();
    Optional<ExecutorRequest> waiting = Optional.empty();

    Session(List<String> primitives) {
      this.primitives = primitives;
    }

    boolean covers(OperationOrder order) {
      return primitives.contains(ResourceWatchState.primitive(order.resource()));
    }

    void answer() {
      waiting.ifPresent(request -> {
        Element.Builder reply = Element.builder("traced-calls");
        for (int i = 0; i < MAX_PER_REPLY && !calls.isEmpty(); i++) {
          reply.child(calls.remove());
        }
        request.reply().accept(reply.build());
      });
      waiting = Optional.empty();
    }
  }

  AgentTraces(RoleContext context) {
    this.context = context;
    this.leases = new KeyedTimers<>(context.loop());
    this.waits = new KeyedTimers<>(context.loop());
  }

  void requested(ExecutorRequest request) {
    String id = request.body().attribute("session", "");
    if (!sessions.containsKey(id) && sessions.size() >= MAX_SESSIONS) {
      request.fail().accept(new IpcError("busy", MAX_SESSIONS + " traces run already", "end one"));
      return;
    }
    Session session =
        sessions.computeIfAbsent(
            id, _ -> new Session(ExecutorMessages.watched(request.body()).asList()));
    session.answer();
    session.waiting = Optional.of(request);
    if (request.body().has("last")) {
      end(id);
    } else {
      leases.start(id, LEASE, () -> end(id));
      waits.start(id, session.calls.isEmpty() ? WAIT : Duration.ZERO, session::answer);
    }
  }

  /** Whether this order must be traced. Never for a connection, which runs no agent. */
  boolean wants(OperationOrder order) {
    return !sessions.isEmpty()
        && !order.agent().isConnection()
        && sessions.values().stream().anyMatch(session -> session.covers(order));
  }

  /**
   * Passes an agent's trace to the administrators' commands that asked for it, and returns the
   * result without the trace. Any thread may call this.
   */
  AgentResult taken(AgentResult result, OperationOrder order, AgentCall given) {
    if (!given.limits().care().contains(Command.Care.TRACE)) {
      return result;
    }
    AgentOutputRedactor secrets = AgentOutputRedactor.of(order.parameters(), given.parameters());
    String text = whole(result.output()) + whole(result.errors()) + result.report();
    Element call =
        Element.builder("traced-call")
            .attribute("rsc", order.resource())
            .attribute("operation", order.operation().name())
            .attribute("interval", order.operation().intervalMillis())
            .attribute("result", AgentResult.describe(result.status().code(), result.exitCode()))
            .attribute("exec-time", result.took().toMillis())
            .attribute("dropped", result.output().dropped() + result.errors().dropped())
            .text(secrets.hiddenInCommands(text))
            .build();
    context.loop().post("traced call", () -> add(order, call));
    return result.withoutOutput();
  }

  void close() {
    List.copyOf(sessions.keySet()).forEach(this::end);
  }

  /** The output without a truncated first line, which may begin with the end of a secret. */
  private static String whole(ProcessOutput output) {
    String text = output.text();
    return output.dropped() > 0 ? text.replaceFirst("^.*\n?", "") : text;
  }

  private void add(OperationOrder order, Element call) {
    for (Session session : sessions.values()) {
      if (session.covers(order)) {
        if (session.calls.size() == MAX_KEPT) {
          session.calls.remove();
        }
        session.calls.add(call);
        session.answer();
      }
    }
  }

  private void end(String id) {
    leases.cancel(id);
    waits.cancel(id);
    Optional.ofNullable(sessions.remove(id)).ifPresent(Session::answer);
  }
}
