package io.systole.simulation;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.FenceCall;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.kernel.AgentName;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The agents of a remote node. They are processes of their own, and outlive a killed daemon. */
final class RemoteNodeAgents implements AgentPrograms {

  private final Cluster cluster;
  private final RemoteNode node;

  /** By resource. */
  private final Map<String, Running> running = new TreeMap<>();

  private record Running(
      AgentCall call, ResourceActions.Run run, CompletableFuture<AgentResult> result) {}

  RemoteNodeAgents(Cluster cluster, RemoteNode node) {
    this.cluster = cluster;
    this.node = node;
  }

  /** The machine has lost its power. */
  void vanish() {
    running.clear();
  }

  @Override
  public AgentRun start(AgentCall call) {
    Running other = running.get(call.resource());
    if (other != null) {
      String both = call.action() + " of " + call.resource() + " beside " + other.call().action();
      cluster.promises().broken(Promise.SHELLS_ARE_FAITHFUL, node.name() + " runs " + both);
    }
    Running agent =
        new Running(
            call,
            cluster.script().begin(new ResourceActions(cluster, node), node.host(), call),
            new CompletableFuture<>());
    running.put(call.resource(), agent);
    after(
        agent.run().takes(),
        () -> {
          if (running.remove(call.resource(), agent)) {
            agent.result().complete(agent.run().end().get());
          }
        });
    return new AgentRun(agent.result(), () -> after(Duration.ZERO, () -> kill(agent)));
  }

  @Override
  public AgentRun start(FenceCall call) {
    throw RemoteProcess.lacking("fence agents");
  }

  @Override
  public AgentRun alert(
      String program, ImmutableSortedMap<String, String> environment, Duration timeout) {
    throw RemoteProcess.lacking("alerts");
  }

  @Override
  public AgentMetadata metadata(AgentName agent) {
    return SimulatedAgents.description(agent);
  }

  @Override
  public AgentMetadata fenceMetadata(String agent) {
    throw RemoteProcess.lacking("fence agents");
  }

  @Override
  public ResourceWatcher watcher() {
    return new SimulatedWatcher(cluster, node.name(), report -> after(Duration.ZERO, report));
  }

  @Override
  public void kill(ImmutableSet<String> marks) {
    List.copyOf(running.values()).stream()
        .filter(agent -> marks.contains(agent.call().mark()))
        .forEach(this::kill);
  }

  private void kill(Running agent) {
    if (running.remove(agent.call().resource(), agent)) {
      agent.run().killed().run();
      agent
          .result()
          .complete(
              SimulatedAgents.result(OperationStatus.CANCELLED, OcfExitCode.ERROR, Duration.ZERO));
    }
  }

  private void after(Duration delay, Runnable action) {
    cluster.network().time().after(delay, action);
  }
}
