package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Longs;
import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;

/** The controller's connection to the fencer. */
final class FencerClient implements DaemonLink.Course, AutoCloseable {

  private final DaemonLink link;
  private final NodeName self;
  private final Platform platform;
  private final AlertSender alerts;
  private final EventRecorder events;
  private final FencingStreakUpdater streaks;
  private final OperationDurationRecorder durations;

  FencerClient(
      RoleContext context,
      ControllerEventListener heard,
      AlertSender alerts,
      EventRecorder events,
      OperationDurationRecorder durations) {
    this.durations = durations;
    this.events = events;
    this.alerts = alerts;
    this.self = context.node();
    this.streaks = new FencingStreakUpdater(context.log());
    this.platform = context.platform();
    this.link = new DaemonLink(context, heard, LocalDaemon.FENCER, this);
  }

  FencingStreakUpdater streaks() {
    return streaks;
  }

  void open() {
    link.open();
  }

  @Override
  public void close() {
    link.close();
  }

  @Override
  public void connected() {
    link.ask(
        Element.of("subscribe"),
        _ -> link.ready(),
        reason -> link.warn("the fencer refused the subscription: " + reason.error()));
  }

  @Override
  public Optional<Element> epochRequest() {
    return Optional.of(Element.of("fence-history"));
  }

  @Override
  public void event(Element body) {
    if (!body.is("fenced")) {
      link.log("the fencer sent the unknown event <" + body.name() + ">");
      return;
    }
    try {
      Optional<Epoch> asOf =
          body.has("epoch")
              ? Optional.of(EpochCodec.read(body, "epoch", "coordinator"))
              : Optional.empty();
      NodeName target = EpochCodec.node(body, "target");
      // A DC that must be fenced itself passes its request to another node's fencer. That request
      // then names the other node as its client. So also check which DC the epoch belongs to.
      boolean own =
          isOfCluster(body)
              && body.attribute("client-node", "").equals(self.value())
              && asOf.map(Epoch::coordinator).orElse(self).equals(self);
      events.fenced(body);
      if (body.attribute("confirmed", "").equals("true")) {
        link.report(new ControllerEvent.ConfirmedOff(target));
      }
      link.report(
          new ControllerEvent.FencingHeard(
              target,
              body.attribute("action", ""),
              succeeded(body),
              asOf,
              own,
              body.attribute("boot")
                  .filter(_ -> target.equals(self))
                  .map(boot -> boot.equals(platform.runId()))));
      if (counts(body)) {
        streaks.fenced(target, body.attribute("finished", ""));
      }
      askForEarlier(target);
      alerts.fenced(body);
      durations.fenced(body);
    } catch (CibException e) {
      link.warn("the fencer sent an invalid result: " + e.getMessage());
    }
  }

  /** Fetches a node's recent fencings, which decide whether it may run resources again. */
  private void askForEarlier(NodeName target) {
    link.ask(
        Element.of("fence-history"),
        answer ->
            link.report(
                new ControllerEvent.FencingsRemembered(
                    target, ages(answer, target, link.nowSeconds()), streaks.length(target))),
        reason -> link.warn("the fencer did not return its history: " + reason.error()));
  }

  /** The time since each successful fencing of a node, except those ordered by administrators. */
  static ImmutableList<Duration> ages(Element history, NodeName target, long nowSeconds) {
    ImmutableList.Builder<Duration> ages = ImmutableList.builder();
    for (Element fenced : history.children("fenced")) {
      Long finished = Longs.tryParse(fenced.attribute("finished", ""));
      if (finished != null
          && counts(fenced)
          && fenced.attribute("target", "").equals(target.value())) {
        ages.add(Duration.ofSeconds(nowSeconds - finished));
      }
    }
    return ages.build();
  }

  private static boolean counts(Element fenced) {
    return succeeded(fenced) && isOfCluster(fenced) && !fenced.attribute("action", "").equals("on");
  }

  private static boolean isOfCluster(Element fenced) {
    return fenced.attribute("client", "").equals(ControllerRole.NAME);
  }

  private static boolean succeeded(Element fenced) {
    return fenced.attribute("status", "").equals("ok");
  }

  void push(ControllerEffect.PushDevices push) {
    Element.Builder devices = push.devices().toBuilder();
    EpochCodec.write(push.epoch(), "epoch", "coordinator", devices);
    link.ask(devices.build());
  }

  void fence(ControllerEffect.Fence fence) {
    ask(fence, request(fence), reason -> ended(fence, false, reason.error().toString()));
  }

  void fenceEarly(ControllerEffect.Fence fence) {
    ask(
        fence,
        request(fence).with("early", "true"),
        reason -> {
          link.log("leaves the fencing of " + fence.target() + " to the plan: " + reason.error());
          link.report(new ControllerEvent.EarlyFencingDeclined(fence.epoch(), fence.target()));
        });
  }

  private static Element request(ControllerEffect.Fence fence) {
    Element.Builder request =
        DaemonLink.under(fence.epoch(), "fence")
            .attribute("target", fence.target().value())
            .attribute("action", fence.action())
            .attribute("timeout-millis", fence.timeout().toMillis());
    if (fence.delay().isPositive()) {
      request.attribute("delay-millis", fence.delay().toMillis());
    }
    return request.build();
  }

  private void ask(ControllerEffect.Fence fence, Element request, Consumer<IpcException> refused) {
    link.log("has " + fence.target() + " fenced: " + fence.action());
    link.ask(
        request,
        answer -> ended(fence, succeeded(answer), answer.attribute("reason", "")),
        refused);
  }

  private void ended(ControllerEffect.Fence fence, boolean succeeded, String reason) {
    link.log("fencing of " + fence.target() + (succeeded ? " succeeded" : " failed: " + reason));
    link.report(
        new ControllerEvent.FenceEnded(
            fence.epoch(), fence.target(), fence.action(), succeeded, reason, link.nowSeconds()));
  }
}
