package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.cib.options.ClusterOption;
import io.systole.daemons.inquiry.LocalInquiryHandler;
import io.systole.daemons.inquiry.ParameterValidationHandler;
import io.systole.daemons.revert.RevertDeadlineTimer;
import io.systole.daemons.runtime.BootIdForAttributes;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.MachineShell;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.daemons.runtime.Subscribers;
import io.systole.daemons.snapshots.StateSnapshotRecorder;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.MessageId;
import io.systole.kernel.Step;
import io.systole.kernel.StepCause;
import io.systole.node.BuildIds;
import io.systole.node.config.NodeConfiguration;
import io.systole.node.journal.EventJournal;
import io.systole.node.validation.AgentValidationCall;
import io.systole.protocol.controller.Controller;
import io.systole.protocol.controller.ControllerConstants;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.ControllerInvariants;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.controller.Timer;
import io.systole.protocol.leadership.NodeList;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Runs the controller's machine. It passes in events from the engine, the node's daemons and
 * timers, and carries out the effects. Only the role's event loop may use this.
 */
final class ControllerShell implements AutoCloseable {

  private static final String SPEC = "Controller";

  private final RoleContext context;
  private final MachineShell<ControllerState, ControllerEvent, ControllerEffect> machine;
  private final DaemonClients services;
  private final ControllerProcessGroups groups;
  private final VoteFile votes;
  private final NodeStartStateWriter startState;
  private final NodeListReader nodeList;
  private final AlertSender alerts;
  private final EventJournal journal;
  private final EventRecorder events;
  private final RevertDeadlineTimer revert;
  private final StateSnapshotRecorder states;
  private final FailedPrimaryHoldWriter holds;
  private final KeyedTimers<Timer> timers;
  private final List<IpcRequest> leaving = new ArrayList<>();
  private final Subscribers subscribers = new Subscribers();

  /** The event that reports this node's own fencing. Later subscribers also receive it. */
  private Optional<Element> ownFencing = Optional.empty();

  /** Events that arise while effects are carried out. They are handled after those effects. */
  private final Deque<Happening> happenings = new ArrayDeque<>();

  private boolean stepping;
  private boolean closed;

  private record Happening(ControllerEvent event, StepCause cause) {}

  ControllerShell(RoleContext context) throws RoleException {
    this.context = context;
    this.timers = new KeyedTimers<>(context.loop());
    Duration watchdog = context.configuration().supervision().watchdogTimeout();
    NodeList listed = NodeListReader.of(context.configuration());
    ControllerConstants constants =
        new ControllerConstants(
            context.node(),
            listed.nodes(),
            uuid(context),
            watchdog,
            listed.watchdogResetTime(),
            facts(context),
            listed.minorityQuorum(),
            LocalActionLimit.of(context),
            context.configuration().supervision().startTimeout());
    this.votes = new VoteFile(context);
    this.machine =
        MachineShell.open(
            context,
            new MachineShell.Parts<>(
                SPEC,
                new Controller(constants),
                ControllerState.initial(context.node(), votes.load()),
                ControllerInvariants.of(context.node())),
            this::perform);
    this.nodeList = new NodeListReader(context, this::handle);
    this.alerts = new AlertSender(context);
    this.journal = context.platform().journal(ControllerRole.NAME);
    this.events = new EventRecorder(context, journal);
    this.revert = new RevertDeadlineTimer(context, journal, this::isDc);
    this.states = new StateSnapshotRecorder(context, () -> machine.state().join().dc());
    this.services = new DaemonClients(context, this::handle, alerts, events);
    this.holds = new FailedPrimaryHoldWriter(context, services.cib(), this::isDc);
    this.startState = new NodeStartStateWriter(context, services.cib());
    this.groups =
        new ControllerProcessGroups(
            context,
            this::handle,
            services
                .executor()
                .watches()
                .before(
                    new DcIdleQueryHandler(
                        machine::state,
                        timers,
                        new ParameterValidationHandler(
                            context, new LocalInquiryHandler(context)))));
    services.open();
  }

  /**
   * The prefix ("xxxxxxxx-xxxx") of the UUID in transition keys. It is a hash that differs for each
   * node and for each run of the controller.
   */
  private static String uuid(RoleContext context) {
    String digest =
        Element.of(
                "run",
                "node",
                context.node().value(),
                "incarnation",
                Long.toString(context.incarnation()))
            .digest()
            .toString();
    return digest.substring(0, 8) + "-" + digest.substring(8, 12);
  }

  private boolean isDc() {
    return machine.state().join().dc().filter(context.node()::equals).isPresent();
  }

  private boolean anyNodeIsAbsent() {
    return machine.state().join().view().stream()
        .anyMatch(view -> !view.nodes().containsAll(nodeList.last().nodes().keySet()));
  }

  void requested(IpcRequest request) {
    switch (request.body().name()) {
      case "controller-state" -> {
        Runnable reply = () -> request.reply(ControllerMessages.state(machine.state(), context));
        if (request.body().attribute("confirmed", "").equals("true")) {
          groups.confirmView(reply);
        } else {
          reply.run();
        }
      }
      case "subscribe" -> {
        subscribers.add(request.peer());
        request.reply(Element.of("subscribed"));
        ownFencing.ifPresent(request.peer()::event);
      }
      case "alert-results" -> alerts.results(request);
      case "alert-test" -> alerts.test(request);
      case "ask-nodes", AgentValidationCall.REQUEST -> groups.ask(request);
      case "leave" -> {
        leaving.add(request);
        if (machine.state().participation().left()) {
          left();
        } else {
          handle(
              new ControllerEvent.LeaveRequested(context.platform().nowMillis() / 1000),
              new StepCause.Local("request"));
        }
      }
      default -> request.fail(IpcError.unknownRequest(ControllerRole.NAME, request.body().name()));
    }
  }

  void closed(ConnectedClient peer) {
    subscribers.remove(peer);
  }

  @Override
  public void close() {
    closed = true;
    timers.cancelAll();
    groups.close();
    services.close();
    alerts.close();
    votes.close();
    nodeList.close();
    revert.close();
    holds.close();
    states.close();
    events.close();
    journal.close();
  }

  void handle(ControllerEvent event, StepCause cause) {
    happenings.add(new Happening(event, cause));
    if (stepping) {
      return;
    }
    stepping = true;
    while (!happenings.isEmpty() && !closed) {
      Happening next = happenings.remove();
      ControllerState before = machine.state();
      events.received(next.event());
      startState.received(next.event());
      services.durations().received(next.event());
      Step<ControllerState, ControllerEffect> _ = machine.step(next.event(), next.cause());
      if (next.event() instanceof ControllerEvent.ViewChanged changed) {
        nodeList.viewChanged(changed.view());
      } else if (next.event() instanceof ControllerEvent.CibChanged changed) {
        revert.cibChanged(changed.cib());
        states.cibChanged(changed.cib());
        holds.cibChanged(changed.cib());
        services.hiccups().cibChanged(changed.cib());
        services.fencer().streaks().cibChanged(changed.cib());
        services.executor().watches().cibChanged(changed.cib(), changed.nowSeconds());
      }
      alerts.stepped(before, next.event(), machine.state(), nodeList.last());
    }
    stepping = false;
  }

  private void perform(ControllerEffect effect, Optional<MessageId> id) {
    events.performed(effect);
    services.durations().performed(effect);
    switch (effect) {
      case ControllerEffect.Multicast multicast ->
          groups.multicast(multicast.message(), id.orElseThrow());
      case ControllerEffect.AnnounceEpoch announced -> {
        context.log().info("opens epoch " + announced.epoch());
        groups.announce(announced.epoch(), id.orElseThrow());
      }
      case ControllerEffect.EnterGroups _ -> groups.join();
      case ControllerEffect.LeaveGroups leave -> {
        groups.withdraw();
        context
            .log()
            .severe(
                "this node stands aside, since "
                    + leave.reason()
                    + "; the others fence it unless it is back within controller-return-timeout");
      }
      case ControllerEffect.StartTimer start -> start(start.timer(), start.after());
      case ControllerEffect.CancelTimer cancel -> timers.cancel(cancel.timer());
      case ControllerEffect.Warn warn -> context.log().warning(warn.text());
      case ControllerEffect.StopAtOnce stop -> stopAtOnce(stop);
      case ControllerEffect.EndMisconfigured end ->
          context.fatal(RoleException.misconfigured(end.reason()));
      case ControllerEffect.LeaveCompleted leave -> {
        context.log().info("may leave: " + leave.reason());
        if (anyNodeIsAbsent()) {
          BootIdForAttributes.end(context);
        }
        left();
      }
      case ControllerEffect.ProposeEdits propose -> {
        startState.beforeProposal(machine.state().status().cib());
        services.cib().propose(propose);
      }
      case ControllerEffect.SynchroniseCib synchronise -> services.cib().synchronise(synchronise);
      case ControllerEffect.StoreVotes store -> votes.store(store.votes(), this::handle);
      case ControllerEffect.AskScheduler ask -> services.scheduler().ask(ask, groups.ages());
      case ControllerEffect.Execute execute -> services.executor().execute(execute);
      case ControllerEffect.CancelOperation cancel -> services.executor().cancel(cancel);
      case ControllerEffect.ForgetFailure forget -> services.executor().forgetFailure(forget);
      case ControllerEffect.AskHistory ask -> services.executor().askHistory(ask.epoch());
      case ControllerEffect.PushDevices push -> services.fencer().push(push);
      case ControllerEffect.Fence fence -> services.fencer().fence(fence);
      case ControllerEffect.FenceEarly early -> services.fencer().fenceEarly(early.fence());
      case ControllerEffect.UpdateAttribute update -> services.attributes().update(update);
      case ControllerEffect.PurgeAttributes purge -> services.attributes().purge(purge);
    }
  }

  private void start(Timer timer, Duration after) {
    timers.start(
        timer,
        after,
        () -> handle(new ControllerEvent.TimerFired(timer), new StepCause.Fired(timer.toString())));
  }

  /** Publishes that this node must stop at once. The supervisor then stops the resources. */
  private void stopAtOnce(ControllerEffect.StopAtOnce stop) {
    Element told = ControllerMessages.ownFencing(stop);
    ownFencing = Optional.of(told);
    subscribers.publish(told);
    context.log().severe("this node stops at once: " + stop.reason());
    left();
  }

  /** Leaves the groups now, so that peers need not wait for the daemons to stop. */
  private void left() {
    groups.close();
    leaving.forEach(request -> request.reply(Element.of("left")));
    leaving.clear();
  }

  private static ImmutableSortedMap<ClusterOption, String> facts(RoleContext context) {
    NodeConfiguration node = context.configuration();
    return ImmutableSortedMap.of(
        ClusterOption.CLUSTER_NAME,
        node.cluster(),
        ClusterOption.CLUSTER_INFRASTRUCTURE,
        node.engine().type().name().toLowerCase(Locale.ROOT),
        ClusterOption.DC_VERSION,
        BuildIds.brief(context.build()));
  }
}
