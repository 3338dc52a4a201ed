package io.systole.agents;

import static java.util.Objects.requireNonNull;

import com.google.common.base.Ascii;
import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.AgentName;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;

/**
 * Runs fence agents, and passes their options on standard input as {@code name=value} lines.
 * Linux-HA's fence plugins are called differently, see {@link FencePlugins}. Every fault of a call
 * is returned as a result. Safe to use from any thread.
 *
 * <p>Source: the fence agent API of the fence-agents project.
 */
public final class FenceAgents {

  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The standard input for a metadata request. Some agents ignore their arguments. Without this
   * input, they would run their default action, which is a reboot.
   */
  private static final String METADATA_INPUT = "action=metadata\n";

  private static final String HOST_ARGUMENT = "pcmk_host_argument";

  /** A made-up target for {@code validate-all}. Agents refuse to validate without a target. */
  private static final FenceTarget ANY_TARGET = FenceTarget.named("node1");

  private static final String NOT_INSTALLED = "; install it on this node";

  private static final String NODE_ID = "nodeid";

  /** A parameter with this value, such as {@code port=dynamic}, is set to the node to fence. */
  private static final String DYNAMIC = "dynamic";

  /** Device parameters that the cluster reads, and that are not passed to the agent. */
  private static final ImmutableSet<String> FOR_THE_CLUSTER =
      ImmutableSet.of("action", "crm_feature_set", "provides", "stonith-timeout", "priority");

  private static final int MAX_KNOWN = 1_000;

  private final AgentSettings settings;
  private final CommandRunner commands;
  private final FencePlugins plugins;
  private final Cache<Version, AgentMetadata> known =
      CacheBuilder.newBuilder().maximumSize(MAX_KNOWN).build();

  public FenceAgents(AgentSettings settings) {
    this(settings, new CommandRunner(new ProcessKiller()));
  }

  public FenceAgents(AgentSettings settings, CommandRunner commands) {
    this.settings = settings;
    this.commands = commands;
    this.plugins = new FencePlugins(settings, commands);
  }

  /** Whether the error message of a failed fencing reports that the agent is not installed. */
  public static boolean reportsMissingAgent(String reason) {
    return reason.contains(NOT_INSTALLED);
  }

  /** The program that runs for an agent, if it is installed. */
  public Optional<Path> find(String agent) {
    if (FencePlugins.isPlugin(agent)) {
      return plugins.program();
    }
    if (!AgentName.isSafe(agent) || !agent.startsWith("fence_")) {
      return Optional.empty();
    }
    return folders().stream().map(f -> f.resolve(agent)).filter(Files::isRegularFile).findFirst();
  }

  private ImmutableList<Path> folders() {
    return ImmutableList.<Path>builder()
        .add(settings.own().resolve("fence"))
        .addAll(settings.fenceFolders())
        .build();
  }

  /** The names of all installed fence agents and plugins. */
  public ImmutableSortedSet<String> installed() throws AgentException {
    ImmutableSortedSet.Builder<String> names = ImmutableSortedSet.naturalOrder();
    names.addAll(plugins.installed());
    for (Path folder : folders()) {
      try (DirectoryStream<Path> programs = Files.newDirectoryStream(folder, "fence_*")) {
        for (Path program : programs) {
          if (Files.isExecutable(program) && Files.isRegularFile(program)) {
            names.add(String.valueOf(program.getFileName()));
          }
        }
      } catch (IOException | DirectoryIteratorException e) {
        // A missing folder has no agents. Most nodes lack one of the folders.
      }
    }
    return names.build();
  }

  /**
   * Returns the metadata of an agent as the agent prints it.
   *
   * @throws AgentException if there is no such agent, or if it prints nothing
   */
  public String description(String agent) throws AgentException {
    return askForMetadata(agent, find(agent).orElseThrow(() -> new AgentException(missing(agent))));
  }

  /**
   * Returns the metadata of an agent, cached until the agent's file changes. Concurrent callers
   * share one run of the agent, to avoid extra load on a slow machine.
   *
   * @throws AgentException if there is no such agent, or if its metadata is invalid
   */
  public AgentMetadata metadata(String agent) throws AgentException {
    Path program = find(agent).orElseThrow(() -> new AgentException(missing(agent)));
    try {
      return known.get(
          new Version(agent, program, Files.getLastModifiedTime(program)),
          () -> AgentMetadata.parse(askForMetadata(agent, program)));
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(requireNonNull(e.getCause()), AgentException.class);
      throw new AgentException("the metadata of " + agent + " is not understood", e.getCause());
    } catch (IOException e) {
      throw new AgentException("the metadata of " + agent + " is not understood", e);
    }
  }

  /** Returns the metadata as XML. Parameters that the fencer fills in are marked optional. */
  String metadataText(String agent) throws AgentException {
    String text =
        askForMetadata(agent, find(agent).orElseThrow(() -> new AgentException(missing(agent))));
    try {
      return Xml.write(withOptionalTarget(Xml.parse(AgentMetadata.withoutDocumentType(text))))
          + "\n";
    } catch (XmlException e) {
      throw new AgentException("the metadata of " + agent + " is not understood", e);
    }
  }

  private static Element withOptionalTarget(Element element) {
    return element.is("parameter") && element.attribute("name", "").matches("action|plug|port")
        ? element.with("required", "0")
        : element.withChildren(
            element.children().stream().map(FenceAgents::withOptionalTarget).toList());
  }

  /** Starts a fence agent and returns at once; see {@link AgentRun#result}. */
  public AgentRun start(FenceCall call) {
    FenceDevice device = call.device();
    Optional<Path> program = find(device.agent());
    if (program.isEmpty()) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.NOT_INSTALLED, OcfExitCode.NOT_INSTALLED, missing(device.agent())));
    }
    if (!Files.isExecutable(program.get())) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.ERROR,
              OcfExitCode.INSUFFICIENT_PRIVILEGES,
              program.get() + " may not be executed; give it mode 755"));
    }
    for (Map.Entry<String, String> parameter : device.parameters().entrySet()) {
      if (parameter.getValue().indexOf('\n') >= 0 || parameter.getKey().indexOf('\n') >= 0) {
        return AgentRun.ended(
            AgentResult.notRun(
                OperationStatus.ERROR,
                OcfExitCode.NOT_CONFIGURED,
                String.format(
                    Locale.ROOT,
                    "parameter %s of fence device %s has a line break in it",
                    parameter.getKey(),
                    device.id())));
      }
    }
    FenceRetries attempts = new FenceRetries(call, program.get(), this::command, commands);
    return new AgentRun(attempts.begin(), attempts::cancel);
  }

  public AgentResult run(FenceCall call) {
    return start(call).result().join();
  }

  /**
   * Runs a resource operation on a fence device. A start succeeds if the device answers, and a stop
   * does nothing. The caller keeps track of whether the device is started.
   */
  AgentRun startResource(AgentCall call) {
    FenceDevice device = new FenceDevice(call.resource(), call.agent().type(), call.parameters());
    return switch (call.action()) {
      case "start", "monitor", "status" ->
          start(
              new FenceCall(
                  device, FenceAction.MONITOR, Optional.empty(), call.limits().timeout()));
      case "stop" -> AgentRun.ended(AgentResult.notRun(OperationStatus.DONE, OcfExitCode.OK, ""));
      case "validate-all" ->
          start(
              new FenceCall(
                  device, FenceAction.VALIDATE, Optional.empty(), call.limits().timeout()));
      default ->
          AgentRun.ended(
              AgentResult.notRun(
                  OperationStatus.NOT_SUPPORTED,
                  OcfExitCode.UNIMPLEMENTED,
                  String.format(
                      Locale.ROOT, "fence device %s cannot %s", call.resource(), call.action())));
    };
  }

  private record Version(String agent, Path program, FileTime changed) {}

  private String askForMetadata(String agent, Path program) throws AgentException {
    if (!FencePlugins.isPlugin(agent)) {
      return ask(agent, ImmutableList.of(program.toString(), "-o", "metadata"));
    }
    requirePlugin(agent);
    String text = ask(agent, FencePlugins.metadataArguments(program, agent));
    try {
      return Xml.writeIndented(
          FencePlugins.withFenceActions(Xml.parse(AgentMetadata.withoutDocumentType(text))));
    } catch (XmlException e) {
      throw new AgentException("the metadata of " + agent + " is not understood", e);
    }
  }

  /**
   * Checks that a Linux-HA fence plugin is installed. The program {@code stonith} does not check
   * this: given an unknown name such as {@code external/typo}, it fails without a message.
   */
  private void requirePlugin(String agent) throws AgentException {
    if (!plugins.installed().contains(agent)) {
      throw new AgentException(missing(agent));
    }
  }

  private String ask(String agent, ImmutableList<String> argv) throws AgentException {
    CommandResult result =
        commands.run(
            new Command(
                argv,
                AgentEnvironment.ofFenceAgents(settings),
                METADATA_INPUT,
                new Command.Limits(METADATA_TIMEOUT, Command.METADATA_BYTES)));
    AgentResult meaning = AgentResultConverter.of(result, "metadata of " + agent);
    if (!meaning.isOk()) {
      throw new AgentException(
          String.format(
              Locale.ROOT,
              "fence agent %s did not return its metadata: exit code %d, %s %s",
              agent,
              meaning.exitCode(),
              meaning.reason(),
              meaning.errors().text().strip()));
    }
    return meaning.output().text();
  }

  private Command command(FenceCall call, Path program, Duration timeout) throws AgentException {
    if (FencePlugins.isPlugin(call.device().agent())) {
      return pluginCommand(call, program, timeout);
    }
    return new Command(
        ImmutableList.of(program.toString()),
        AgentEnvironment.ofFenceAgents(settings),
        input(call),
        Command.Limits.of(timeout));
  }

  private Command pluginCommand(FenceCall call, Path program, Duration timeout)
      throws AgentException {
    FenceDevice device = call.device();
    requirePlugin(device.agent());
    if (call.action() == FenceAction.VALIDATE) {
      for (AgentMetadata.Parameter parameter : metadata(device.agent()).parameters()) {
        if (parameter.required() && !device.parameters().containsKey(parameter.name())) {
          throw new IllegalArgumentException("the parameter " + parameter.name() + " is missing");
        }
      }
    }
    return plugins.command(
        call, program, Maps.filterKeys(device.parameters(), FenceAgents::isForAgent), timeout);
  }

  private String input(FenceCall call) {
    FenceDevice device = call.device();
    SortedMap<String, String> options = new TreeMap<>();
    call.target()
        .or(() -> Optional.of(ANY_TARGET).filter(_ -> call.action() == FenceAction.VALIDATE))
        .ifPresent(target -> {
          options.put("nodename", target.node());
          if (target.id().isPresent() && takesNodeId(device.agent())) {
            options.put(NODE_ID, Long.toString(target.id().getAsLong()));
          }
          hostArgument(device).ifPresent(name -> options.put(name, target.port()));
        });
    device
        .parameters()
        .forEach((name, value) -> {
          if (isForAgent(name) && !(options.containsKey(name) && isDynamic(value))) {
            options.put(name, value);
          }
        });
    StringBuilder input = new StringBuilder();
    input.append("action=").append(device.agentAction(call.action())).append('\n');
    options.forEach((name, value) -> input.append(name).append('=').append(value).append('\n'));
    return input.toString();
  }

  private static boolean isForAgent(String parameter) {
    return !parameter.startsWith("pcmk_")
        && !parameter.startsWith("CRM_meta_")
        && !FOR_THE_CLUSTER.contains(parameter);
  }

  private static boolean isDynamic(String value) {
    return Ascii.equalsIgnoreCase(value, DYNAMIC);
  }

  /**
   * Returns the name of the agent's parameter that selects the target, such as {@code plug}. Empty
   * means that the fencer sets no such parameter, for example because the administrator has set it.
   */
  private Optional<String> hostArgument(FenceDevice device) {
    String configured = device.parameters().get(HOST_ARGUMENT);
    if (configured != null) {
      return Ascii.equalsIgnoreCase(configured, "none")
          ? Optional.empty()
          : Optional.of(configured);
    }
    ImmutableList<String> known = hostArguments(device.agent());
    // "plug" and "port" are synonyms. A value configured for either replaces the node's name.
    boolean fixed =
        known.stream()
            .map(device.parameters()::get)
            .anyMatch(value -> value != null && !isDynamic(value));
    return fixed ? Optional.empty() : known.stream().findFirst();
  }

  private ImmutableList<String> hostArguments(String agent) {
    try {
      AgentMetadata metadata = metadata(agent);
      return Stream.of("plug", "port")
          .filter(metadata::hasParameter)
          .collect(ImmutableList.toImmutableList());
    } catch (AgentException notTold) {
      // Missing metadata must not stop a fencing. Assume that the agent's parameter is "port".
      return ImmutableList.of("port");
    }
  }

  private boolean takesNodeId(String agent) {
    try {
      return metadata(agent).hasParameter(NODE_ID);
    } catch (AgentException noMetadata) {
      // Missing metadata must not stop a fencing. The agent still receives the node's name.
      return false;
    }
  }

  private String missing(String agent) {
    return FencePlugins.isPlugin(agent)
        ? "fence agent " + agent + " is no installed plugin of cluster-glue" + NOT_INSTALLED
        : String.format(
            Locale.ROOT,
            "fence agent %s is not in %s or %s%s",
            agent,
            settings.own().resolve("fence"),
            settings.fenceFolders(),
            NOT_INSTALLED);
  }
}
