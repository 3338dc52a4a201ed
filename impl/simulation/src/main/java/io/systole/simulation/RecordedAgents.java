package io.systole.simulation;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentResult;
import io.systole.agents.FenceCall;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.kernel.NodeName;
import io.systole.simulation.calls.Call;
import io.systole.simulation.calls.Span;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Agents whose calls are recorded, and whose times a play or a storm chooses. */
final class RecordedAgents implements AgentScript {

  static final Duration LONGEST = Duration.ofMinutes(10);

  /**
   * The course of one call.
   *
   * @param actsPerMille the part of the time after which the agent changes or reads the world
   */
  record Pace(Duration takes, boolean works, int actsPerMille) {

    static final int AT_THE_END = 1000;
    static final Pace QUICK = new Pace(Duration.ofMillis(500), true, AT_THE_END);

    /** An agent that acts at once, at its end, or at any moment between. */
    static Pace drawn(Duration takes, boolean works, Draws draws) {
      return new Pace(takes, works, draws.pick(List.of(1, draws.below(AT_THE_END), AT_THE_END)));
    }
  }

  private static final String IGNORED = "CRM_meta_max_fail_ignore";
  private static final int TIMEOUTS_PER_MILLE = 400;

  /** By node and resource, the timeouts in a row since a monitor has succeeded. */
  private final Map<List<String>, Integer> timeouts = new HashMap<>();

  private final List<Call> timedOut = new ArrayList<>();
  private final Recorder recorder;
  private final Supplier<Cluster> cluster;
  private Function<Call, Pace> pacing = _ -> Pace.QUICK;
  private boolean failedAnyCall;

  RecordedAgents(Recorder recorder, Supplier<Cluster> cluster) {
    this.recorder = recorder;
    this.cluster = cluster;
  }

  /** The function is asked when a call begins, except for recurring monitors. */
  void pace(Function<Call, Pace> newPacing) {
    pacing = newPacing;
  }

  boolean hasFailedAnyCall() {
    return failedAnyCall;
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
    failedAnyCall |= !pace.works();
    Duration takes = within(order.limits().timeout(), pace.takes());
    actions.claim(order);
    boolean stumbles = stumbles(call);
    // A machine that has moved stays there, also if the agent fails afterwards.
    Supplier<OcfExitCode> effect =
        Suppliers.memoize(() -> act(actions, order, pace.works() || call.is("migrate_to")));
    if (pace.actsPerMille() < Pace.AT_THE_END) {
      actions.after(
          takes.multipliedBy(pace.actsPerMille()).dividedBy(Pace.AT_THE_END),
          () -> {
            if (recorder.isRunning(number)) {
              var _ = effect.get();
            }
          });
    }
    return new ResourceActions.Run(
        takes,
        () -> {
          OcfExitCode done = effect.get();
          OcfExitCode code = pace.works() ? done : OcfExitCode.ERROR;
          recorder.end(number, result(code));
          return ended(call, code, stumbles, takes);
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

  /** The monitors that have timed out within their tolerance. */
  Stream<Call> timedOut() {
    return timedOut.stream();
  }

  /**
   * Whether a monitor that has found its resource before is to time out, within its tolerance. The
   * monitor after the end of a process has no tolerance.
   */
  private boolean stumbles(Call call) {
    List<String> place = List.of(call.node(), call.resource());
    if (!call.is("monitor")) {
      timeouts.remove(place);
      return false;
    }
    boolean alarmed = cluster.get().world().falseAlarms().remove(place);
    int tolerated = alarmed ? 0 : Integer.parseInt(call.parameters().getOrDefault(IGNORED, "0"));
    boolean stumbles =
        timeouts.getOrDefault(place, tolerated) < tolerated
            && cluster.get().draws(RandomStream.AGENTS).chance(TIMEOUTS_PER_MILLE);
    timeouts.computeIfPresent(place, (_, count) -> stumbles ? count + 1 : count);
    return stumbles;
  }

  /** The chronicle has such a timeout as a success, so a recovery after it lacks a reason. */
  private AgentResult ended(Call call, OcfExitCode code, boolean stumbles, Duration takes) {
    List<String> place = List.of(call.node(), call.resource());
    boolean found = call.is("monitor") && (code == OcfExitCode.OK || code == OcfExitCode.PROMOTED);
    if (found && stumbles && !cluster.get().world().falseAlarms().contains(place)) {
      recorder.noteOfMonitor(call + " times out");
      timedOut.add(call);
      return SimulatedAgents.result(OperationStatus.TIMEOUT, OcfExitCode.ERROR, takes);
    }
    if (found) {
      timeouts.put(place, 0);
    } else {
      timeouts.remove(place);
    }
    return SimulatedAgents.result(OperationStatus.DONE, code, takes);
  }

  private OcfExitCode act(ResourceActions actions, AgentCall order, boolean works) {
    OcfExitCode code = actions.end(order, works);
    if (order.action().equals("migrate_to") && code == OcfExitCode.OK) {
      recorder.note(order.resource() + " has moved to " + ResourceActions.target(order));
    }
    return code;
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
