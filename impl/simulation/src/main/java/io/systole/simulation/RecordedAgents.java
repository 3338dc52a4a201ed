package io.systole.simulation;

import com.google.common.collect.ImmutableMap;
import io.systole.agents.AgentCall;
import io.systole.agents.FenceCall;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.cluster.inprocess.InProcessNetwork;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/** Agents whose calls are recorded, and whose times a play or a storm chooses. */
final class RecordedAgents implements AgentScript {

  static final Duration LONGEST = Duration.ofMinutes(10);

  /** The course of one call. */
  record Pace(Duration takes, boolean works) {
    static final Pace QUICK = new Pace(Duration.ofMillis(500), true);
  }

  private final Recorder recorder;
  private final Supplier<Cluster> cluster;
  private Function<Call, Pace> pacing = _ -> Pace.QUICK;

  RecordedAgents(Recorder recorder, Supplier<Cluster> cluster) {
    this.recorder = recorder;
    this.cluster = cluster;
  }

  /** The function is asked when a call begins, except for recurring monitors. */
  void pace(Function<Call, Pace> newPacing) {
    pacing = newPacing;
  }

  @Override
  public ResourceActions.Run begin(ResourceActions actions, NodeName host, AgentCall order) {
    if (order.agent().isFenceDevice()) {
      return actions.begin(order);
    }
    Call call =
        new Call(
            actions.node().value(),
            host.value(),
            order.resource(),
            action(order),
            order.parameters(),
            fromNow(),
            Call.Result.RUNNING);
    int number = recorder.begin(call);
    Pace pace = call.is("monitor") ? Pace.QUICK : pacing.apply(call);
    Duration takes = within(order.limits().timeout(), pace.takes());
    actions.claim(order);
    Supplier<OcfExitCode> effect =
        call.is("migrate_to")
            ? migration(actions, order, number, takes)
            : () -> actions.end(order, pace.works());
    return new ResourceActions.Run(
        takes,
        () -> {
          OcfExitCode done = effect.get();
          OcfExitCode code = pace.works() ? done : OcfExitCode.ERROR;
          recorder.end(number, result(code));
          return SimulatedAgents.result(OperationStatus.DONE, code, takes);
        },
        () -> recorder.end(number, Call.Result.INTERRUPTED));
  }

  @Override
  public Optional<Duration> fence(NodeName by, FenceCall order) {
    Call call =
        new Call(
            by.value(),
            by.value(),
            order.target().orElseThrow().node(),
            "fence",
            ImmutableMap.of(),
            fromNow(),
            Call.Result.RUNNING);
    int number = recorder.begin(call);
    Duration takes = within(order.timeout(), pacing.apply(call).takes());
    cluster
        .get()
        .network()
        .engine(by, "agents")
        .after(takes, () -> recorder.end(number, Call.Result.OK));
    return Optional.of(takes);
  }

  /** The machine moves after a tenth of the time, also if the agent fails afterwards. */
  private Supplier<OcfExitCode> migration(
      ResourceActions actions, AgentCall order, int number, Duration takes) {
    CompletableFuture<OcfExitCode> moved = new CompletableFuture<>();
    InProcessNetwork network = cluster.get().network();
    NodeName target = new NodeName(order.parameters().getOrDefault("CRM_meta_migrate_target", ""));
    if (network.isUp(target)) {
      // The timer ends with the target's power, as the stream of a migration does.
      network
          .engine(target, "agents")
          .after(
              takes.dividedBy(10),
              () -> {
                if (recorder.isRunning(number) && actions.end(order, true) == OcfExitCode.OK) {
                  recorder.note(order.resource() + " has moved to " + target);
                  moved.complete(OcfExitCode.OK);
                }
              });
    }
    return () -> moved.getNow(OcfExitCode.ERROR);
  }

  /** The operations of a deleted resource have the default timeout. */
  private static Duration within(Duration timeout, Duration wanted) {
    return wanted.compareTo(timeout) < 0 ? wanted : timeout.dividedBy(2);
  }

  private Span fromNow() {
    return new Span(recorder.now(), Span.OPEN);
  }

  private static String action(AgentCall call) {
    Map<String, String> given = call.parameters();
    return switch (call.action()) {
      case "monitor" ->
          given.getOrDefault("CRM_meta_interval", "0").equals("0") ? "probe" : "monitor";
      case "notify" ->
          given.get("CRM_meta_notify_type") + "-" + given.get("CRM_meta_notify_operation");
      default -> call.action();
    };
  }

  private static Call.Result result(OcfExitCode code) {
    return switch (code) {
      case OK -> Call.Result.OK;
      case PROMOTED -> Call.Result.PROMOTED;
      case NOT_RUNNING -> Call.Result.NOT_RUNNING;
      default -> Call.Result.FAILED;
    };
  }
}
