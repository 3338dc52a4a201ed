package io.systole.agents;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.AgentName;
import io.systole.xml.XmlException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs resource agents by their standard calling conventions. Every fault of a call (a missing
 * agent, an unsupported class, a name that leads out of the folder of agents) is returned as a
 * result. Safe to use from any thread.
 *
 * <p>Source: OCF Resource Agent API 1.1.
 */
public final class AgentRunner {

  private static final Duration METADATA_TIMEOUT = Duration.ofSeconds(30);

  private final AgentSettings settings;
  private final CommandRunner commands;
  private final FenceAgents fenceAgents;
  private final InitScripts initScripts;
  private final SystemdUnits units;
  private final ImmutableSortedMap<String, String> ocfEnvironment;
  private final MonitorEnvironmentCache launches = new MonitorEnvironmentCache();

  private static final AgentName REMOTE = AgentName.ocf("pacemaker", "remote");

  public AgentRunner(AgentSettings settings) {
    this(settings, new CommandRunner(new ProcessKiller()));
  }

  public AgentRunner(AgentSettings settings, CommandRunner commands) {
    this.settings = settings;
    this.commands = commands;
    this.ocfEnvironment = OcfEnvironment.common(AgentEnvironment.ofOcfAgents(settings));
    this.fenceAgents = new FenceAgents(settings, commands);
    this.initScripts = new InitScripts(settings, commands);
    this.units = new SystemdUnits(settings.services());
  }

  /** Starts an operation and returns at once; see {@link AgentRun#result}. */
  public AgentRun start(AgentCall call) {
    AgentName agent = call.agent();
    Optional<ResourceClass> known = ResourceClass.of(agent.standard());
    if (known.isEmpty()) {
      return notInstalled(
          String.format(
              Locale.ROOT,
              "class '%s' of resource %s is not known; use ocf, stonith, systemd, lsb or service",
              agent.standard(),
              call.resource()));
    }
    return switch (known.get()) {
      case OCF -> agent.equals(REMOTE) ? startConnection(call) : startOcf(call);
      case STONITH -> fenceAgents.startResource(call);
      case LSB -> initScripts.start(call);
      case SYSTEMD -> units.start(call);
      case SERVICE -> unit(agent).isPresent() ? units.start(call) : initScripts.start(call);
    };
  }

  /** The agent's systemd unit. Empty for the class {@code service} if an init script exists. */
  public Optional<String> unit(AgentName agent) {
    return ResourceClass.of(agent.standard())
        .filter(kind ->
            kind == ResourceClass.SYSTEMD
                || (kind == ResourceClass.SERVICE && !initScripts.has(agent.type())))
        .map(_ -> UnitName.of(agent.type(), false).toString());
  }

  public AgentResult run(AgentCall call) {
    return start(call).result().join();
  }

  /**
   * Returns an agent's metadata. For a systemd unit or init script, the metadata is generated.
   *
   * @throws AgentException if there is no such agent, or if its metadata is invalid
   */
  public AgentMetadata metadata(AgentName agent) throws AgentException {
    try {
      return AgentMetadata.parse(metadataText(agent));
    } catch (XmlException e) {
      throw new AgentException("the meta-data of " + agent + " is not understood", e);
    }
  }

  /**
   * Returns the metadata of an agent as XML text.
   *
   * @throws AgentException if the agent does not return its metadata
   */
  public String metadataText(AgentName agent) throws AgentException {
    if (agent.isFenceDevice()) {
      return fenceAgents.metadataText(agent.type());
    }
    Command.Limits limits = new Command.Limits(METADATA_TIMEOUT, Command.METADATA_BYTES);
    AgentResult result =
        run(new AgentCall(agent, agent.type(), "meta-data", ImmutableSortedMap.of(), limits, ""));
    if (!result.isOk()) {
      throw new AgentException(
          String.format(
              Locale.ROOT,
              "agent %s did not return its meta-data: %s %s",
              agent,
              OcfExitCode.describe(result.exitCode()),
              result.reason()));
    }
    return result.output().text();
  }

  /**
   * Handles {@code ocf:pacemaker:remote}, which has no agent program. This class cannot connect to
   * a remote node, so a start fails. A stop succeeds, because a failed stop would get a healthy
   * node fenced.
   */
  private AgentRun startConnection(AgentCall call) {
    return switch (call.action()) {
      case "stop" -> AgentRun.ended(AgentResult.notRun(OperationStatus.DONE, OcfExitCode.OK, ""));
      case "monitor", "status" ->
          AgentRun.ended(
              AgentResult.notRun(OperationStatus.DONE, OcfExitCode.NOT_RUNNING, "not connected"));
      case "start" ->
          AgentRun.ended(
              AgentResult.notRun(
                  OperationStatus.DONE,
                  OcfExitCode.ERROR,
                  "remote node "
                      + call.resource()
                      + " cannot be reached: only a cluster node can connect to it"));
      default -> startOcf(call);
    };
  }

  private AgentRun startOcf(AgentCall call) {
    AgentName agent = call.agent();
    Optional<Found> found = agent.isSafe() ? find(agent) : Optional.empty();
    if (found.isEmpty()) {
      return notInstalled(
          String.format(
              Locale.ROOT,
              "agent %s of resource %s is not in %s",
              agent,
              call.resource(),
              places(agent)));
    }
    Path program = found.get().program();
    if (!Files.isExecutable(program)) {
      return AgentRun.ended(
          AgentResult.notRun(
              OperationStatus.ERROR,
              OcfExitCode.INSUFFICIENT_PRIVILEGES,
              program + " may not be executed; give it mode 755"));
    }
    Optional<String> bad = OcfEnvironment.notPassable(call.parameters());
    if (bad.isPresent()) {
      return AgentRun.ended(
          AgentResult.notRun(OperationStatus.ERROR, OcfExitCode.NOT_CONFIGURED, bad.get()));
    }
    Optional<AgentLogFile> log =
        settings
            .logs()
            .filter(_ -> !settings.environment().containsKey(AgentLogFile.VARIABLE))
            .flatMap(folder -> AgentLogFile.of(folder, call));
    Optional<ShellTrace> trace = ShellTrace.of(call, program, settings.logs());
    ImmutableList<String> argv =
        trace
            .map(one -> one.argv(call.action()))
            .orElseGet(() -> ImmutableList.of(program.toString(), call.action()));
    CommandRun run =
        commands.start(launches.of(call, program, () -> launch(call, argv, found.get(), log)));
    String what = call.action() + " of " + call.resource() + " (" + agent + ")";
    return new AgentRun(
        run.result()
            .thenApply(
                result -> log.map(file -> file.movedInto(result, call.action())).orElse(result))
            .thenApply(result -> trace.map(one -> one.movedInto(result)).orElse(result))
            .thenApply(result -> AgentResultConverter.of(result, what)),
        run::cancel,
        Optional.of(run.pauses()));
  }

  private CommandRunner.Launch launch(
      AgentCall call, ImmutableList<String> argv, Found found, Optional<AgentLogFile> log) {
    return new CommandRunner.Launch(
        new Command(argv, environment(call, found.root(), log), "", call.limits()));
  }

  private ImmutableSortedMap<String, String> environment(
      AgentCall call, Path root, Optional<AgentLogFile> log) {
    SortedMap<String, String> all = new TreeMap<>(ocfEnvironment);
    OcfEnvironment.add(call, root, all);
    log.ifPresent(file -> all.put(AgentLogFile.VARIABLE, file.path().toString()));
    if (!call.mark().isEmpty()) {
      all.put(AgentCall.MARK, call.mark());
    }
    return ImmutableSortedMap.copyOfSorted(all);
  }

  /** The file of an OCF agent, if it is installed. */
  public Optional<Path> program(AgentName agent) {
    return agent.isSafe() ? find(agent).map(Found::program) : Optional.empty();
  }

  private record Found(Path program, Path root) {}

  private Optional<Found> find(AgentName agent) {
    Path own = settings.own().resolve("ocf").resolve(agent.provider()).resolve(agent.type());
    if (Files.isRegularFile(own)) {
      return Optional.of(new Found(own, settings.ocfRoots().getFirst()));
    }
    for (Path root : settings.ocfRoots()) {
      Path program = root.resolve("resource.d").resolve(agent.provider()).resolve(agent.type());
      if (Files.isRegularFile(program)) {
        return Optional.of(new Found(program, root));
      }
    }
    return Optional.empty();
  }

  private String places(AgentName agent) {
    ImmutableList.Builder<String> places = ImmutableList.builder();
    places.add(settings.own().resolve("ocf") + "/" + agent.provider());
    for (Path root : settings.ocfRoots()) {
      places.add(root.resolve("resource.d") + "/" + agent.provider());
    }
    return String.join(" or ", places.build());
  }

  static AgentRun notInstalled(String reason) {
    return AgentRun.ended(
        AgentResult.notRun(OperationStatus.NOT_INSTALLED, OcfExitCode.NOT_INSTALLED, reason));
  }
}
