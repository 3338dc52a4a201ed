package io.systole.simulation;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Iterables;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.FenceAction;
import io.systole.agents.FenceCall;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.PowerStatus;
import io.systole.agents.ProcessOutput;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.kernel.AgentName;
import io.systole.kernel.NodeName;
import io.systole.protocol.fencing.FencingAction;
import io.systole.simulation.calls.Service;
import io.systole.simulation.engine.InProcessEngine;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Agents that act on the simulated world. They are processes of their own, and go on when the
 * daemon that has started them is killed.
 */
final class SimulatedAgents implements AgentPrograms {

  private final SimNode node;
  private final Cluster cluster;
  private final Observer observer;
  private final Draws draws;

  SimulatedAgents(SimNode node, Observer observer) {
    this.node = node;
    this.cluster = node.cluster();
    this.observer = observer;
    this.draws = cluster.draws(RandomStream.AGENTS);
  }

  @Override
  public AgentRun start(AgentCall call) {
    boolean starts = call.action().equals("start");
    if (starts || call.action().equals("stop")) {
      node.changing(call)
          .ifPresent(other ->
              observer.unfaithful(
                  "runs "
                      + call.action()
                      + " of "
                      + call.resource()
                      + " beside the agent "
                      + other));
    }
    observer.agentStarted(starts && !call.agent().isFenceDevice());
    ResourceActions.Run run =
        cluster.script().begin(new ResourceActions(cluster, node), node.name(), call);
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    Optional<AgentWrite> write = AgentWrite.of(node, call);
    Consumer<Boolean> finish =
        inTime -> {
          node.marked().remove(call.mark());
          result.complete(
              inTime
                  ? run.end().get()
                  : result(OperationStatus.TIMEOUT, OcfExitCode.ERROR, call.limits().timeout()));
        };
    InProcessEngine.Timer end =
        after(
            run.takes(),
            () -> write.ifPresentOrElse(one -> one.begin(finish), () -> finish.accept(true)));
    Runnable kill =
        () -> {
          end.cancel();
          write.ifPresent(AgentWrite::kill);
          run.killed().run();
          node.marked().remove(call.mark());
          result.complete(result(OperationStatus.CANCELLED, OcfExitCode.ERROR, Duration.ZERO));
        };
    node.marked().put(call.mark(), new SimNode.Agent(call, kill));
    return new AgentRun(result, () -> after(Duration.ZERO, kill), write.map(AgentWrite::pauses));
  }

  /** The switch acts at some moment while the agent runs, and its answer may be lost. */
  @Override
  public AgentRun start(FenceCall call) {
    if (call.action() == FenceAction.STATUS) {
      return status(call.device().id());
    }
    boolean works = !draws.chance(cluster.conditions().switchFailuresPerMille());
    boolean answers = works && !draws.chance(cluster.conditions().switchFailuresPerMille());
    Duration drawn = draws.between(Duration.ofMillis(100), Duration.ofSeconds(2));
    Optional<FencingAction> action = FencingAction.ofWord(call.action().toString());
    if (action.isPresent() && node.power().isSilent(call.device().id())) {
      return ending(call.timeout(), OperationStatus.TIMEOUT, OcfExitCode.ERROR);
    }
    Duration acts = action.flatMap(_ -> cluster.script().fence(node.name(), call)).orElse(drawn);
    if (works && action.isPresent() && !cluster.sabotage().switchesLie()) {
      NodeName target = new NodeName(call.target().orElseThrow().node());
      after(acts, () -> node.power().turn(target, call.device().id(), action.get()));
    }
    Duration longest = Comparators.max(acts, call.timeout());
    Duration takes = (answers ? acts : draws.between(acts, longest)).plusMillis(100);
    return ending(takes, OperationStatus.DONE, answers ? OcfExitCode.OK : OcfExitCode.ERROR);
  }

  @Override
  public AgentRun alert(
      String program, ImmutableSortedMap<String, String> environment, Duration timeout) {
    return ending(Duration.ofMillis(10), OperationStatus.DONE, OcfExitCode.OK);
  }

  @Override
  public AgentMetadata metadata(AgentName agent) {
    return description(agent);
  }

  static AgentMetadata description(AgentName agent) {
    AgentMetadata plain =
        described(
            agent.type(),
            "start",
            "stop",
            "monitor",
            "promote",
            "demote",
            "notify",
            "migrate_to",
            "migrate_from");
    return agent.type().equals(LayoutCib.AGENT) ? reloading(plain) : plain;
  }

  @Override
  public AgentMetadata fenceMetadata(String agent) {
    return described(agent, "off", "on", "reboot", "monitor", "status");
  }

  @Override
  public ResourceWatcher watcher() {
    InProcessEngine machine = cluster.network().engine(node.name(), "agents");
    return new SimulatedWatcher(
        cluster, node.name(), report -> machine.after(Duration.ZERO, report));
  }

  @Override
  public void kill(ImmutableSet<String> marks) {
    marks.forEach(mark ->
        Optional.ofNullable(node.marked().get(mark)).ifPresent(agent -> agent.kill().run()));
  }

  /** The answer may be out of date when it arrives. Fence agents use the code 2 for "off". */
  private AgentRun status(String device) {
    boolean off = node.power().isOff(device) || cluster.conditions().devicesReportOff();
    cluster.story().told(device + " reports " + (off ? "off" : "on") + " to " + node.name());
    Duration takes =
        draws.chance(cluster.conditions().switchFailuresPerMille())
            ? draws.seconds(1, 5)
            : Duration.ofMillis(100);
    ProcessOutput line = new ProcessOutput(off ? PowerStatus.OFF_LINE : "Status: ON", 0);
    return ending(
        new AgentResult(OperationStatus.DONE, off ? 2 : 0, "", line, ProcessOutput.NONE, takes));
  }

  private AgentRun ending(Duration takes, OperationStatus status, OcfExitCode code) {
    return ending(result(status, code, takes));
  }

  private AgentRun ending(AgentResult end) {
    CompletableFuture<AgentResult> result = new CompletableFuture<>();
    after(end.took(), () -> result.complete(end));
    return new AgentRun(result, () -> {});
  }

  private InProcessEngine.Timer after(Duration delay, Runnable action) {
    return cluster.network().engine(node.name(), "agents").after(delay, action);
  }

  static AgentResult result(OperationStatus status, OcfExitCode code, Duration took) {
    return new AgentResult(status, code.code(), "", ProcessOutput.NONE, ProcessOutput.NONE, took);
  }

  private static AgentMetadata reloading(AgentMetadata plain) {
    return new AgentMetadata(
        plain.name(),
        plain.version(),
        plain.ocfVersion(),
        "",
        ImmutableList.of(
            parameter(Service.RELOADABLE, true), parameter(Service.NOT_RELOADABLE, false)),
        ImmutableList.copyOf(
            Iterables.concat(plain.actions(), described(plain.name(), "reload-agent").actions())));
  }

  private static AgentMetadata.Parameter parameter(String name, boolean reloadable) {
    return new AgentMetadata.Parameter(name, false, "", reloadable, "string", Optional.empty(), "");
  }

  private static AgentMetadata described(String agent, String... actions) {
    boolean unfences = agent.equals(SimulatedCib.STORAGE_AGENT);
    return new AgentMetadata(
        agent,
        "1",
        "1.1",
        "",
        ImmutableList.of(),
        Stream.of(actions)
            .map(action ->
                new AgentMetadata.Action(
                    action, "", "", "", unfences && action.equals("on"), false))
            .collect(ImmutableList.toImmutableList()));
  }
}
