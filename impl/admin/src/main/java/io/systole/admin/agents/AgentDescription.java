package io.systole.admin.agents;

import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.agents.AgentMetadata;
import io.systole.kernel.AgentName;

/**
 * An agent with its parameters and actions.
 *
 * @param agent the agent's full name
 * @param required the parameters that a new resource must have
 */
public record AgentDescription(
    String agent, ImmutableList<String> required, AgentMetadata metadata) {

  /**
   * Asks an agent for its metadata.
   *
   * @param name a full name, or a type that only one agent has
   */
  public static AgentDescription of(AgentCatalog catalog, String name) throws AdminException {
    AgentName agent = catalog.find(name);
    AgentMetadata metadata = catalog.describe(agent);
    return new AgentDescription(
        agent.toString(),
        ImmutableList.copyOf(new AgentDefaults("NAME", agent, metadata).required()),
        metadata);
  }
}
