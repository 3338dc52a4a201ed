package io.systole.tools.resource;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentRunner;
import io.systole.agents.InstalledAgents;
import io.systole.agents.ResourceClass;
import io.systole.kernel.AgentName;
import io.systole.tools.Context;
import io.systole.tools.ExitCode;
import io.systole.tools.ToolException;
import io.systole.xml.Element;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The agents of this machine, by the names that people type. */
public final class AgentCatalog {
  private final Context context;

  public AgentCatalog(Context context) {
    this.context = context;
  }

  /** Reads {@code CLASS[:PROVIDER]:TYPE}. The name of a unit may have colons of its own. */
  public static AgentName parse(String text) throws ToolException {
    int count = text.startsWith("ocf:") ? 3 : 2;
    List<String> parts = Splitter.on(':').omitEmptyStrings().limit(count).splitToList(text);
    if (parts.size() < count) {
      throw ToolException.usage(
          "'" + text + "' is not a valid agent specification",
          "Write it as ocf:heartbeat:IPaddr2 or systemd:nginx.");
    }
    return new AgentName(parts.getFirst(), count == 3 ? parts.get(1) : "", parts.getLast());
  }

  /** The agent of a {@code <primitive>}. */
  public static AgentName nameOf(Element primitive) {
    return new AgentName(
        primitive.attribute("class", ""),
        primitive.attribute("provider", ""),
        primitive.attribute("type", ""));
  }

  /** Resource agents and fence agents. */
  List<AgentName> all() throws ToolException {
    return Stream.concat(of(ResourceClass.OCF).stream(), of(ResourceClass.STONITH).stream())
        .toList();
  }

  List<AgentName> of(ResourceClass standard) throws ToolException {
    InstalledAgents installed = new InstalledAgents(context.agents());
    Collection<String> providers =
        standard == ResourceClass.OCF ? installed.providers("") : List.of("");
    List<AgentName> found = new ArrayList<>();
    try {
      for (String provider : providers) {
        installed
            .types(standard, provider)
            .forEach(type -> found.add(new AgentName(standard.toString(), provider, type)));
      }
    } catch (AgentException e) {
      throw new ToolException(ExitCode.UNAVAILABLE, String.valueOf(e.getMessage()), "");
    }
    return found;
  }

  /** The agent of a full name, or the only one of a type in any case. */
  AgentName find(String text) throws ToolException {
    if (text.contains(":")) {
      return parse(text);
    }
    List<AgentName> all = all();
    List<AgentName> found =
        all.stream().filter(agent -> Ascii.equalsIgnoreCase(agent.type(), text)).toList();
    if (found.isEmpty()) {
      throw context.noSuch("agent", text, all.stream().map(AgentName::type).toList());
    }
    if (found.size() > 1) {
      throw ToolException.usage(
          "several agents are named '" + text + "'",
          "Name one of " + Joiner.on(", ").join(found) + ".");
    }
    return found.getFirst();
  }

  public AgentMetadata describe(AgentName agent) throws ToolException {
    try {
      return new AgentRunner(context.agents()).metadata(agent);
    } catch (AgentException e) {
      throw new ToolException(
          ExitCode.NO_SUCH, String.valueOf(e.getMessage()), "See: systole agent list");
    }
  }
}
