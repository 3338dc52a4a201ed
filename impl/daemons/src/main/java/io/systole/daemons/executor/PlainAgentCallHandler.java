package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.cib.graph.TransitionKey;
import io.systole.kernel.OcfResult;
import io.systole.protocol.executor.OperationKey;
import io.systole.protocol.executor.OperationOrder;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Runs on a remote node, and serves a host that sends single agent calls instead of orders, as
 * version 0.2.0 does. This class wraps each call in an order for the remote node's executor. A
 * call's parameters stay out of the order and the journal, because they may contain secrets.
 */
final class PlainAgentCallHandler {
  private static final String COORDINATOR = "single-calls";

  /** The pending calls, by transition key. The executor's machine bounds their number. */
  private final Map<String, Awaited> awaited = new ConcurrentHashMap<>();

  private long orders;

  private record Awaited(
      AgentCall call,
      Runnable pausing,
      Consumer<AgentResult> done,
      AtomicReference<AgentResult> result) {}

  OperationOrder order(AgentCall call, Runnable pausing, Consumer<AgentResult> done) {
    TransitionKey key = new TransitionKey(0, ++orders, OcfResult.OK, COORDINATOR);
    awaited.put(key.toString(), new Awaited(call, pausing, done, new AtomicReference<>()));
    return new OperationOrder(
        key,
        call.resource(),
        call.agent(),
        OperationKey.once(call.action()),
        ImmutableSortedMap.of(OperationOrder.ADMITTED, OperationOrder.BY_HOST));
  }

  /**
   * Starts the agent for an order. If this class made the order, the order lacks the resource's
   * parameters, so they are taken from the host's original request. Any thread may call this.
   */
  AgentRun start(
      OperationOrder order, AgentCall marked, BiFunction<AgentCall, Runnable, AgentRun> agents) {
    if (!order.key().coordinator().equals(COORDINATOR)) {
      return agents.apply(marked, () -> {});
    }
    Awaited one = awaited.get(order.key().toString());
    if (one == null) {
      AgentResult dropped = AgentResult.notRun(OperationStatus.CANCELLED, OcfExitCode.ERROR, "");
      return new AgentRun(CompletableFuture.completedFuture(dropped), () -> {});
    }
    AgentCall call = one.call();
    AgentRun run =
        agents.apply(
            new AgentCall(
                call.agent(),
                call.resource(),
                call.action(),
                call.parameters(),
                call.limits(),
                marked.mark()),
            one.pausing());
    return new AgentRun(run.result().whenComplete((end, _) -> one.result().set(end)), run::cancel);
  }

  void ended(String key, String reason) {
    Awaited one = awaited.remove(key);
    if (one != null) {
      AgentResult result = one.result().get();
      one.done()
          .accept(
              result == null
                  ? AgentResult.notRun(OperationStatus.ERROR, OcfExitCode.ERROR, reason)
                  : result);
    }
  }

  void clear() {
    awaited.clear();
  }
}
