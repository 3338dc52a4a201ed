package io.systole.daemons.fencer;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import com.google.common.collect.Table;
import io.systole.cib.EpochCodec;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.BootId;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.EpochAnnouncementListener;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.MessageTraceLabels;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.Subscribers;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.kernel.View;
import io.systole.node.disk.Disk;
import io.systole.protocol.fencing.AgentAbilities;
import io.systole.protocol.fencing.ClearedHistory;
import io.systole.protocol.fencing.DelayRange;
import io.systole.protocol.fencing.FenceRequest;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingConfiguration;
import io.systole.protocol.fencing.FencingConfigurationReader;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingInvariants;
import io.systole.protocol.fencing.FencingMachine;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.fencing.FencingMessageCodec;
import io.systole.protocol.fencing.FencingRecord;
import io.systole.protocol.fencing.FencingRecordXml;
import io.systole.protocol.fencing.FencingState;
import io.systole.protocol.fencing.FencingTimer;
import io.systole.protocol.fencing.KnownBootIds;
import io.systole.protocol.fencing.ManualDeviceChanges;
import io.systole.protocol.fencing.MissedFencing;
import io.systole.protocol.fencing.OperationId;
import io.systole.protocol.fencing.SelfFencing;
import io.systole.protocol.fencing.WitnessedFencings;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.logging.Level;

/** The running fencer. Only the role's event loop may use it. */
final class Fencer {

  private static final String GROUP = "fencing";

  private final RoleContext context;
  private final MachineShell<FencingState, FencingEvent, FencingEffect> machine;
  private final EngineLink engine;
  private final EpochAnnouncementListener epochs;
  private final FenceAgentCalls agents;
  private final FenceDeviceQueryHandler questions;
  private final PeerFencerRelay peers;
  private final FenceRequestShell requests;
  private final WatchdogFencingShell watchdog;
  private final RecoveryOnEvidenceToggle evidence;
  private final StillFencedQueryHandler valid;
  private final Subscribers subscribers = new Subscribers();
  private final KeyedTimers<FencingTimer> timers;
  private final Map<Long, ReplyDestination> waiting = new HashMap<>();

  /** The outcome (true for success) of each device that this node has used in a running fencing. */
  private final Table<OperationId, String, Boolean> used = HashBasedTable.create();

  private Element configured = Element.of("devices");
  private AgentAbilities abilities = AgentAbilities.UNKNOWN;
  private KnownBootIds boots;
  private MissedFencing missed;
  private WitnessedFencings witness = WitnessedFencings.NONE;

  /** The last operation that an administrator has confirmed by hand. */
  private Optional<OperationId> confirmed = Optional.empty();

  private long handles;

  Fencer(RoleContext context) throws RoleException {
    this.context = context;
    String boot =
        Optional.of(context.platform().runId()).filter(BootId::isKept).orElse(KnownBootIds.UNKNOWN);
    this.boots = KnownBootIds.initial(context.node(), boot);
    this.missed = MissedFencing.initial(boot);
    this.timers = new KeyedTimers<>(context.loop());
    this.machine =
        MachineShell.open(
            context,
            new MachineShell.Parts<>(
                "Fencing",
                new FencingMachine(),
                FencingState.initial(context.node(), context.incarnation()),
                FencingInvariants.ALL),
            this::perform);
    this.agents = FenceAgentCalls.of(context, this::local);
    this.watchdog =
        new WatchdogFencingShell(context, this::sendToWatchdogs, this::watchdogFinished);
    this.evidence =
        new RecoveryOnEvidenceToggle(
            context, new PowerQueries(agents, this::state, () -> abilities, context.log()));
    this.questions = new FenceDeviceQueryHandler(agents, watchdog.permits(), evidence, this::state);
    this.peers = new PeerFencerRelay(context, this::asked, this::askPeers);
    this.requests = new FenceRequestShell(context, peers, new OwnRounds());
    this.valid = new StillFencedQueryHandler(context, this::sendToFencers, this::ages);
    ImmutableMap.Builder<String, EngineListener> groups = ImmutableMap.builder();
    if (watchdog.isConfigured()) {
      // Join the watchdog group first, so that its view is known when a fencing order arrives.
      groups.put(WatchdogFencingShell.GROUP, watchdog);
    }
    groups.put(GROUP, new Members()).put(PeerFencerRelay.GROUP, peers);
    this.engine = EngineLink.open(context, groups.buildOrThrow());
    this.epochs = EpochAnnouncementListener.join(context, this::epochSeen);
  }

  void stop() {
    evidence.stop();
    engine.close();
    epochs.close();
    agents.close();
  }

  void closed(ConnectedClient peer) {
    subscribers.remove(peer);
  }

  void requested(IpcRequest request) {
    Element body = request.body();
    try {
      switch (body.name()) {
        case "devices" -> configure(request, body);
        case "register-devices" -> configure(request, ManualDeviceChanges.with(known(), body));
        case "deregister-devices" -> configure(request, ManualDeviceChanges.without(known(), body));
        case "fence" -> fence(body, FencerMessages.client(request), ReplyDestination.to(request));
        case "fence-history" ->
            request.reply(
                FencerMessages.history(
                    peers.visible(state().historyAsTold()), state().surroundings().epoch()));
        case "valid-fencings" -> valid.ask(ReplyDestination.to(request));
        case "clear-fence-history" -> {
          peers.clear(ClearedHistory.ended(state().historyAsTold(), body.attribute("target", "")));
          request.reply(Element.of("accepted"));
        }
        case FenceDeviceQueryHandler.DEVICES, FenceDeviceQueryHandler.TEST ->
            peers.ask(body, ReplyDestination.to(request));
        case "watchdog-lease" -> watchdog.lease(ReplyDestination.to(request));
        case "subscribe" -> {
          subscribers.add(request.peer());
          request.reply(Element.of("subscribed"));
        }
        default -> request.fail(IpcError.unknownRequest(FencerRole.NAME, body.name()));
      }
    } catch (IllegalArgumentException e) {
      request.fail(IpcError.badRequest(String.valueOf(e.getMessage())));
    }
  }

  /**
   * Applies the new devices at once, with the agent metadata known so far. Then it reads and
   * applies fresh metadata in the background, and only then answers the request.
   */
  private void configure(IpcRequest request, Element devices) {
    Epoch epoch =
        FencerMessages.epoch(devices)
            .orElseThrow(() -> new IllegalArgumentException("<devices> lacks the epoch"));
    FencingConfiguration read =
        FencingConfigurationReader.read(devices, abilities, context.log()::warning);
    Step<FencingState, FencingEffect> step =
        local(new FencingEvent.DevicesConfigured(epoch, read), "controller");
    if (step.refusal().isPresent()) {
      request.fail(FencerMessages.error(step.refusal().get(), state()));
      return;
    }
    configured = devices;
    evidence.configured(devices);
    watchdog.permits().configured(read);
    AgentAbilities readWith = abilities;
    agents.learn(
        read,
        metadata -> {
          abilities = metadata;
          if (!metadata.equals(readWith)) {
            learned(epoch, devices, read);
          }
          request.reply(Element.of("accepted"));
        });
    if (request.body().is("devices")) {
      requests.levelsReceived();
    }
  }

  private Element known() {
    Element.Builder known = configured.toBuilder();
    state()
        .surroundings()
        .epoch()
        .ifPresent(epoch -> EpochCodec.write(epoch, "epoch", "coordinator", known));
    return known.build();
  }

  private void learned(Epoch epoch, Element devices, FencingConfiguration told) {
    FencingConfiguration better = FencingConfigurationReader.read(devices, abilities);
    if (state().configuration().equals(told) && !better.equals(told)) {
      Step<FencingState, FencingEffect> step =
          local(new FencingEvent.DevicesConfigured(epoch, better), "metadata");
      step.refusal()
          .ifPresent(refusal ->
              log("what the agents of the devices can do came too late: " + refusal.name()));
    }
  }

  private void asked(Element question, ReplyDestination reply) {
    if (question.is("fence")) {
      fence(question, question.attribute("client", ""), reply);
    } else {
      questions.ask(question, reply);
    }
  }

  private void fence(Element body, String client, ReplyDestination request) {
    FenceRequest wish = FencerMessages.fence(++handles, body, client);
    requests.requested(wish, FencerMessages.delay(body), request);
  }

  private void fenceAlone(ReplyDestination request, FenceRequest wish) {
    log("this node is alone and fences itself");
    ImmutableList<SelfFencing.Use> plan = SelfFencing.plan(state(), wish);
    agents.runAll(
        plan.stream().filter(use -> !WatchdogFenceableNodes.isWatchdog(use.device())).toList(),
        () -> {
          if (plan.stream().anyMatch(use -> WatchdogFenceableNodes.isWatchdog(use.device()))) {
            watchdog.fenceSelf();
          }
          request.fail(FencerMessages.STILL_ON);
        });
  }

  private void openRound(ReplyDestination request, FenceRequest wish) {
    long handle = wish.handle();
    reportTime();
    waiting.put(handle, request);
    log(wish.aim() + " is asked for by " + wish.client());
    FenceRequest named = wish.against(boots.of(wish.aim().target()));
    Step<FencingState, FencingEffect> step =
        local(new FencingEvent.FenceRequested(named), "client");
    if (step.refusal().isPresent()) {
      waiting.remove(handle);
      request.fail(FencerMessages.error(step.refusal().get(), state()));
    }
  }

  private void epochSeen(Epoch epoch) {
    // The machine refuses an older epoch, and that refusal needs no handling.
    local(new FencingEvent.EpochSeen(epoch), "epoch");
  }

  private FencingState state() {
    return machine.state();
  }

  private Step<FencingState, FencingEffect> local(FencingEvent event, String what) {
    return step(event, new StepCause.Local(what));
  }

  private Step<FencingState, FencingEffect> step(FencingEvent event, StepCause cause) {
    FencingState before = state();
    Duration now = context.platform().elapsed();
    Step<FencingState, FencingEffect> step = machine.step(event, cause);
    witness = witness.after(new WitnessedFencings.Change(before, event, step.state(), now));
    missed = missed.in(step.state());
    return step;
  }

  /** Passes the current time to the machine, which dates its records with it. */
  private void reportTime() {
    local(new FencingEvent.ClockTold(context.platform().nowMillis()), "clock");
  }

  private void perform(FencingEffect effect, Optional<MessageId> id) {
    switch (effect) {
      case FencingEffect.Multicast multicast -> {
        Element message = FencingMessageCodec.encode(multicast.message());
        boolean withBoots = multicast.message() instanceof FencingMessage.History;
        sendToFencers(
            MessageTraceLabels.put(id.orElseThrow(), withBoots ? boots.addedTo(message) : message));
      }
      case FencingEffect.RunAgent run -> {
        log(run.device().id() + " does " + run.aim() + " for operation " + run.call().operation());
        if (WatchdogFenceableNodes.isWatchdog(run.device())) {
          watchdog.run(run);
        } else {
          runAgent(run);
        }
      }
      case FencingEffect.AskDevice ask -> agents.ask(ask);
      case FencingEffect.DrawDelay draw -> {
        Duration delay = draw(draw.range());
        context
            .loop()
            .post("delay", () -> local(new FencingEvent.DelayDrawn(draw.call(), delay), "draw"));
      }
      case FencingEffect.StartTimer start -> startTimer(start.timer(), start.after());
      case FencingEffect.CancelTimer cancel -> timers.cancel(cancel.timer());
      case FencingEffect.ReplyToClient reply -> {
        ReplyDestination request = waiting.remove(reply.handle());
        if (request != null) {
          request.reply(FencingRecordXml.told(reply.record()));
        }
      }
      case FencingEffect.NotifySubscribers notify -> publish(notify.record());
    }
  }

  private void runAgent(FencingEffect.RunAgent run) {
    Runnable proof = evidence.agentStarts(run, state().configuration());
    agents.run(
        run,
        succeeded -> {
          if (succeeded) {
            proof.run();
          }
          if (run.aim().action() != FencingAction.ON) {
            used.put(run.call().operation(), run.device().id(), succeeded);
          }
        });
  }

  private Element ages() {
    return FencerMessages.ages(
        witness, peers.visible(state().history()), context.platform().elapsed());
  }

  private void publish(FencingRecord record) {
    if (record.hasSucceeded() && missed.namesThisBoot(record) && !isFirstReport(record)) {
      return;
    }
    Element told = FencingRecordXml.told(record);
    log("ended: " + told);
    Map<String, Boolean> devices = used.row(record.id());
    for (boolean worked : new TreeSet<>(devices.values())) {
      Set<String> ids = new TreeSet<>(Maps.filterValues(devices, one -> one == worked).keySet());
      told = told.with(worked ? "devices" : "failed-devices", String.join(" ", ids));
    }
    devices.clear();
    subscribers.publish(
        confirmed.equals(Optional.of(record.id())) ? told.with("confirmed", "true") : told);
  }

  /**
   * Whether this fencer reports the fencing of its own node for the first time. The report stops
   * Systole here, and an administrator may restart Systole without a reboot. The new fencer then
   * finds the same fencing in the history. A marker file keeps it from stopping Systole again.
   */
  private boolean isFirstReport(FencingRecord record) {
    Disk disk = context.platform().disk();
    Path mark = context.configuration().run().resolve("own-fencing-" + record.id());
    if (disk.exists(mark)) {
      return false;
    }
    try {
      disk.open(mark).close();
    } catch (IOException e) {
      context.log().log(Level.WARNING, "can't make " + mark + "; reboot this node", e);
    }
    return true;
  }

  private void startTimer(FencingTimer timer, Duration after) {
    timers.start(
        timer,
        after,
        () -> {
          reportTime();
          step(new FencingEvent.TimerFired(timer), new StepCause.Fired(timer.toString()));
        });
  }

  private Duration draw(DelayRange range) {
    long beyond = range.max().minus(range.base()).toMillis();
    return range.base().plusMillis(context.platform().draw(beyond + 1));
  }

  private void sendToFencers(Element message) {
    engine.multicast(GROUP, message);
  }

  private void askPeers(Element message) {
    engine.multicast(PeerFencerRelay.GROUP, message);
  }

  private void sendToWatchdogs(Element message) {
    engine.multicast(WatchdogFencingShell.GROUP, message);
  }

  private void watchdogFinished(FencingEvent.AgentFinished finished) {
    reportTime();
    local(finished, "watchdog");
  }

  private void log(String line) {
    context.log().info(line);
  }

  private final class OwnRounds implements FenceRequestShell.Rounds {

    @Override
    public FencingState state() {
      return machine.state();
    }

    @Override
    public void open(ReplyDestination client, FenceRequest request) {
      openRound(client, request);
    }

    @Override
    public void fenceSelf(ReplyDestination client, FenceRequest request) {
      fenceAlone(client, request);
    }
  }

  private final class Members implements EngineListener {

    @Override
    public void viewChanged(View view) {
      reportTime();
      boots = boots.inView(view.members());
      local(new FencingEvent.ViewChanged(view), "view");
      valid.viewChanged(view.members().contains(context.node()));
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      if (valid.delivered(sender, message)) {
        return;
      }
      FencingMessage decoded;
      try {
        decoded = FencingMessageCodec.decode(message);
      } catch (IllegalArgumentException e) {
        context.log().warning(sender + " sent an invalid message: " + e.getMessage());
        return;
      }
      if (decoded instanceof FencingMessage.QueryReply reply) {
        decoded = WatchdogTargets.withoutOldOffer(reply);
      } else if (decoded instanceof FencingMessage.Execute order) {
        watchdog.orderSeen(order);
      }
      reportTime();
      FencingState before = state();
      if (decoded instanceof FencingMessage.Result result && result.byHand()) {
        confirmed = Optional.of(result.record().id());
      }
      step(
          new FencingEvent.MessageDelivered(sender, decoded),
          MessageTraceLabels.cause(sender, message));
      if (decoded instanceof FencingMessage.History) {
        boots = boots.after(sender, message);
        missed.found(before, state()).forEach(Fencer.this::publish);
      }
    }

    @Override
    public void disconnected(String reason) {
      context.fatal(new RoleException("cut off from the other fencers: " + reason));
    }
  }
}
