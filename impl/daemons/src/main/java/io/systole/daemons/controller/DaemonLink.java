package io.systole.daemons.controller;

import io.systole.cib.CibException;
import io.systole.cib.EpochCodec;
import io.systole.daemons.runtime.ConnectionToRole;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcException;
import io.systole.kernel.Epoch;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.xml.Element;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The controller's connection to one other daemon of its node. When the connection is lost, pending
 * requests get no reply. The machine learns only of the loss, and asks again when the daemon is
 * back.
 */
final class DaemonLink implements AutoCloseable {

  private final RoleContext context;
  private final ControllerEventListener heard;
  private final LocalDaemon service;
  private final Course course;
  private Optional<ConnectionToRole> link = Optional.empty();

  interface Course {

    /** The daemon is reachable. Subscribe if needed, and then call {@code ready()} on the link. */
    void connected();

    void event(Element body);

    /** The request for the highest epoch that the daemon knows. Empty if no request is needed. */
    default Optional<Element> epochRequest() {
      return Optional.empty();
    }
  }

  DaemonLink(
      RoleContext context, ControllerEventListener heard, LocalDaemon service, Course course) {
    this.context = context;
    this.heard = heard;
    this.service = service;
    this.course = course;
  }

  String role() {
    return service.name().toLowerCase(Locale.ROOT);
  }

  void open() {
    link =
        Optional.of(
            ConnectionToRole.open(
                context,
                role(),
                new ConnectionToRole.Listener() {
                  @Override
                  public void connected() {
                    course.connected();
                  }

                  @Override
                  public void event(Element body) {
                    course.event(body);
                  }

                  @Override
                  public void disconnected(IpcException reason) {
                    report(new ControllerEvent.Disconnected(service));
                  }
                }));
  }

  @Override
  public void close() {
    link.ifPresent(ConnectionToRole::close);
  }

  void reopen() {
    close();
    report(new ControllerEvent.Disconnected(service));
    open();
  }

  boolean isConnected() {
    return link.filter(ConnectionToRole::isConnected).isPresent();
  }

  void report(ControllerEvent event) {
    heard.from(role(), event);
  }

  void ready() {
    report(new ControllerEvent.Connected(service));
  }

  long nowSeconds() {
    return context.platform().nowMillis() / 1000;
  }

  void log(String line) {
    context.log().info(line);
  }

  void warn(String line) {
    context.log().warning(line);
  }

  /** Sends a request. If the connection is lost, neither callback runs. */
  void ask(Element request, Consumer<Element> answered, Consumer<IpcException> failed) {
    link.ifPresent(open ->
        open.request(
            request,
            new ConnectionToRole.ReplyHandler() {
              @Override
              public void replied(Element answer) {
                answered.accept(answer);
              }

              @Override
              public void failed(IpcException reason) {
                switch (reason.kind()) {
                  case ABSENT, CLOSED -> {}
                  case REFUSED, TIMED_OUT, BUSY, MALFORMED, UNUSABLE, FAILED -> {
                    failed.accept(reason);
                    if (isStale(reason)) {
                      course.epochRequest().ifPresent(question -> learnEpoch(request, question));
                    }
                  }
                }
              }
            }));
  }

  /**
   * Asks for the epoch of a daemon that has refused an order as stale. All controllers may have
   * forgotten that epoch. With the answer, the DC can choose a greater epoch at once, and its
   * orders are accepted again.
   */
  private void learnEpoch(Element refused, Element question) {
    ask(
        question,
        answer -> {
          try {
            report(
                new ControllerEvent.EpochRefused(
                    EpochCodec.read(refused, "epoch", "coordinator"),
                    EpochCodec.read(answer, "epoch", "coordinator")));
          } catch (CibException e) {
            warn(role() + " sent an invalid epoch: " + e.getMessage());
          }
        },
        reason -> warn(role() + " did not return its epoch: " + reason.error()));
  }

  void ask(Element request) {
    ask(
        request,
        _ -> {},
        reason -> {
          String refusal = role() + " refused <" + request.name() + ">: " + reason.error();
          // A stale epoch is common in a join. The request is repeated under the new epoch.
          if (isStale(reason)) {
            log(refusal);
          } else {
            warn(refusal);
          }
        });
  }

  private static boolean isStale(IpcException reason) {
    return reason.error().code().equals("stale-epoch");
  }

  static Element.Builder under(Epoch epoch, String request) {
    Element.Builder builder = Element.builder(request);
    EpochCodec.write(epoch, "epoch", "coordinator", builder);
    return builder;
  }
}
