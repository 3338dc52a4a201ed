package io.systole.daemons.controller;

import com.google.common.collect.ImmutableSet;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.EpochCodec;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.lineage.LineageCodec;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibSummary;
import io.systole.protocol.cib.TermCodec;
import io.systole.protocol.controller.ControllerEffect;
import io.systole.protocol.controller.ControllerEvent;
import io.systole.protocol.join.HeldCib;
import io.systole.protocol.leadership.TermDecision;
import io.systole.protocol.nodes.LocalDaemon;
import io.systole.protocol.status.CibManagerWarnings;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.Optional;

/** The controller's connection to the CIB manager. */
final class CibClient implements DaemonLink.Course, AutoCloseable {

  /** The error codes after which the same change would be refused again. */
  private static final ImmutableSet<String> FINAL =
      ImmutableSet.of("stale-epoch", "no-quorum", "awaits-fencing", "cant-store", "bad-request");

  /** The prefix of error codes which mean that the edit itself is impossible. */
  private static final String EDIT_FAULT = "edit-";

  private final DaemonLink link;
  private final SilentDaemonDetector silence;

  /** The CIB to which the next patchset applies. Empty while the whole CIB is awaited. */
  private Optional<Cib> known = Optional.empty();

  CibClient(RoleContext context, ControllerEventListener heard) {
    this.link = new DaemonLink(context, heard, LocalDaemon.CIB, this);
    this.silence = new SilentDaemonDetector(context, link);
  }

  void open() {
    link.open();
  }

  @Override
  public void close() {
    silence.close();
    link.close();
  }

  @Override
  public void connected() {
    silence.reset();
    known = Optional.empty();
    link.ask(
        Element.of("subscribe", "patches", "true"),
        cib -> {
          changed(cib);
          link.ask(
              Element.of("state"),
              state -> {
                stateChanged(state);
                link.ready();
              },
              reason -> link.warn("the CIB manager did not return its state: " + reason.error()));
        },
        reason -> link.warn("the CIB manager did not return its CIB: " + reason.error()));
  }

  @Override
  public void event(Element body) {
    switch (body.name()) {
      case "cib-changed" -> body.child("cib").ifPresent(this::changed);
      case "cib-patched" -> known.ifPresent(cib -> patched(cib, body));
      case "cib-state" -> stateChanged(body);
      case "round-refused" -> roundRefused(body);
      case "changes-held" -> changesHeld(body);
      case "notices" ->
          link.report(
              new ControllerEvent.NoticesChanged(
                  new CibManagerWarnings(body.attribute("waiting"), body.attribute("set-aside"))));
      case "disk-state" -> link.report(new ControllerEvent.DiskChanged(body.attribute("fault")));
      default -> link.log("the CIB manager sent the unknown event <" + body.name() + ">");
    }
  }

  private void changed(Element root) {
    try {
      hold(Cib.of(root));
    } catch (CibException e) {
      link.warn("the CIB manager sent an invalid CIB: " + e.getMessage());
    }
  }

  private void changesHeld(Element event) {
    Optional<Element> root = event.child("cib");
    try {
      link.report(
          new ControllerEvent.ChangesHeld(
              root.isPresent() ? Optional.of(Cib.of(root.get())) : Optional.empty()));
    } catch (CibException e) {
      link.warn("the CIB manager sent held changes that give no CIB: " + e.getMessage());
    }
  }

  private void hold(Cib cib) {
    known = Optional.of(cib);
    link.report(new ControllerEvent.CibChanged(cib, link.nowSeconds()));
  }

  /** Applies a patchset. If the result has a wrong digest, it subscribes anew for a full CIB. */
  private void patched(Cib cib, Element event) {
    String fault;
    try {
      EditResult result = PatchCodec.read(event.children().getFirst()).applyTo(cib);
      if (result instanceof EditResult.Applied(Cib after, var _)
          && after.digest().toString().equals(event.attribute("digest", ""))) {
        hold(after);
        return;
      }
      fault =
          result instanceof EditResult.Refused refused ? refused.reason() : "the digest differs";
    } catch (CibException e) {
      fault = e.getMessage();
    }
    link.warn("a patchset of the CIB manager does not fit, so the whole CIB is read: " + fault);
    link.report(new ControllerEvent.Disconnected(LocalDaemon.CIB));
    connected();
  }

  private void stateChanged(Element state) {
    Optional<ViewId> replicas = state.attribute("replicas").flatMap(CibClient::view);
    if (replicas.isEmpty()) {
      // The CIB manager has no view yet. It sends its state again when it has one.
      return;
    }
    try {
      Optional<CibVersion> version = CibVersion.parse(state.attribute("version", ""));
      Optional<Digest> digest = Digest.parse(state.attribute("digest", ""));
      if (version.isEmpty() || digest.isEmpty()) {
        throw new CibException(state.line(), "version or digest is none: " + state);
      }
      CibSummary summary =
          new CibSummary(
              EpochCodec.read(state, "term", "coordinator"),
              version.get(),
              state.attribute("live", "").equals("true"),
              digest.get());
      link.report(
          new ControllerEvent.CibStateChanged(
              new HeldCib(summary, replicas.get()),
              EpochCodec.read(state, "seen", "seen-coordinator"),
              state.attribute("synchronised", "").equals("true"),
              LineageCodec.survivors(state)));
    } catch (CibException e) {
      link.warn("the CIB manager sent an invalid state: " + e.getMessage());
    }
  }

  private void roundRefused(Element refusal) {
    try {
      link.report(
          new ControllerEvent.CibRoundRefused(EpochCodec.read(refusal, "epoch", "coordinator")));
    } catch (CibException e) {
      link.warn("the CIB manager refused a round that is not understood: " + e.getMessage());
    }
  }

  private static Optional<ViewId> view(String text) {
    int at = text.indexOf('@');
    if (at < 0) {
      return Optional.empty();
    }
    Element parts =
        Element.of("view", "number", text.substring(0, at), "creator", text.substring(at + 1));
    try {
      return Optional.of(EpochCodec.readView(parts, "number", "creator"));
    } catch (CibException e) {
      return Optional.empty();
    }
  }

  void propose(ControllerEffect.ProposeEdits propose) {
    CibChange change =
        new CibChange(propose.edits(), Optional.empty(), propose.epoch(), false, Optional.empty());
    link.ask(
        CibEditCodec.write(change),
        answer ->
            link.report(
                new ControllerEvent.EditsAccepted(
                    propose.number(),
                    CibVersion.parse(answer.attribute("version", ""))
                        .orElse(new CibVersion(0, 0, 0)))),
        reason -> {
          String code = reason.error().code();
          boolean again = !FINAL.contains(code) && !code.startsWith(EDIT_FAULT);
          link.log("a change of the CIB was refused: " + reason.error());
          link.report(
              new ControllerEvent.EditsRefused(propose.number(), again, reason.error().reason()));
        });
  }

  /** Sends a change that comes from the shell, not from the controller's machine. */
  void change(Element request, Runnable accepted, Runnable refused) {
    link.ask(
        request,
        _ -> accepted.run(),
        reason -> {
          link.log("a change of the CIB was refused: " + reason.error());
          refused.run();
        });
  }

  void synchronise(ControllerEffect.SynchroniseCib wanted) {
    Element request =
        DaemonLink.under(wanted.epoch(), "synchronise")
            .attribute("source", wanted.source().value())
            .attribute("replicas", wanted.replicas().toString())
            .attribute("quorate", Boolean.toString(wanted.quorate()))
            .build();
    TermDecision decision = wanted.decision();
    decision
        .obstacle()
        .ifPresent(obstacle -> link.log(obstacle.reason() + "; " + obstacle.remedy()));
    link.ask(
        TermCodec.withObstacle(
            TermCodec.withKeepers(request, decision.keepers()), decision.obstacle()),
        _ -> link.report(new ControllerEvent.CibSynchronised(wanted.epoch())),
        reason -> {
          link.log("the CIBs were not synchronised: " + reason.error());
          link.report(
              new ControllerEvent.CibSynchroniseFailed(wanted.epoch(), reason.error().reason()));
        });
  }
}
