package io.systole.daemons.controller;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import io.systole.cib.CibException;
import io.systole.cluster.EngineException;
import io.systole.cluster.EngineListener;
import io.systole.daemons.inquiry.NodeInquiries;
import io.systole.daemons.runtime.EngineLink;
import io.systole.daemons.runtime.EpochMessage;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.MessageTraceLabels;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.runtime.ViewConfirmations;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.MessageId;
import io.systole.kernel.NodeName;
import io.systole.kernel.StepCause;
import io.systole.kernel.View;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.ControllerMessage;
import io.systole.protocol.controller.ControllerMessageCodec;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;

/**
 * The controller's membership in the process groups {@code controller} and {@code epoch}. A
 * controller that is cut off from them ends and is restarted, because its picture of the cluster
 * might be stale.
 */
final class ControllerProcessGroups implements AutoCloseable {

  private static final String GROUP = "controller";

  /** The pause before rejoining. The engine needs a moment to end the previous membership. */
  private static final Duration REJOIN = Duration.ofSeconds(1);

  private final RoleContext context;
  private final ControllerEventListener heard;
  private final NodeInquiries inquiries;
  private final OrderBatcher bundles;
  private final ViewConfirmations confirmations;
  private final SignsOfLifeShell signs;
  private final FailureTimeBroadcaster ages;
  private Optional<EventLoop.Timer> signTimer = Optional.empty();
  private Optional<EngineLink> engine = Optional.empty();
  private Optional<EventLoop.Timer> rejoin = Optional.empty();

  /** The epoch that this controller has opened as DC. Empty once a greater epoch is seen. */
  private Optional<Epoch> opened = Optional.empty();

  ControllerProcessGroups(
      RoleContext context, ControllerEventListener heard, NodeInquiries.Answerer answerer) {
    this.context = context;
    this.heard = heard;
    this.bundles = new OrderBatcher(context.loop(), message -> send(GROUP, message));
    this.confirmations = new ViewConfirmations(context.node(), message -> send(GROUP, message));
    this.inquiries = new NodeInquiries(context, message -> send(GROUP, message), answerer);
    this.signs =
        new SignsOfLifeShell(
            context.node(),
            context.configuration().supervision().pingTimeout(),
            message -> send(GROUP, message),
            this::silent);
    this.ages =
        new FailureTimeBroadcaster(
            context.node(), context.platform()::elapsed, message -> send(GROUP, message));
  }

  FailureTimeBroadcaster ages() {
    return ages;
  }

  private void silent(NodeName member) {
    context.log().warning("the controller of " + member + " sends no sign of life");
    heard.handle(new ControllerEvent.MemberSilent(member), new StepCause.Local("silence"));
  }

  void ask(IpcRequest request) {
    inquiries.requested(request);
  }

  void confirmView(Runnable handler) {
    confirmations.confirm(handler);
  }

  void join() {
    if (engine.isEmpty()) {
      open();
    } else {
      rejoin = Optional.of(context.loop().after(REJOIN, "join " + GROUP, this::open));
    }
  }

  private void open() {
    signTimer =
        Optional.of(
            context.loop().every(SignsOfLifeShell.INTERVAL, "sign of life", signs::intervalPassed));
    ImmutableMap<String, EngineListener> listeners =
        ImmutableMap.of(GROUP, new Controllers(), EpochMessage.GROUP, new Epochs());
    engine =
        engine
            .map(former -> former.reopen(listeners))
            .or(() -> Optional.of(EngineLink.open(context, listeners)));
  }

  /** Leaves the groups until the next {@link #join}. Messages are dropped meanwhile. */
  void withdraw() {
    close();
    opened = Optional.empty();
  }

  void multicast(ControllerMessage message, MessageId id) {
    Element encoded = MessageTraceLabels.put(id, ControllerMessageCodec.encode(message));
    if (message instanceof ControllerMessage.OperationOrdered) {
      bundles.sendOrder(encoded);
    } else {
      bundles.send(encoded);
    }
  }

  void announce(Epoch epoch, MessageId id) {
    opened = Optional.of(epoch);
    bundles.flush();
    send(EpochMessage.GROUP, MessageTraceLabels.put(id, EpochMessage.of(epoch)));
  }

  private void send(String group, Element message) {
    engine.ifPresent(link -> link.multicast(group, message));
  }

  @Override
  public void close() {
    bundles.flush();
    rejoin.ifPresent(EventLoop.Timer::cancel);
    engine.ifPresent(EngineLink::close);
    signTimer.ifPresent(EventLoop.Timer::cancel);
    signs.membersChanged(ImmutableSortedSet.of());
    inquiries.membersChanged(ImmutableSet.of());
    confirmations.viewChanged(false);
  }

  private void notUnderstood(NodeName sender, Element message, Exception reason) {
    context
        .log()
        .warning(
            "<"
                + message.name()
                + "> of "
                + sender
                + " is passed over: "
                + reason.getMessage()
                + "; check that all nodes run the same version");
  }

  private void cutOff(String reason) {
    context.fatal(new EngineException("cut off from the other controllers: " + reason));
  }

  private final class Controllers implements EngineListener {

    @Override
    public void viewChanged(View view) {
      context.log().info("view " + view.id() + ": " + view.members() + " of " + view.nodes());
      inquiries.membersChanged(view.members());
      bundles.membersChanged(view.members());
      signs.membersChanged(view.members());
      ages.membersChanged(view.members());
      heard.handle(new ControllerEvent.ViewChanged(view), new StepCause.Local("view"));
      confirmations.viewChanged(true);
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      signs.delivered(sender, message);
      ages.delivered(sender, message);
      if (!inquiries.delivered(sender, message) && !confirmations.delivered(sender, message)) {
        bundles.received(sender, message).forEach(one -> take(sender, one));
      }
    }

    private void take(NodeName sender, Element message) {
      try {
        heard.handle(
            new ControllerEvent.MessageDelivered(sender, ControllerMessageCodec.decode(message)),
            MessageTraceLabels.cause(sender, message));
      } catch (IllegalArgumentException e) {
        notUnderstood(sender, message, e);
      }
    }

    @Override
    public void disconnected(String reason) {
      cutOff(reason);
    }
  }

  private final class Epochs implements EngineListener {

    @Override
    public void viewChanged(View view) {
      // The process group "epoch" only carries announcements, so its members do not matter.
    }

    @Override
    public void delivered(NodeName sender, Element message) {
      if (message.is(EpochMessage.WANTED.name())) {
        opened.ifPresent(epoch -> send(EpochMessage.GROUP, EpochMessage.repeated(epoch)));
        return;
      }
      if (EpochMessage.isRepeated(message)) {
        // The DC resends its epoch for a role that missed it. Controllers learn the epoch in the
        // election, so they ignore the resent message.
        return;
      }
      try {
        Epoch epoch = EpochMessage.read(message);
        opened = opened.filter(own -> own.compareTo(epoch) >= 0);
        heard.handle(
            new ControllerEvent.EpochSeen(epoch), MessageTraceLabels.cause(sender, message));
      } catch (CibException e) {
        notUnderstood(sender, message, e);
      }
    }

    @Override
    public void disconnected(String reason) {
      cutOff(reason);
    }
  }
}
