package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Cib;
import io.systole.cib.alerts.AlertCall;
import io.systole.cib.alerts.AlertEvent;
import io.systole.cib.alerts.AlertEvents;
import io.systole.cib.alerts.Alerts;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.controller.ControllerState;
import io.systole.protocol.leadership.NodeList;
import io.systole.xml.Element;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;

/**
 * Calls the alert agents of this node. Each node reports the operations of its own executor, and
 * all node and fencing events that it sees. Only the DC reports attributes, since it writes them
 * into the CIB.
 */
final class AlertSender implements AutoCloseable {

  private final RoleContext context;
  private final AlertRunner runs;
  private Cib cib = Cib.empty();

  AlertSender(RoleContext context) {
    this.context = context;
    this.runs =
        new AlertRunner(
            context.platform().agents()::alert, context.loop(), context.log(), context.build());
  }

  /** Sends the node and attribute alerts that a step of the controller causes. */
  void stepped(
      ControllerState before, ControllerEvent event, ControllerState after, NodeList listed) {
    switch (event) {
      // The first view raises no alert: its nodes have not just joined.
      case ControllerEvent.ViewChanged changed ->
          AlertEvents.nodes(
                  before.join().view().orElse(changed.view()).nodes(),
                  changed.view().nodes(),
                  cib,
                  listed.nodes())
              .forEach(this::send);
      case ControllerEvent.CibChanged changed -> {
        Cib old = cib;
        cib = changed.cib();
        boolean writes = after.join().dc().filter(context.node()::equals).isPresent();
        if (writes && Alerts.of(cib, changed.nowSeconds()).selectAttributes()) {
          AlertEvents.attributes(old, cib, changed.nowSeconds()).forEach(this::send);
        }
      }
      default -> {}
    }
  }

  void executed(Element result) {
    AlertEvents.operation(result, context.node().value()).ifPresent(this::send);
  }

  void hiccup(Element hiccup) {
    AlertEvents.tolerated(hiccup, context.node().value()).ifPresent(this::send);
  }

  void fenced(Element result) {
    if (!AlertEvents.isOwnLoss(result, context.node())) {
      send(AlertEvents.fencing(result));
    }
  }

  private void send(AlertEvent event) {
    for (AlertCall call : Alerts.of(cib, context.platform().nowMillis() / 1000).calls(event)) {
      runs.call(call, now(), _ -> {});
    }
  }

  private ZonedDateTime now() {
    return Instant.ofEpochMilli(context.platform().nowMillis()).atZone(ZoneId.systemDefault());
  }

  void results(IpcRequest request) {
    ImmutableList<String> alerts = Alerts.of(cib, 0).ids();
    request.reply(Element.of("alert-results").withChildren(runs.results(alerts)));
  }

  /** Calls an alert's agents with a sample event, and replies when all of them have ended. */
  void test(IpcRequest request) {
    String alert = request.body().attribute("alert", "");
    ZonedDateTime now = now();
    ImmutableList<AlertCall> calls =
        Alerts.of(cib, now.toEpochSecond())
            .test(alert, AlertEvents.samples(context.node().value(), cib));
    if (calls.isEmpty()) {
      request.fail(
          new IpcError(
              "no-such-alert",
              "there is no alert '" + alert + "'",
              "list them: systole cib query --section alerts"));
      return;
    }
    List<Element> results = new ArrayList<>();
    for (AlertCall call : calls) {
      runs.call(
          call,
          now,
          result -> {
            results.add(result);
            if (results.size() == calls.size()) {
              request.reply(Element.of("alert-results").withChildren(results));
            }
          });
    }
  }

  @Override
  public void close() {
    runs.close();
  }
}
