package io.systole.admin.agents;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableMap;
import io.systole.admin.AdminException;
import io.systole.admin.AdminException.Kind;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentRunner;
import io.systole.agents.AgentSettings;
import io.systole.agents.InstalledAgents;
import io.systole.agents.ResourceClass;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Finds and describes the agents that are installed on this machine. */
public final class AgentCatalog {

  /** Reads the node's agent settings on demand. Only some questions need them. */
  @FunctionalInterface
  public interface Settings {
    AgentSettings read() throws AdminException;
  }

  private static final ImmutableMap<String, String> PACKAGES =
      ImmutableMap.of("heartbeat", "resource-agents");

  private static final int MAX_SCRIPT_BYTES = 4 << 20;

  private final Settings settings;
  private final Map<AgentName, AgentMetadata> described = new ConcurrentHashMap<>();

  public AgentCatalog(Settings settings) {
    this.settings = settings;
  }

  /** Parses {@code CLASS[:PROVIDER]:TYPE}. The name of a systemd unit may contain colons. */
  public static AgentName parse(String text) throws AdminException {
    int count = text.startsWith("ocf:") ? 3 : 2;
    List<String> parts = Splitter.on(':').omitEmptyStrings().limit(count).splitToList(text);
    if (parts.size() < count) {
      throw AdminException.usage(
          "'" + text + "' is not a valid agent specification",
          "Write it as ocf:heartbeat:IPaddr2 or systemd:nginx.");
    }
    return new AgentName(parts.getFirst(), count == 3 ? parts.get(1) : "", parts.getLast());
  }

  public static AgentName nameOf(Element primitive) {
    return new AgentName(
        primitive.attribute("class", ""),
        primitive.attribute("provider", ""),
        primitive.attribute("type", ""));
  }

  public List<AgentName> all() throws AdminException {
    return Stream.concat(of(ResourceClass.OCF).stream(), of(ResourceClass.STONITH).stream())
        .toList();
  }

  public List<AgentName> of(ResourceClass standard) throws AdminException {
    InstalledAgents installed = new InstalledAgents(settings.read());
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
      throw new AdminException(Kind.UNAVAILABLE, String.valueOf(e.getMessage()), "");
    }
    return found;
  }

  /** Finds an agent by its full name, or by a type that only one agent has, ignoring case. */
  public AgentName find(String text) throws AdminException {
    if (text.contains(":")) {
      return parse(text);
    }
    List<AgentName> all = all();
    List<AgentName> found =
        all.stream().filter(agent -> Ascii.equalsIgnoreCase(agent.type(), text)).toList();
    if (found.isEmpty()) {
      throw AdminException.noSuch("agent", text, all.stream().map(AgentName::type).toList());
    }
    if (found.size() > 1) {
      throw AdminException.usage(
          "several agents are named '" + text + "'",
          "Name one of " + Joiner.on(", ").join(found) + ".");
    }
    return found.getFirst();
  }

  public AgentMetadata describe(AgentName agent) throws AdminException {
    try {
      AgentMetadata metadata = described.get(agent);
      if (metadata == null) {
        metadata = new AgentRunner(settings.read()).metadata(agent);
        described.put(agent, metadata);
      }
      return metadata;
    } catch (AgentException e) {
      if (agent.isConnection()) {
        return RemoteConnectionMetadata.metadata();
      }
      throw new AdminException(Kind.NO_SUCH, String.valueOf(e.getMessage()), remedy(agent));
    }
  }

  /** The text of an OCF agent's file. It is empty if the agent is missing or cannot be read. */
  public Optional<String> script(AgentName agent) {
    try {
      Optional<Path> program = new AgentRunner(settings.read()).program(agent);
      if (program.isEmpty()) {
        return Optional.empty();
      }
      try (InputStream in = Files.newInputStream(program.get())) {
        return Optional.of(new String(in.readNBytes(MAX_SCRIPT_BYTES), ISO_8859_1));
      }
    } catch (IOException | AdminException e) {
      return Optional.empty();
    }
  }

  private static String remedy(AgentName agent) {
    String holder = agent.isFenceDevice() ? "fence-agents" : PACKAGES.get(agent.provider());
    return (holder == null ? "" : "Such agents are in the package " + holder + ". ")
        + "See: systole agent list";
  }
}
