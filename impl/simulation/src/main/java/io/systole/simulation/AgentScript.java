package io.systole.simulation;

import io.systole.agents.AgentCall;
import io.systole.agents.FenceCall;
import io.systole.kernel.NodeName;
import java.time.Duration;
import java.util.Optional;

/** Decides how long agents take, and whether they succeed. */
interface AgentScript {

  /** Agents take at most 2 s, unless they hang. */
  AgentScript QUICK =
      new AgentScript() {
        @Override
        public ResourceActions.Run begin(ResourceActions actions, NodeName host, AgentCall call) {
          return actions.begin(call);
        }

        @Override
        public Optional<Duration> fence(NodeName by, FenceCall call) {
          return Optional.empty();
        }
      };

  /** A resource agent begins, on the order of the cluster node {@code host}. */
  ResourceActions.Run begin(ResourceActions actions, NodeName host, AgentCall call);

  /** A fence agent begins. Returns the time until its switch acts, or empty for a drawn one. */
  Optional<Duration> fence(NodeName by, FenceCall call);
}
