package io.systole.daemons.runtime;

import io.systole.cluster.ClusterEngine;
import io.systole.cluster.EngineException;
import io.systole.node.config.NodeConfiguration;

/** Opens the engine that a node is configured for. */
@FunctionalInterface
public interface EngineFactory {

  /**
   * Opens a connection to the engine. The caller must close it.
   *
   * @param role the calling role, for the engine's logs
   * @param build the build id of the process
   */
  ClusterEngine open(NodeConfiguration configuration, String role, String build)
      throws EngineException;
}
