package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.cib.alerts.AlertCall;
import io.systole.daemons.log.AgentLog;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.xml.Element;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.logging.Logger;

/**
 * Runs alert agents in parallel and keeps their last results. Each alert has its own queue and
 * limit, so that a hanging agent delays no other alert. Only the event loop may use this.
 */
final class AlertRunner implements AutoCloseable {

  /** The most agents of one alert that run at the same time. */
  static final int MAX_RUNNING = 32;

  /** The most calls of one alert that may wait. Further calls are dropped. */
  static final int MAX_WAITING = 1000;

  /** The most pairs of alert and recipient whose last result is kept. */
  private static final int MAX_RESULTS = 1000;

  /** How long closing waits for running agents. The controller's whole stop has 5 seconds. */
  private static final Duration LAST_WAIT = Duration.ofSeconds(3);

  private final Starter agents;
  private final Executor loop;
  private final Logger log;
  private final AgentLog agentLog;
  private final String version;
  private final TreeMap<String, Lane> lanes = new TreeMap<>();
  private final Map<Receiver, Element> results = new LinkedHashMap<>();
  private long sequence;
  private boolean closed;

  @FunctionalInterface
  interface Starter {
    AgentRun start(String program, ImmutableSortedMap<String, String> variables, Duration timeout);
  }

  private record Receiver(String alert, String recipient) {}

  private record Waiting(
      AlertCall call,
      long sequence,
      ImmutableSortedMap<String, String> environment,
      Consumer<Element> ended) {}

  private static final class Lane {

    private final Deque<Waiting> waiting = new ArrayDeque<>();

    private final Map<Long, CompletableFuture<AgentResult>> running = new HashMap<>();
  }

  AlertRunner(Starter agents, Executor loop, Logger log, String version) {
    this.agents = agents;
    this.loop = loop;
    this.log = log;
    this.agentLog = new AgentLog(log);
    this.version = version;
  }

  /**
   * Starts an alert agent, or queues it if too many agents of that alert are running.
   *
   * @param now when the event happened
   */
  void call(AlertCall call, ZonedDateTime now, Consumer<Element> ended) {
    sequence++;
    Waiting next = new Waiting(call, sequence, call.environment(sequence, now, version), ended);
    Lane lane = lanes.computeIfAbsent(call.alert(), _ -> new Lane());
    if (closed || lane.waiting.size() >= MAX_WAITING) {
      String reason = closed ? "the node stops" : MAX_WAITING + " calls of this alert wait already";
      ended(next, AlertMessages.notCalled(call, sequence, reason));
      return;
    }
    lane.waiting.add(next);
    startWaiting(lane);
  }

  /** Returns the last result per alert and recipient, and forgets those of unlisted alerts. */
  ImmutableList<Element> results(ImmutableList<String> alerts) {
    results.keySet().removeIf(receiver -> !alerts.contains(receiver.alert()));
    return ImmutableList.copyOf(results.values());
  }

  private void startWaiting(Lane lane) {
    while (lane.running.size() < MAX_RUNNING && !lane.waiting.isEmpty()) {
      Waiting next = lane.waiting.remove();
      AgentRun run = agents.start(next.call().path(), next.environment(), next.call().timeout());
      CompletableFuture<AgentResult> result =
          run.result()
              .thenApply(
                  AgentOutputRedactor.of(next.environment(), next.environment())::hiddenInAll);
      lane.running.put(next.sequence(), result);
      var _ =
          result.thenAcceptAsync(
              done -> {
                lane.running.remove(next.sequence());
                startWaiting(lane);
                if (lane.running.isEmpty()) {
                  lanes.remove(next.call().alert());
                }
                agentLog.write("alert " + next.call().alert(), done.errors());
                ended(next, AlertMessages.result(next.call(), next.sequence(), done));
              },
              loop);
    }
  }

  private void ended(Waiting call, Element result) {
    if (!result.attribute("status", "").equals("ok")) {
      String recipient = call.call().recipient();
      log.warning(
          "alert "
              + call.call().alert()
              + (recipient.isEmpty() ? "" : " to " + recipient)
              + " failed: "
              + result.attribute("reason", ""));
    }
    Receiver receiver = new Receiver(call.call().alert(), call.call().recipient());
    results.remove(receiver);
    results.put(receiver, result);
    if (results.size() > MAX_RESULTS) {
      results.remove(results.keySet().iterator().next());
    }
    call.ended().accept(result);
  }

  /** Drops the waiting calls, and waits briefly for the running calls to end. */
  @Override
  public void close() {
    closed = true;
    List<CompletableFuture<AgentResult>> running = new ArrayList<>();
    for (Lane lane : lanes.values()) {
      lane.waiting.clear();
      running.addAll(lane.running.values());
    }
    try {
      var _ =
          CompletableFuture.allOf(running.toArray(CompletableFuture[]::new))
              .get(LAST_WAIT.toMillis(), TimeUnit.MILLISECONDS);
    } catch (TimeoutException e) {
      log.warning("alert agents still run while the controller ends");
    } catch (ExecutionException e) {
      throw new IllegalStateException("a run never fails", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
