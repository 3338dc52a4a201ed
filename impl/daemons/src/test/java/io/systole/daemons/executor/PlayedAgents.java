package io.systole.daemons.executor;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.reflect.Reflection;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.FenceCall;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.PausableTimeoutClock;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.AgentName;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Agents that end when the test wants, and their watches. For the test's thread alone. */
final class PlayedAgents implements AgentPrograms, ResourceWatcher {

  private final List<Run> running = new ArrayList<>();
  private final Map<String, ResourceWatcher.Listener> watches = new TreeMap<>();
  private final List<String> unwatched = new ArrayList<>();
  private final PausableTimeoutClock pauses;
  private final ManualNode node;

  private record Run(AgentCall call, CompletableFuture<AgentResult> result) {}

  PlayedAgents(ManualNode node) {
    this.node = node;
    this.pauses = new PausableTimeoutClock(() -> node.elapsed().toNanos());
  }

  static AgentResult result(OperationStatus status) {
    return AgentResult.notRun(
        status, status == OperationStatus.DONE ? OcfExitCode.OK : OcfExitCode.ERROR, "");
  }

  /** The node with these agents in place of processes. */
  RoleContext context() {
    return replacing(RoleContext.class, "platform", replacing(Platform.class, "agents", this));
  }

  /** Each as {@code RESOURCE ACTION}, the oldest first. */
  List<String> running() {
    node.driver().settle();
    return running.stream().map(run -> run.call().resource() + " " + run.call().action()).toList();
  }

  /** Lets the oldest agent succeed, and returns its call. */
  AgentCall finish() {
    node.driver().settle();
    Run run = running.removeFirst();
    run.result().complete(result(OperationStatus.DONE));
    node.driver().settle();
    return run.call();
  }

  /** By resource. */
  Map<String, ResourceWatcher.Listener> watches() {
    return watches;
  }

  ResourceWatcher.Listener watchOf(String resource) {
    return Objects.requireNonNull(watches.get(resource), resource);
  }

  /** The resource of each call of {@link #unwatch}. */
  List<String> unwatched() {
    return unwatched;
  }

  /** The sum of the pauses of all agents. */
  Duration paused() {
    return Duration.ofNanos(pauses.totalNanos());
  }

  @Override
  public AgentRun start(AgentCall call) {
    Run run = new Run(call, new CompletableFuture<>());
    running.add(run);
    Runnable kill =
        () -> {
          running.remove(run);
          run.result().complete(result(OperationStatus.CANCELLED));
        };
    return new AgentRun(run.result(), kill, Optional.of(pauses));
  }

  @Override
  public AgentRun start(FenceCall call) {
    throw new AssertionError("the test has no fence agents");
  }

  @Override
  public AgentRun alert(
      String program, ImmutableSortedMap<String, String> environment, Duration timeout) {
    throw new AssertionError("the test has no alerts");
  }

  @Override
  public AgentMetadata metadata(AgentName agent) throws AgentException {
    throw new AgentException("the test has no meta-data");
  }

  @Override
  public AgentMetadata fenceMetadata(String agent) throws AgentException {
    throw new AgentException("the test has no meta-data");
  }

  @Override
  public ResourceWatcher watcher() {
    return this;
  }

  @Override
  public void kill(ImmutableSet<String> marks) {
    // No process was started.
  }

  @Override
  public void watch(String resource, AgentName agent, ResourceWatcher.Listener listener) {
    watches.put(resource, listener);
  }

  @Override
  public void unwatch(String resource) {
    watches.remove(resource);
    unwatched.add(resource);
  }

  private <T> T replacing(Class<T> type, String getter, Object value) {
    return Reflection.newProxy(
        type,
        (_, method, arguments) -> {
          try {
            return method.getName().equals(getter) ? value : method.invoke(node, arguments);
          } catch (InvocationTargetException e) {
            throw Objects.requireNonNull(e.getCause());
          }
        });
  }
}
