package io.systole.daemons.fencer;

import com.google.common.base.Ascii;
import io.systole.cluster.EngineListener;
import io.systole.daemons.runtime.BootId;
import io.systole.daemons.runtime.KeyedTimers;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.RoleException;
import io.systole.kernel.NodeName;
import io.systole.kernel.Step;
import io.systole.kernel.View;
import io.systole.protocol.fencing.AgentOutcome;
import io.systole.protocol.fencing.FencingAction;
import io.systole.protocol.fencing.FencingEffect;
import io.systole.protocol.fencing.FencingEvent;
import io.systole.protocol.fencing.FencingMessage;
import io.systole.protocol.watchdog.WatchdogEffect;
import io.systole.protocol.watchdog.WatchdogEffect.Lease;
import io.systole.protocol.watchdog.WatchdogEvent;
import io.systole.protocol.watchdog.WatchdogMachine;
import io.systole.protocol.watchdog.WatchdogMessage;
import io.systole.protocol.watchdog.WatchdogRefusal;
import io.systole.protocol.watchdog.WatchdogState;
import io.systole.protocol.watchdog.WatchdogTargets;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.logging.Level;

/** The shell of {@link WatchdogMachine}. Only the fencer's event loop may use this. */
final class WatchdogFencingShell implements EngineListener {

  /** The group of the fencers whose node has a watchdog. */
  static final String GROUP = "watchdog";

  /** The limit of unanswered lease requests. At the limit, the oldest one is refused. */
  static final int MAX_REQUESTS = 16;

  private final RoleContext context;
  private final Consumer<Element> multicast;
  private final Consumer<FencingEvent.AgentFinished> finished;
  private final WatchdogFenceableNodes permits;
  private final WatchdogMachine machine = new WatchdogMachine();
  private final KeyedTimers<Long> timers;
  private final KeyedTimers<Long> limits;
  private final TreeMap<Long, ReplyDestination> requests = new TreeMap<>();
  private final TreeMap<Long, FencingEffect.RunAgent> orders = new TreeMap<>();
  private final Optional<Path> resetMark;
  private WatchdogState state;
  private long numbers;

  WatchdogFencingShell(
      RoleContext context,
      Consumer<Element> multicast,
      Consumer<FencingEvent.AgentFinished> finished) {
    this.context = context;
    this.multicast = multicast;
    this.finished = finished;
    this.permits = new WatchdogFenceableNodes(context);
    this.timers = new KeyedTimers<>(context.loop());
    this.limits = new KeyedTimers<>(context.loop());
    Optional<String> boot =
        isConfigured()
            ? Optional.of(context.platform().runId()).filter(BootId::isKept)
            : Optional.empty();
    this.resetMark =
        boot.map(known ->
            context.configuration().run().resolve("watchdog-reset-" + known.replace('/', '-')));
    boolean revoked = resetMark.filter(mark -> context.platform().disk().exists(mark)).isPresent();
    this.state = WatchdogState.initial(context.node(), boot.orElse(""), revoked);
  }

  boolean isConfigured() {
    return context.configuration().supervision().watchdog().isPresent();
  }

  WatchdogFenceableNodes permits() {
    return permits;
  }

  /** Answers the supervisor's request for a lease to feed the watchdog. */
  void lease(ReplyDestination reply) {
    if (requests.size() == MAX_REQUESTS) {
      answer(requests.firstKey(), Lease.WITHHELD);
    }
    requests.put(++numbers, reply);
    step(new WatchdogEvent.LeaseAsked(numbers));
  }

  /** Carries out an order for a device with the agent {@code fence_watchdog}. */
  void run(FencingEffect.RunAgent order) {
    NodeName target = order.aim().target();
    long number = ++numbers;
    orders.put(number, order);
    Optional<WatchdogRefusal> refusal = permits.refusal(target);
    if (refusal.isPresent()) {
      end(number, refusal.map(WatchdogRefusal::message));
      return;
    }
    Duration length = permits.waitFor(target);
    context.log().info("waits " + length.toSeconds() + " s for the watchdog of " + target);
    limits.start(
        number, order.terms().timeout(), () -> step(new WatchdogEvent.LimitReached(number)));
    step(new WatchdogEvent.WaitOrdered(number, target, length));
  }

  void orderSeen(FencingMessage.Execute order) {
    if (order.device().equals(WatchdogTargets.DEVICE)
        && order.aim().target().equals(context.node())
        && order.aim().action() != FencingAction.ON) {
      step(new WatchdogEvent.OrderSeen(order.executor()));
    }
  }

  /** Has the watchdog reset this node. Used when no peer is there to fence this node. */
  void fenceSelf() {
    if (permits.refusal(context.node()).isEmpty()) {
      step(new WatchdogEvent.SelfFenced());
    }
  }

  @Override
  public void viewChanged(View view) {
    permits.viewChanged(view);
    step(new WatchdogEvent.ViewChanged(view));
  }

  @Override
  public void delivered(NodeName sender, Element message) {
    WatchdogMessage.decode(message)
        .ifPresentOrElse(
            known -> step(new WatchdogEvent.MessageDelivered(sender, known)),
            () -> context.log().warning(sender + " sent an unknown <" + message.name() + ">"));
  }

  @Override
  public void disconnected(String reason) {
    context.fatal(new RoleException("cut off from the other watchdogs: " + reason));
  }

  private void step(WatchdogEvent event) {
    Step<WatchdogState, WatchdogEffect> step = machine.step(state, event);
    state = step.state();
    for (WatchdogEffect effect : step.effects()) {
      switch (effect) {
        case WatchdogEffect.Multicast(WatchdogMessage message) ->
            multicast.accept(message.encode());
        case WatchdogEffect.StoreReset() -> resetMark.ifPresent(this::storeReset);
        case WatchdogEffect.AnswerLease(long number, Lease lease) -> answer(number, lease);
        case WatchdogEffect.StartTimer(long number, Duration after) ->
            timers.start(number, after, () -> step(new WatchdogEvent.TimerFired(number)));
        case WatchdogEffect.EndWait(long number, Optional<String> failure) -> end(number, failure);
      }
    }
  }

  private void storeReset(Path mark) {
    try {
      context.platform().disk().open(mark).close();
      multicast.accept(new WatchdogMessage.Acknowledged().encode());
    } catch (IOException e) {
      context.log().log(Level.WARNING, "the peers wait longer, since " + mark + " is not made", e);
    }
  }

  private void answer(long number, Lease lease) {
    ReplyDestination reply = requests.remove(number);
    if (reply != null) {
      Duration length = permits.lease();
      reply.reply(
          Element.builder("lease")
              .attribute("status", Ascii.toLowerCase(lease.name()))
              .attribute("millis", lease == Lease.GRANTED ? length.toMillis() : 0)
              .build());
    }
  }

  /**
   * Ends the wait for a target's watchdog. The fencing fails if watchdog fencing has become
   * forbidden meanwhile, for example by a reload of Corosync.
   */
  private void end(long number, Optional<String> ownFailure) {
    timers.cancel(number);
    limits.cancel(number);
    FencingEffect.RunAgent order = orders.remove(number);
    if (order != null) {
      Optional<String> failure =
          ownFailure.or(() -> permits.refusal(order.aim().target()).map(WatchdogRefusal::message));
      // Prevent a retry: the fencer retries while time is left, so report the timeout as used up.
      FencingEvent.AgentFinished event =
          new FencingEvent.AgentFinished(
              order.call(),
              failure.isEmpty() ? AgentOutcome.SUCCEEDED : AgentOutcome.FAILED,
              failure.orElse(""),
              order.terms().timeout());
      context.loop().post("watchdog", () -> finished.accept(event));
    }
  }
}
