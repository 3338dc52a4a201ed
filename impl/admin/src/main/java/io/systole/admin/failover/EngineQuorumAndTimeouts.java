package io.systole.admin.failover;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.admin.access.Session;
import io.systole.node.config.NodeConfiguration;
import java.util.Optional;

/**
 * Facts about the engine that the CIB lacks. They are needed to predict a failover.
 *
 * @param detectionMillis the time after which the engine reports a lost node
 * @param needed the nodes whose loss would end quorum; empty if the votes are unknown
 */
public record EngineQuorumAndTimeouts(
    long detectionMillis, Optional<ImmutableList<String>> needed) {
  /** The facts assumed for a saved CIB: Corosync's default token and consensus times. */
  public static final EngineQuorumAndTimeouts USUAL =
      new EngineQuorumAndTimeouts(6_600, Optional.empty());

  public static EngineQuorumAndTimeouts of(Session session) throws AdminException {
    if (session.redirection().isPresent()) {
      return USUAL;
    }
    NodeConfiguration self = session.configuration();
    return self.engine().type() == NodeConfiguration.EngineType.REMOTE
        ? USUAL
        : new EngineQuorumAndTimeouts(
            self.engine().quorum().times().stall().toMillis(),
            Optional.of(session.cluster().engineNodes())
                .filter(voters -> !voters.isEmpty())
                .flatMap(voters -> QuorumAfterNodeLoss.neededNodes(self, voters)));
  }
}
