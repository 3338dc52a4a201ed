package io.systole.daemons.controller;

import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.daemons.runtime.RoleContext;
import io.systole.daemons.scheduler.SchedulerRole;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.scheduler.state.FailureAges;
import io.systole.xml.Element;
import java.util.Optional;

/** The controller's connection to the scheduler. */
final class SchedulerClient implements DaemonLink.Course, AutoCloseable {

  private final DaemonLink link;

  /** The CIB that the scheduler is believed to hold. */
  private Optional<Cib> sent = Optional.empty();

  SchedulerClient(RoleContext context, ControllerEventListener heard) {
    this.link = new DaemonLink(context, heard, LocalDaemon.SCHEDULER, this);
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
    sent = Optional.empty();
    link.ready();
  }

  @Override
  public void event(Element body) {
    link.log("the scheduler sent the unknown event <" + body.name() + ">");
  }

  void ask(ControllerEffect.AskScheduler ask, FailureTimeBroadcaster ages) {
    try {
      ask(ask.number(), Cib.of(ask.cib()), ages);
    } catch (CibException e) {
      throw new IllegalStateException("the controller asks about what is no CIB", e);
    }
  }

  /** Sends the scheduler the changes since the last request, or else the whole CIB. */
  private void ask(long number, Cib cib, FailureTimeBroadcaster ages) {
    long now = link.nowSeconds();
    Optional<Cib> before = sent;
    sent = Optional.of(cib);
    Element.Builder request =
        Element.builder("schedule").attribute("now", now).attribute("ledger", "true");
    if (before.isPresent()) {
      request
          .attribute("digest", cib.digest().toString())
          .child(PatchCodec.write(Patchset.between(before.get(), cib)));
    } else {
      request.attribute("keep", "true").child(cib.root());
    }
    ages.ages().ifPresent(request::child);
    link.ask(
        request.build(),
        answer -> {
          ages.planned(answer.child(FailureAges.ELEMENT).orElse(Element.of(FailureAges.ELEMENT)));
          Element graph = answer.withoutChildren(child -> child.is(FailureAges.ELEMENT));
          link.report(new ControllerEvent.Scheduled(number, graph, now));
        },
        reason -> {
          sent = Optional.empty();
          if (before.isPresent() && reason.error().code().equals(SchedulerRole.OTHER_CIB.code())) {
            ask(number, cib, ages);
            return;
          }
          link.warn("the scheduler has no answer: " + reason.error());
          link.report(new ControllerEvent.ScheduleFailed(number, reason.error().reason()));
        });
  }
}
