package io.systole.daemons.executor;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.node.disk.Disk;
import io.systole.protocol.executor.ExecutorState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Records running agent calls, so that a restarted executor can kill their processes. Each call is
 * an empty file in the run folder. That works even if the folder is too full for the journal.
 *
 * <p>The processes are found by a mark: a unique text in the agent's environment. A service that
 * the agent starts inherits the mark. To spare such services, no executor of the node reuses a
 * mark, and only the processes of unfinished calls are killed.
 */
final class RunningAgentMarkers {

  private final Disk disk;
  private final Path folder;
  private final String prefix;
  private final long incarnation;

  RunningAgentMarkers(Disk disk, Path folder, String prefix, long incarnation) {
    this.disk = disk;
    this.folder = folder;
    this.prefix = prefix;
    this.incarnation = incarnation;
  }

  /** Creates the instance for a new executor, and kills the agents that earlier ones left. */
  static RunningAgentMarkers afterKillingLeftovers(
      RoleContext context, AgentPrograms agents, ExecutorState recalled) throws RoleException {
    RunningAgentMarkers open =
        new RunningAgentMarkers(
            context.platform().disk(),
            context.configuration().run().resolve("calls"),
            RunningAgents.markPrefix(context.configuration()),
            context.incarnation());
    try {
      open.killLeftovers(agents, recalled);
    } catch (IOException e) {
      throw new RoleException(
          "agents of an earlier executor can't be ended: " + e.getMessage() + "; end them by hand",
          e);
    }
    return open;
  }

  /** The mark that identifies a call in the environment of its processes. */
  String mark(long callId) {
    return prefix + name(callId);
  }

  /** Notes a call before its agent starts. */
  void open(long callId) throws IOException {
    disk.folder(folder).write(name(callId), new byte[0]);
  }

  /** Forgets an ended call, so that a restarted executor does not kill the agent's services. */
  void close(long callId) throws IOException {
    delete(name(callId));
  }

  /**
   * Kills the agents that earlier executors have left, with all processes that they started.
   *
   * @param recalled the state from the journal. Older versions wrote no file per running call, so
   *     after an update only the journal lists their calls.
   */
  void killLeftovers(AgentPrograms agents, ExecutorState recalled) throws IOException {
    ImmutableList<String> names =
        disk.exists(folder) ? disk.folder(folder).list() : journaled(recalled);
    agents.kill(names.stream().map(prefix::concat).collect(ImmutableSet.toImmutableSet()));
    for (String name : names) {
      delete(name);
    }
  }

  private void delete(String name) throws IOException {
    if (disk.exists(folder)) {
      disk.folder(folder).delete(name);
    }
  }

  private static ImmutableList<String> journaled(ExecutorState state) {
    return state.resources().values().stream()
        .flatMap(resource ->
            Stream.concat(
                resource.running().stream(),
                resource.recurring().values().stream().map(r -> r.call())))
        .map(call -> Long.toString(call.id()))
        .collect(ImmutableList.toImmutableList());
  }

  private String name(long callId) {
    return incarnation + "." + callId;
  }
}
