package io.systole.admin.agents;

import com.google.common.collect.ImmutableSet;
import io.systole.agents.AgentMetadata;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The required parameters and default operations of a new resource, from its agent's metadata. */
public record AgentDefaults(String id, AgentName agent, AgentMetadata metadata) {
  private static final ImmutableSet<String> TIMED =
      ImmutableSet.of("start", "stop", "promote", "demote", "notify", "migrate_to", "migrate_from");
  private static final String INTERVAL = "60s";

  /**
   * The parameters that the user must set. Empty for a fence agent, whose metadata requires too
   * much: parameters that the fencer sets, and both names of a renamed parameter.
   */
  public List<String> required() {
    return metadata.parameters().stream()
        .filter(parameter -> parameter.required() && !agent.isFenceDevice())
        .filter(parameter -> parameter.defaultValue().orElse("").isEmpty())
        .map(AgentMetadata.Parameter::name)
        .toList();
  }

  /** Whether the name is a valid parameter. Built-in ones like {@code pcmk_delay_max} count too. */
  public boolean knows(String name) {
    return metadata.hasParameter(name)
        || (agent.isFenceDevice() ? name.startsWith("pcmk_") : name.startsWith("trace_"));
  }

  /** The default operations of a new resource, with the timeouts that the agent advises. */
  public Element operations(boolean promotable) {
    Element.Builder operations = Element.builder("operations");
    String interval =
        advice("monitor", AgentMetadata.Action::interval)
            .filter(text -> !text.matches("0+s?"))
            .orElse(INTERVAL);
    operations.child(operation("monitor", interval));
    if (promotable) {
      operations.child(promotedMonitor(interval));
    }
    TIMED.stream()
        .map(name -> operation(name, "0s"))
        .filter(op -> op.has("timeout"))
        .forEach(operations::child);
    return operations.build();
  }

  /** The monitor of the promoted role. Its interval must differ from {@code otherInterval}. */
  public Element promotedMonitor(String otherInterval) {
    return operation("monitor", otherInterval.matches("9s?") ? "8s" : "9s")
        .with("id", id + "-monitor-promoted")
        .with("role", "Promoted");
  }

  private Element operation(String name, String interval) {
    return Element.builder("op")
        .attribute("id", id + "-" + name)
        .attribute("name", name)
        .attribute("interval", interval)
        .attribute("timeout", advice(name, AgentMetadata.Action::timeout))
        .build();
  }

  private Optional<String> advice(String name, Function<AgentMetadata.Action, String> part) {
    return metadata.actions().stream()
        .filter(action -> action.name().equals(name))
        .map(part)
        .filter(text -> !text.isEmpty())
        .findFirst();
  }
}
