package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.math.LongMath;
import io.systole.agents.AgentResult;
import io.systole.agents.OperationStatus;
import io.systole.cib.history.ToleratedFailures;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.kernel.Epoch;
import io.systole.kernel.MachineRunner;
import io.systole.kernel.NodeName;
import io.systole.kernel.Refusal;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.kernel.Task;
import io.systole.kernel.Trace;
import io.systole.node.validation.AgentValidationCall;
import io.systole.protocol.executor.Call;
import io.systole.protocol.executor.ExecutorEffect;
import io.systole.protocol.executor.ExecutorEvent;
import io.systole.protocol.executor.ExecutorInvariants;
import io.systole.protocol.executor.ExecutorJournalCodec;
import io.systole.protocol.executor.ExecutorMachine;
import io.systole.protocol.executor.ExecutorRefusal;
import io.systole.protocol.executor.ExecutorState;
import io.systole.protocol.executor.ManagedResource;
import io.systole.protocol.executor.OperationOrder;
import io.systole.protocol.executor.Outcome;
import io.systole.protocol.executor.RecordedResult;
import io.systole.xml.Element;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;
import java.util.stream.Stream;

/**
 * The shell of {@link ExecutorMachine} for one node, local or remote. Only the event loop may use
 * this.
 */
final class ExecutorShell implements NodeExecutor {
  private static final int GRID_POINTS_PER_INTERVAL = 50;
  private static final long MAX_GRID_MILLIS = 1000;

  private final RoleContext context;
  private final Listener listener;
  private final NodeName node;
  private final ExecutorJournalFile store;
  private final MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner;
  private final RunningAgents operations;
  private final ParameterValidationRunner validations;
  private final ResourceExitWatches watches;
  private final AgentTraces traces;
  private final OperationResultLogger results;
  private final KeyedTimers<Long> timers;

  /**
   * The call ids of probes whose results are ignored. Such a probe queues behind an agent that was
   * started before the executor's restart. When the probe returns, that old agent has ended.
   */
  private final Set<Long> awaited = new HashSet<>();

  /**
   * Probes that are delayed until the controller has connected. Their agents may call commands that
   * need the node's other daemons, which are running by then.
   */
  private final List<Runnable> heldReprobes = new ArrayList<>();

  private boolean controllerSeen;
  private boolean closed;

  /** The dependencies that differ between the local node and each remote node. */
  record Parts(
      NodeName node,
      ExecutorJournalFile store,
      MachineRunner<ExecutorState, ExecutorEvent, ExecutorEffect> runner,
      RunningAgents.Site site) {

    /** Creates the parts for a remote node. Its machine writes no trace. */
    static Parts untraced(
        RoleContext context,
        NodeName node,
        ExecutorJournalFile store,
        ExecutorState state,
        RunningAgents.Site site) {
      return new Parts(
          node,
          store,
          new MachineRunner<>(
              "Executor",
              node,
              context.incarnation(),
              new ExecutorMachine(),
              state,
              ExecutorInvariants.ALL,
              Trace.NONE),
          site);
    }
  }

  ExecutorShell(RoleContext context, Parts parts, Listener listener) {
    this.context = context;
    this.timers = new KeyedTimers<>(context.loop());
    this.results = new OperationResultLogger(context, parts.node());
    this.listener = listener;
    this.node = parts.node();
    this.store = parts.store();
    this.runner = parts.runner();
    this.watches = new ResourceExitWatches(parts.site().watcher(), context.loop(), this::hinted);
    this.validations = new ParameterValidationRunner(context, parts.site(), this::isChanging);
    this.traces = new AgentTraces(context);
    this.operations =
        new RunningAgents(
            parts.site(),
            context,
            traces,
            (callId, result, started, restart) ->
                context.loop().post("end of call", () -> ended(callId, result, started, restart)));
  }

  Optional<Refusal> take(ExecutorEvent event) {
    return step(event, new StepCause.Local("start")).refusal();
  }

  @Override
  public void controllerSeen() {
    controllerSeen = true;
    heldReprobes.forEach(Runnable::run);
    heldReprobes.clear();
  }

  /** Kills the running agents. The journal file stays open. */
  @Override
  public void close() {
    closed = true;
    timers.cancelAll();
    watches.close();
    operations.killAll();
    validations.close();
    traces.close();
  }

  /** The wall-clock time for orders and results. No decision depends on it. */
  long nowMillis() {
    return context.platform().nowMillis();
  }

  ExecutorJournalFile store() {
    return store;
  }

  @Override
  public ExecutorState state() {
    return runner.state();
  }

  /** Repeats the monitors of a resource ahead of their time. */
  void monitorNow(String resource) {
    Stream.ofNullable(state().resources().get(resource))
        .flatMap(known -> known.recurring().values().stream())
        .forEach(recurrence -> setTimer(recurrence.call().id(), 0));
  }

  @Override
  public void watchesWanted(ImmutableSortedSet<String> resources) {
    if (!resources.equals(state().watches().wanted())) {
      step(new ExecutorEvent.WatchesWanted(resources), new StepCause.Local("request"));
    }
  }

  @Override
  public Stream<Element> watches(ImmutableSortedSet<String> primitives) {
    return ExecutorMessages.watches(node, watches.subjects(), primitives);
  }

  private boolean isChanging(String resource) {
    return Stream.ofNullable(state().resources().get(resource))
        .flatMap(known -> Stream.concat(known.running().stream(), known.waiting().stream()))
        .anyMatch(call -> call.operation().task() != Task.MONITOR);
  }

  private void hinted(String resource, String evidence) {
    results.hint(resource, evidence);
    step(new ExecutorEvent.Hinted(resource, evidence), new StepCause.Local("watch"));
  }

  @Override
  public void requested(ExecutorRequest request) {
    Element body = request.body();
    try {
      switch (body.name()) {
        case "execute" -> execute(request, ExecutorMessages.order(body));
        case "cancel" -> cancel(request);
        case AgentValidationCall.TAG -> validations.requested(request);
        case AgentTraces.REQUEST -> traces.requested(request);
        case "forget-failure" ->
            answer(request, ExecutorMessages.cleaned(body), Element.of("failure-forgotten"));
        default -> request.fail().accept(IpcError.unknownRequest(ExecutorRole.NAME, body.name()));
      }
    } catch (XmlException e) {
      request.fail().accept(IpcError.badRequest(String.valueOf(e.getMessage())));
    }
  }

  private void cancel(ExecutorRequest request) throws XmlException {
    Element body = request.body();
    answer(
        request,
        new ExecutorEvent.CancelOrdered(
            ExecutorMessages.epoch(body),
            body.attribute("rsc", ""),
            ExecutorMessages.cancelled(body)),
        Element.of("cancelled"));
  }

  private void execute(ExecutorRequest request, OperationOrder order) throws XmlException {
    Element body = request.body();
    Epoch epoch = ExecutorMessages.epoch(body);

    Element accepted = Element.of("accepted");
    String key = order.key().toString();
    switch (order.operation().task()) {
      case CANCEL -> {
        ExecutorEvent event =
            new ExecutorEvent.CancelOrdered(
                epoch, order.resource(), ExecutorMessages.cancelled(order, body));
        if (answer(request, event, accepted)) {
          listener.publish(ExecutorMessages.done(order.resource(), "cancel", key));
        }
      }
      case DELETE, DELETE_HISTORY ->
          answer(
              request,
              new ExecutorEvent.ForgetOrdered(epoch, order.key(), order.resource()),
              accepted);
      default -> answer(request, new ExecutorEvent.Ordered(epoch, order, nowMillis()), accepted);
    }
  }

  /** Passes an event to the machine and answers the request. Returns false for a refusal. */
  private boolean answer(ExecutorRequest request, ExecutorEvent event, Element answer) {
    Step<ExecutorState, ExecutorEffect> step = decide(event, new StepCause.Local("request"));
    Optional<ExecutorRefusal> refusal = step.refusal().map(ExecutorRefusal.class::cast);
    boolean isAsAsked =
        refusal.isEmpty()
            || refusal.get() == ExecutorRefusal.ALREADY_ORDERED
            || refusal.get() == ExecutorRefusal.NOTHING_TO_CANCEL;
    remember(step);
    // Answer before acting, so that the answer precedes any result of the order.
    if (isAsAsked) {
      request.reply().accept(answer);
    } else {
      request.fail().accept(ExecutorMessages.refused(refusal.get(), request.body(), state()));
    }
    act(step, Optional.empty());
    return isAsAsked;
  }

  @Override
  public void epochSeen(Epoch epoch) {
    step(new ExecutorEvent.EpochSeen(epoch), new StepCause.Local("epoch"));
  }

  private void ended(
      long callId,
      AgentResult bare,
      long startedMillis,
      Optional<ImmutableSortedSet<String>> restartParameters) {
    if (closed) {
      return;
    }
    try {
      operations.forget(callId);
    } catch (IOException e) {
      context.log().log(
          Level.WARNING, "the next executor will kill what call " + callId + " has started", e);
    }
    Optional<Call> call = state().running(callId).flatMap(ManagedResource::running);
    boolean failed = call.filter(ran -> hasFailed(ran, bare)).isPresent();
    AgentResult result = (failed ? bare.explained() : bare).withReportInErrors();
    call.ifPresent(ran -> results.errors(ran.order(), result.errors()));
    Outcome outcome =
        awaited.remove(callId)
            ? Outcome.INTERRUPTED
            : new Outcome(
                result.exitCode(), result.status().code(), result.reason(), restartParameters);
    Step<ExecutorState, ExecutorEffect> step =
        decide(
            new ExecutorEvent.Ended(callId, outcome, startedMillis, result.took().toMillis()),
            new StepCause.Local("result"));
    remember(step);
    act(step, call.map(ran -> new ExecutorMessages.Ran(ran, result)));
    call.filter(ran -> !failed && wasSlow(ran, result))
        .map(ran -> new RecordedResult(callId, ran.order(), outcome, times(startedMillis, result)))
        .ifPresent(slow -> reportHiccup(slow, 0, Optional.empty()));
    listener.callEnded();
  }

  /**
   * Whether a call nearly timed out. A call can outlast its timeout if the timeout was paused; such
   * a call does not count.
   */
  private static boolean wasSlow(Call call, AgentResult result) {
    long tookMillis = result.took().toMillis();
    return result.status() == OperationStatus.DONE
        && tookMillis <= call.order().timeoutMillis()
        && ToleratedFailures.isNear(tookMillis, call.order().timeoutMillis());
  }

  private static RecordedResult.Times times(long startedMillis, AgentResult result) {
    return new RecordedResult.Times(startedMillis, 0, result.took().toMillis());
  }

  private void reportHiccup(
      RecordedResult entry, long failures, Optional<ExecutorMessages.Ran> ran) {
    Element hiccup =
        ExecutorMessages.hiccup(
            ExecutorMessages.executed(entry, ran, node), entry.order(), failures);
    results.hiccup(hiccup);
    listener.publish(hiccup);
  }

  private static boolean hasFailed(Call call, AgentResult result) {
    return new Outcome(result.exitCode(), result.status().code(), "").isFailureOf(call.order());
  }

  private Step<ExecutorState, ExecutorEffect> step(ExecutorEvent event, StepCause cause) {
    Step<ExecutorState, ExecutorEffect> step = decide(event, cause);
    remember(step);
    act(step, Optional.empty());
    return step;
  }

  private Step<ExecutorState, ExecutorEffect> decide(ExecutorEvent event, StepCause cause) {
    return runner.step(event, cause).step();
  }

  private void remember(Step<ExecutorState, ExecutorEffect> step) {
    ImmutableList.Builder<Element> news = ImmutableList.builder();
    for (ExecutorEffect effect : step.effects()) {
      switch (effect) {
        case ExecutorEffect.RememberEpoch epoch -> news.add(ExecutorJournalCodec.of(epoch));
        case ExecutorEffect.RememberOrder order -> news.add(ExecutorJournalCodec.of(order));
        case ExecutorEffect.RememberReceived orders -> news.add(ExecutorJournalCodec.of(orders));
        case ExecutorEffect.RememberResource resource ->
            news.add(ExecutorJournalCodec.of(resource));
        case ExecutorEffect.Run _,
            ExecutorEffect.Await _,
            ExecutorEffect.Kill _,
            ExecutorEffect.SetTimer _,
            ExecutorEffect.CancelTimer _,
            ExecutorEffect.Watch _,
            ExecutorEffect.Unwatch _,
            ExecutorEffect.Tell _,
            ExecutorEffect.TellTolerated _,
            ExecutorEffect.TellForgotten _ -> {
          // Only the Remember... effects are written to the journal. act() handles all others.
        }
      }
    }
    ImmutableList<Element> all = news.build();
    if (!all.isEmpty()) {
      store.remember(all, step.state());
      listener.remembered(all, step.state());
    }
  }

  private void act(Step<ExecutorState, ExecutorEffect> step, Optional<ExecutorMessages.Ran> ran) {
    validations.proceed();
    for (ExecutorEffect effect : step.effects()) {
      switch (effect) {
        case ExecutorEffect.Run(Call call, boolean started) -> run(call, started);
        case ExecutorEffect.Await(Call probe) -> {
          awaited.add(probe.id());
          operations.run(probe, false, store.isComplete());
        }
        case ExecutorEffect.Kill(long callId) -> operations.kill(callId);
        case ExecutorEffect.SetTimer(long callId, long delayMillis) ->
            setTimer(callId, delayMillis);
        case ExecutorEffect.CancelTimer(long callId) -> timers.cancel(callId);
        case ExecutorEffect.Watch watch -> watches.open(watch.resource(), watch.agent());
        case ExecutorEffect.Unwatch(String resource) -> watches.close(resource);
        case ExecutorEffect.Tell(RecordedResult entry) -> reportResult(entry, ran);
        case ExecutorEffect.TellTolerated(RecordedResult entry, long failures) ->
            reportHiccup(entry, failures, ran);
        case ExecutorEffect.TellForgotten(String resource, String key) ->
            listener.publish(ExecutorMessages.done(resource, "delete", key));
        case ExecutorEffect.RememberEpoch _,
            ExecutorEffect.RememberOrder _,
            ExecutorEffect.RememberReceived _,
            ExecutorEffect.RememberResource _ -> {
          // These effects are journal entries, which remember() has already written.
        }
      }
    }
  }

  /**
   * Runs a call after its delay, unless its result is unwanted by then. A non-recurring call counts
   * as running during its start delay and between its tries, so that no other call overtakes it.
   */
  private void run(Call call, boolean startedFenceDevice) {
    Runnable run =
        () -> {
          if (state().running(call.id()).filter(ManagedResource::unwanted).isPresent()) {
            operations.cancelled(call);
          } else if (!closed) {
            operations.run(call, startedFenceDevice, store.isComplete());
          }
        };
    long delayMillis = call.delayMillis();
    if (call.isReprobe() && !controllerSeen) {
      heldReprobes.add(run);
    } else if (delayMillis > 0) {
      var _ = context.loop().after(Duration.ofMillis(delayMillis), "start-delay", run);
    } else {
      run.run();
    }
  }

  private void reportResult(RecordedResult entry, Optional<ExecutorMessages.Ran> ran) {
    Element executed = ExecutorMessages.executed(entry, ran, node);
    results.write(executed);
    listener.publish(executed);
  }

  private void setTimer(long callId, long delayMillis) {
    timers.start(
        callId,
        Duration.ofMillis(node.equals(context.node()) ? delayMillis : onGrid(delayMillis)),
        () -> step(new ExecutorEvent.TimerFired(callId), new StepCause.Fired("call " + callId)));
  }

  /**
   * Rounds a monitor's delay up, so that the monitors of a remote node fall due together. That
   * saves work, since a monitor that runs alone wakes five threads.
   */
  private long onGrid(long delayMillis) {
    long grid = Math.clamp(delayMillis / GRID_POINTS_PER_INTERVAL, 1, MAX_GRID_MILLIS);
    return LongMath.saturatedAdd(
        delayMillis, Math.floorMod(-context.platform().elapsed().toMillis() - delayMillis, grid));
  }
}
