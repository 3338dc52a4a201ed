package io.systole.daemons.runtime;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.agents.AgentCall;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentRun;
import io.systole.agents.FenceCall;
import io.systole.agents.watch.ResourceWatcher;
import io.systole.kernel.AgentName;
import java.io.IOException;
import java.time.Duration;

/** The programs that a role starts. Only {@code kill} and the metadata methods block. */
public interface AgentPrograms {

  AgentRun start(AgentCall call);

  AgentRun start(FenceCall call);

  AgentRun alert(String program, ImmutableSortedMap<String, String> environment, Duration timeout);

  AgentMetadata metadata(AgentName agent) throws AgentException;

  AgentMetadata fenceMetadata(String agent) throws AgentException;

  /** Watches the resources that these agents have started. */
  ResourceWatcher watcher();

  /** Kills all processes that have one of these values of {@link AgentCall#mark}. */
  void kill(ImmutableSet<String> marks) throws IOException;
}
