package io.systole.daemons.fencer;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.agents.AgentException;
import io.systole.agents.AgentMetadata;
import io.systole.agents.AgentResult;
import io.systole.agents.AgentRun;
import io.systole.agents.FenceAction;
import io.systole.agents.FenceCall;
import io.systole.agents.FenceDevice;
import io.systole.agents.FenceTarget;
import io.systole.agents.FenceTargetList;
import io.systole.agents.OcfExitCode;
import io.systole.agents.OperationStatus;
import io.systole.agents.PowerStatus;
import io.systole.daemons.log.AgentLog;
import io.systole.daemons.runtime.AgentPrograms;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.secrets.AgentOutputRedactor;
import io.systole.node.secrets.Secrets;
import io.systole.protocol.fencing.ActionTerms;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.Aim;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.SelfFencing;
import io.systole.protocol.fencing.Unfencing;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.logging.Level;

/** Runs the fence agents of this node, and passes their results to the event loop. */
final class FenceAgentCalls implements AutoCloseable {

  /** How long an agent may take to report which nodes it can fence. */
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(15);

  private final RoleContext context;
  private final AgentPrograms agents;
  private final Secrets secrets;
  private final AgentLog agentLog;
  private final Told told;
  private final Map<AgentRun, String> running = new ConcurrentHashMap<>();

  /** Questions that wait for the agents' metadata. Only the event loop may use this. */
  private final List<Runnable> afterMetadata = new ArrayList<>();

  private int learning;

  @FunctionalInterface
  interface Told {
    Object event(FencingEvent event, String what);
  }

  private FenceAgentCalls(RoleContext context, AgentPrograms agents, Told told) {
    this.context = context;
    this.agents = agents;
    this.secrets = Secrets.remembered(context.configuration());
    this.agentLog = new AgentLog(context.log());
    this.told = told;
  }

  static FenceAgentCalls of(RoleContext context, Told told) {
    return new FenceAgentCalls(context, context.platform().agents(), told);
  }

  /** Runs an agent once. The machine decides on retries. */
  void run(FencingEffect.RunAgent run, Consumer<Boolean> succeeded) {
    Aim aim = run.aim();
    start(
        call(run.device(), aim, run.terms()),
        result -> {
          succeeded.accept(result.isOk());
          told.event(new FencingEvent.ClockTold(context.platform().nowMillis()), "clock");
          told.event(
              new FencingEvent.AgentFinished(
                  run.call(), outcome(result), result.reason(), result.took()),
              "agent");
        });
  }

  private FenceCall call(
      io.systole.protocol.fencing.FenceDevice device, Aim aim, ActionTerms terms) {
    return new FenceCall(
        device(device, aim.action(), terms),
        action(aim.action()),
        Optional.of(target(device, aim.target())),
        terms.timeout());
  }

  /** Runs the devices' agents one after another. A failed agent does not stop the rest. */
  void runAll(List<SelfFencing.Use> uses, Runnable ended) {
    if (uses.isEmpty()) {
      ended.run();
      return;
    }
    SelfFencing.Use use = uses.getFirst();
    context.log().info(use.device().id() + " does " + use.aim());
    start(
        call(use.device(), use.aim(), use.terms()),
        result -> runAll(uses.subList(1, uses.size()), ended));
  }

  void ask(FencingEffect.AskDevice ask) {
    if (learning > 0 && ask.device().unfencing() == Unfencing.UNKNOWN) {
      afterMetadata.add(() -> askNow(ask));
    } else {
      askNow(ask);
    }
  }

  private void askNow(FencingEffect.AskDevice ask) {
    canFence(
        ask.device(),
        ask.target(),
        capable ->
            told.event(
                new FencingEvent.DeviceAnswered(ask.operation(), ask.device().id(), capable),
                "agent"));
  }

  /**
   * Finds out whether a device can fence a node, and runs the device's agent if necessary. If the
   * agent fails to list its targets, the agent is asked for the node's status instead.
   */
  void canFence(
      io.systole.protocol.fencing.FenceDevice device, NodeName target, Consumer<Boolean> answer) {
    switch (device.hosts().check()) {
      case DYNAMIC_LIST -> askForList(device, target, answer);
      case STATUS -> askForStatus(device, target, answer);
      case STATIC_LIST, NONE -> answer.accept(device.hosts().include(target));
    }
  }

  private void askForList(
      io.systole.protocol.fencing.FenceDevice device, NodeName target, Consumer<Boolean> answer) {
    test(
        device,
        new Test(FenceAction.LIST, Optional.empty(), ASK_TIMEOUT),
        result -> {
          if (result.isOk()) {
            answer.accept(isListed(result, target(device, target)));
          } else {
            askForStatus(device, target, answer);
          }
        });
  }

  private void askForStatus(
      io.systole.protocol.fencing.FenceDevice device, NodeName target, Consumer<Boolean> answer) {
    test(
        device,
        new Test(FenceAction.STATUS, Optional.of(target), ASK_TIMEOUT),
        result -> answer.accept(hasStatus(result)));
  }

  /**
   * An agent action that turns no node off or on.
   *
   * @param target the target node, if the action needs one
   */
  record Test(FenceAction action, Optional<NodeName> target, Duration timeout) {}

  void test(
      io.systole.protocol.fencing.FenceDevice device, Test test, Consumer<AgentResult> ended) {
    start(
        new FenceCall(
            new FenceDevice(device.id(), device.agent(), device.parameters()),
            test.action(),
            test.target().map(node -> target(device, node)),
            test.timeout()),
        ended);
  }

  private FenceTarget target(io.systole.protocol.fencing.FenceDevice device, NodeName target) {
    return new FenceTarget(
        target.value(),
        device.hosts().port(target),
        context.configuration().engine().members().stream()
            .filter(member -> member.node().equals(target))
            .mapToLong(NodeConfiguration.Member::id)
            .findFirst());
  }

  /** Reads the abilities of the devices' agents from their metadata, on a separate thread. */
  void learn(FencingConfiguration configuration, Consumer<AgentAbilities> learned) {
    ImmutableSortedSet<String> names =
        configuration.devices().values().stream()
            .map(io.systole.protocol.fencing.FenceDevice::agent)
            .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo));
    learning++;
    context
        .platform()
        .aside(
            "fence-metadata",
            () -> {
              AgentAbilities abilities = abilities(names);
              context.loop().post("metadata", () -> learned(abilities, learned));
            });
  }

  private void learned(AgentAbilities abilities, Consumer<AgentAbilities> learned) {
    learning--;
    learned.accept(abilities);
    if (learning == 0) {
      ImmutableList<Runnable> questions = ImmutableList.copyOf(afterMetadata);
      afterMetadata.clear();
      questions.forEach(Runnable::run);
    }
  }

  /** Leaves running agents alone: it is safer to let a begun fencing finish. */
  @Override
  public void close() {
    running.forEach((run, what) ->
        context.log().log(Level.INFO, "{0} is still at work while the fencer ends", what));
  }

  private void start(FenceCall call, Consumer<AgentResult> ended) {
    FenceCall revealed;
    try {
      revealed = revealed(call);
    } catch (Secrets.SecretException e) {
      AgentResult without =
          AgentResult.notRun(
              OperationStatus.NO_SECRETS,
              OcfExitCode.INVALID_PARAMETER,
              String.valueOf(e.getMessage()));
      context.loop().post("no secret", () -> ended.accept(without));
      return;
    }
    AgentRun run = agents.start(revealed);
    String what =
        call.action()
            + call.target().map(target -> " of " + target.node()).orElse("")
            + " by "
            + call.device().id();
    running.put(run, what);
    AgentOutputRedactor given =
        AgentOutputRedactor.of(call.device().parameters(), revealed.device().parameters());
    var _ =
        run.result()
            .thenApply(given::hiddenIn)
            .thenAccept(result -> {
              running.remove(run);
              context
                  .loop()
                  .post(
                      "agent",
                      () -> {
                        agentLog.write(what, result.errors());
                        ended.accept(result);
                      });
            });
  }

  private FenceCall revealed(FenceCall call) throws Secrets.SecretException {
    FenceDevice device = call.device();
    return new FenceCall(
        new FenceDevice(
            device.id(), device.agent(), secrets.reveal(device.id(), device.parameters())),
        call.action(),
        call.target(),
        call.timeout());
  }

  private AgentAbilities abilities(ImmutableSortedSet<String> names) {
    SortedMap<String, ImmutableSortedSet<String>> actions = new TreeMap<>();
    ImmutableSortedSet.Builder<String> unfencing = ImmutableSortedSet.naturalOrder();
    ImmutableSortedSet.Builder<String> onTarget = ImmutableSortedSet.naturalOrder();
    for (String name : names) {
      try {
        AgentMetadata metadata = agents.fenceMetadata(name);
        actions.put(
            name,
            metadata.actions().stream()
                .map(AgentMetadata.Action::name)
                .collect(ImmutableSortedSet.toImmutableSortedSet(String::compareTo)));
        for (AgentMetadata.Action action : metadata.actions()) {
          if (action.name().equals("on") && action.automatic()) {
            unfencing.add(name);
          }
          if (action.name().equals("on") && action.onTarget()) {
            onTarget.add(name);
          }
        }
      } catch (AgentException e) {
        context.log().warning("what " + name + " can do is not known: " + e.getMessage());
      }
    }
    return new AgentAbilities(
        ImmutableSortedMap.copyOf(actions), unfencing.build(), onTarget.build());
  }

  private static FenceDevice device(
      io.systole.protocol.fencing.FenceDevice device, FencingAction action, ActionTerms terms) {
    SortedMap<String, String> parameters = new TreeMap<>(device.parameters());
    parameters.put("pcmk_" + action.word() + "_retries", "1");
    parameters.put("pcmk_" + action.word() + "_timeout", terms.timeout().toMillis() + "ms");
    return new FenceDevice(device.id(), device.agent(), ImmutableSortedMap.copyOf(parameters));
  }

  private static FenceAction action(FencingAction action) {
    return switch (action) {
      case OFF -> FenceAction.OFF;
      case ON -> FenceAction.ON;
      case REBOOT -> FenceAction.REBOOT;
    };
  }

  private static AgentOutcome outcome(AgentResult result) {
    if (result.isOk()) {
      return AgentOutcome.SUCCEEDED;
    }
    return result.status() == OperationStatus.TIMEOUT
        ? AgentOutcome.TIMED_OUT
        : AgentOutcome.FAILED;
  }

  private static boolean isListed(AgentResult result, FenceTarget target) {
    ImmutableSet<String> names = FenceTargetList.names(result.output().text());
    return names.contains(Ascii.toLowerCase(target.port()))
        || names.contains(Ascii.toLowerCase(target.node()));
  }

  /** Whether the agent knows the target, that is, reports its power as on or off. */
  private static boolean hasStatus(AgentResult result) {
    return PowerStatus.of(result) != PowerStatus.FAILED;
  }
}
