package io.systole.agents;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.xml.Element;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The fence plugins of Linux-HA, such as {@code external/ipmi}. The program {@code stonith} of
 * cluster-glue runs them, with their parameters in its environment.
 *
 * <p>Source: stonith(8).
 */
final class FencePlugins {

  private static final Pattern NAME = Pattern.compile("(?:external/|rhcs/)?\\w[\\w.-]{0,127}");
  private static final Duration LIST_TIMEOUT = Duration.ofSeconds(10);

  /** A plugin's own metadata lacks these fence actions, so they are added. */
  private static final ImmutableList<String> ACTIONS =
      ImmutableList.of("on", "off", "reboot", "list", "validate-all");

  private final AgentSettings settings;
  private final CommandRunner commands;

  FencePlugins(AgentSettings settings, CommandRunner commands) {
    this.settings = settings;
    this.commands = commands;
  }

  static boolean isPlugin(String agent) {
    return !agent.startsWith("fence_") && NAME.matcher(agent).matches();
  }

  Optional<Path> program() {
    return settings.fenceFolders().stream()
        .map(folder -> folder.resolve("stonith"))
        .filter(Files::isRegularFile)
        .findFirst();
  }

  ImmutableSortedSet<String> installed() throws AgentException {
    Optional<Path> program = program();
    if (program.isEmpty()) {
      return ImmutableSortedSet.of();
    }
    Command list =
        new Command(
            ImmutableList.of(program.get().toString(), "-L"),
            AgentEnvironment.ofFenceAgents(settings),
            "",
            Command.Limits.of(LIST_TIMEOUT));
    AgentResult result = AgentResultConverter.of(commands.run(list), "stonith -L");
    if (!result.isOk()) {
      throw new AgentException(
          program.get() + " does not list its plugins: " + result.errors().lastLine());
    }
    return ImmutableSortedSet.copyOf(
        Splitter.on('\n').trimResults().omitEmptyStrings().split(result.output().text()));
  }

  static ImmutableList<String> metadataArguments(Path program, String plugin) {
    return ImmutableList.of(program.toString(), "-t", plugin, "-m");
  }

  /**
   * Adds the fence actions to a plugin's metadata, and removes {@code status}. A plugin's {@code
   * status} reports the health of the device, not the power of a node.
   */
  static Element withFenceActions(Element metadata) {
    Stream<Element> own =
        metadata.child("actions").stream()
            .flatMap(actions -> actions.children().stream())
            .filter(action -> !action.attribute("name", "").equals("status"));
    Stream<Element> added = ACTIONS.stream().map(name -> Element.of("action", "name", name));
    return metadata
        .withoutChildren(child -> child.is("actions"))
        .plus(Element.of("actions").withChildren(Stream.concat(own, added).toList()));
  }

  /**
   * Builds the {@code stonith} command that carries out a request to a fence device.
   *
   * @throws IllegalArgumentException if plugins do not support the requested action
   */
  Command command(FenceCall call, Path program, Map<String, String> parameters, Duration timeout) {
    SortedMap<String, String> environment = new TreeMap<>(parameters);
    call.target().ifPresent(target -> environment.put("nodename", target.node()));
    environment.putAll(AgentEnvironment.ofFenceAgents(settings));
    return new Command(
        ImmutableList.<String>builder()
            .add(program.toString(), "-t", call.device().agent())
            .addAll(arguments(call))
            .build(),
        ImmutableSortedMap.copyOfSorted(environment),
        "",
        Command.Limits.of(timeout));
  }

  private static ImmutableList<String> arguments(FenceCall call) {
    String action = call.device().agentAction(call.action());
    return switch (action) {
      case "reboot", "reset" -> power("reset", call);
      case "off", "poweroff" -> power("off", call);
      case "on", "poweron" -> power("on", call);
      case "list", "hostlist" -> ImmutableList.of("-E", "-l");
      case "monitor", "status", "stat" -> status(call);
      case "validate-all" -> ImmutableList.of("-n");
      default -> throw new IllegalArgumentException("no fence plugin has the action " + action);
    };
  }

  private static ImmutableList<String> power(String request, FenceCall call) {
    FenceTarget target =
        call.target().orElseThrow(() -> new IllegalArgumentException(request + " needs a node"));
    return ImmutableList.of("-E", "-T", request, "--", target.node());
  }

  /**
   * Returns the arguments that check the device's health.
   *
   * <p>The fencer also uses {@code status} to ask whether a device can fence a given node. A
   * healthy plugin would answer yes for every node, although most plugins can reset only one
   * machine. A fencing could then reset the wrong machine and report success. So this question is
   * refused unless the administrator has set {@code pcmk_host_check=status}.
   */
  private static ImmutableList<String> status(FenceCall call) {
    boolean trusted = "status".equals(call.device().parameters().get("pcmk_host_check"));
    if (call.action() == FenceAction.STATUS && !trusted) {
      throw new IllegalArgumentException(call.device().agent() + " can't report a node's state");
    }
    return ImmutableList.of("-E", "-S");
  }
}
