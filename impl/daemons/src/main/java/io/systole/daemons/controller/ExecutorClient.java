package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Ints;
import io.systole.cib.graph.TransitionKey;
import io.systole.cib.lineage.StoredCib;
import io.systole.cib.resources.RemoteConnections;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.Epoch;
import io.systole.kernel.NodeName;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;

/** The controller's connection to the executor. */
final class ExecutorClient implements DaemonLink.Course, AutoCloseable {

  /**
   * The most {@code <forget-failure>} requests kept for resending after a lost connection. A
   * request beyond the limit may get lost, and the cleaned-up failure can then reappear.
   */
  private static final int MAX_UNCONFIRMED = 10_000;

  /** The {@code <forget-failure>} requests not yet answered. They are resent on reconnection. */
  private final Set<Element> unconfirmed = new LinkedHashSet<>();

  private final NodeName self;
  private final DaemonLink link;
  private final WatchedResourcesSender watches;
  private final AlertSender alerts;
  private final EventRecorder events;
  private final ToleratedFailureRecorder hiccups;

  ExecutorClient(
      RoleContext context,
      ControllerEventListener heard,
      AlertSender alerts,
      EventRecorder events,
      ToleratedFailureRecorder hiccups) {
    this.hiccups = hiccups;
    this.events = events;
    this.alerts = alerts;
    this.self = context.node();
    this.link = new DaemonLink(context, heard, LocalDaemon.EXECUTOR, this);
    this.watches = new WatchedResourcesSender(link);
  }

  WatchedResourcesSender watches() {
    return watches;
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
    ImmutableSet.copyOf(unconfirmed).forEach(this::sendCleanup);
    link.ask(
        Element.of("subscribe"),
        history -> {
          watches.connected(history.has("watching"));
          link.ready();
        },
        reason -> link.warn("the executor refused the subscription: " + reason.error()));
  }

  @Override
  public Optional<Element> epochRequest() {
    return Optional.of(Element.of("executor-state"));
  }

  @Override
  public void event(Element body) {
    if (body.is("hiccup")) {
      // A hiccup (a tolerated failure or a slow run) changes no decision, so no machine gets it.
      hiccups.reported(body);
      events.hiccup(body);
      alerts.hiccup(body);
      return;
    }
    Optional<TransitionKey> key = TransitionKey.parse(body.attribute("transition-key", ""));
    Integer rc = Ints.tryParse(body.attribute("rc-code", ""));
    if (!body.is("executed") || key.isEmpty() || rc == null) {
      link.log("the executor sent the unknown event <" + body.name() + ">");
      return;
    }
    String resource = body.attribute("rsc", "");
    if (body.attribute("operation", "").equals("delete")) {
      link.report(new ControllerEvent.ResourceForgotten(key.get(), resource));
    } else {
      Element result =
          body.child("lrm_resource").orElseGet(() -> Element.of("lrm_resource", "id", resource));
      events.executed(body);
      // The start of a remote connection also returns that remote node's claims. Pass them on.
      Element whole = body.child("remote-node").map(result::plus).orElse(result);
      link.report(new ControllerEvent.Executed(key.get(), rc, whole));
      alerts.executed(body);
    }
  }

  void execute(ControllerEffect.Execute execute) {
    Element request =
        DaemonLink.under(execute.epoch(), "execute").child(execute.operation()).build();
    link.ask(request, _ -> {}, reason -> refused(execute.key(), reason));
  }

  void cancel(ControllerEffect.CancelOperation cancel) {
    Element operation = cancel.operation();
    Element attributes = operation.child("attributes").orElseGet(() -> Element.of("attributes"));
    Element request =
        DaemonLink.under(cancel.epoch(), "cancel")
            .attribute("node", RemoteConnections.target(operation).map(NodeName::value))
            .attribute("rsc", operation.child("primitive").map(Element::id).orElse(""))
            .attribute("operation", attributes.attribute("CRM_meta_operation", "monitor"))
            .attribute("interval", attributes.attribute("CRM_meta_interval", ""))
            .build();
    link.ask(
        request,
        _ -> link.report(new ControllerEvent.OperationCancelled(cancel.key())),
        reason -> refused(cancel.key(), reason));
  }

  void forgetFailure(ControllerEffect.ForgetFailure forget) {
    Element request =
        Element.builder("forget-failure")
            .attribute(
                "node",
                Optional.of(forget.node()).filter(node -> !node.equals(self)).map(NodeName::value))
            .attribute("rsc", forget.resource())
            .attribute("call-id", forget.failure().attribute("call-id", ""))
            .attribute("last-rc-change", forget.failure().attribute("last-rc-change", ""))
            .build();
    if (unconfirmed.size() < MAX_UNCONFIRMED) {
      unconfirmed.add(request);
    }
    sendCleanup(request);
  }

  private void sendCleanup(Element request) {
    link.ask(
        request,
        _ -> unconfirmed.remove(request),
        reason -> {
          unconfirmed.remove(request);
          link.warn("the executor keeps a failure that was cleaned up: " + reason.error());
        });
  }

  private void refused(TransitionKey key, IpcException reason) {
    link.warn("the executor refused an order: " + reason.error());
    switch (reason.error().code()) {
      case "stale-epoch" -> {
        // The order came from an old epoch, so no report is needed. The next DC reads this node's
        // history, and finds that the operation never ran.
      }
      case "stale-transition" -> link.report(new ControllerEvent.OrderOutdated(key));
      default -> link.report(new ControllerEvent.ExecuteRefused(key, reason.error().toString()));
    }
  }

  /** Requests the history. The executor first drops the unstarted orders of earlier epochs. */
  void askHistory(Epoch epoch) {
    Element request =
        epoch.equals(StoredCib.BEFORE_ALL)
            ? Element.of("history")
            : DaemonLink.under(epoch, "history").build();
    link.ask(
        request.with("remote-nodes", "true"),
        history -> link.report(new ControllerEvent.HistoryTold(history)),
        reason -> link.warn("the executor did not return its history: " + reason.error()));
  }
}
