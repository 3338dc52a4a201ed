package io.systole.admin.agents;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import io.systole.admin.AdminException;
import io.systole.agents.ResourceClass;
import io.systole.kernel.AgentName;
import java.util.List;
import java.util.Optional;

/** Agents of this machine, each as {@code CLASS[:PROVIDER]:TYPE}. */
public record AgentList(ImmutableList<String> agents) {

  /**
   * Finds agents.
   *
   * @param search a class, or a part of a name, ignoring case; the empty string for all
   */
  public static AgentList of(AgentCatalog catalog, String search) throws AdminException {
    String text = Ascii.toLowerCase(search);
    Optional<ResourceClass> standard = ResourceClass.of(text);
    List<AgentName> agents = standard.isPresent() ? catalog.of(standard.get()) : catalog.all();
    ImmutableList<String> names =
        agents.stream()
            .map(AgentName::toString)
            .filter(name -> Ascii.toLowerCase(name).contains(text))
            .collect(toImmutableList());
    if (names.isEmpty()) {
      throw new AdminException(
          AdminException.Kind.NO_SUCH,
          "no agent has '" + text + "' in its name",
          "The packages resource-agents and fence-agents have most agents.");
    }
    return new AgentList(names);
  }
}
