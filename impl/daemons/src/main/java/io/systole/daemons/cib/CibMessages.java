package io.systole.daemons.cib;

import com.google.common.base.Ascii;
import io.systole.cib.Cib;
import io.systole.cib.CibException;
import io.systole.cib.CibVersion;
import io.systole.cib.EpochCodec;
import io.systole.cib.acl.Acl;
import io.systole.cib.acl.CibUser;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.PatchCodec;
import io.systole.cib.edit.Patchset;
import io.systole.cib.lineage.Lineage;
import io.systole.cib.lineage.LineageCodec;
import io.systole.cib.values.Values;
import io.systole.ipc.IpcError;
import io.systole.kernel.Epoch;
import io.systole.kernel.Refusal;
import io.systole.kernel.ViewId;
import io.systole.protocol.cib.CibEvent;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.cib.CibSummary;
import io.systole.protocol.cib.TermCodec;
import io.systole.xml.Element;
import java.util.Optional;

/** Builds the CIB manager's messages to its clients, as defined in schemas/ipc. */
final class CibMessages {

  /** The prefix of error codes which mean that the edit itself is impossible. */
  static final String EDIT_FAULT = "edit-";

  static final IpcError UNKNOWN_OUTCOME =
      new IpcError(
          "unknown-outcome",
          "nodes came or went before the change was acknowledged, so it may be in the CIB or not",
          "query the CIB, and repeat the change if it is not there");

  private CibMessages() {}

  static Element changed(CibVersion version) {
    return Element.of("changed", "version", version.toString());
  }

  static Element synchronised(CibVersion version) {
    return Element.of("synchronised", "version", version.toString());
  }

  static Element roundRefused(Epoch epoch) {
    Element.Builder said = Element.builder("round-refused");
    EpochCodec.write(epoch, "epoch", "coordinator", said);
    return said.build();
  }

  static Element diskState(Optional<String> fault) {
    return Element.builder("disk-state").attribute("fault", fault).build();
  }

  /** Returns the part of a CIB that a user may see, which may be an empty CIB. */
  static Cib seen(CibUser user, Cib cib) {
    return Acl.of(cib, user)
        .map(acl -> acl.seen(cib).orElseGet(() -> Cib.empty().withVersion(cib.version())))
        .orElse(cib);
  }

  static Element cibChanged(CibUser user, CibState state) {
    Cib cib = seen(user, state.copy().cib());
    return heading("cib-changed", state).child(cib.root()).build();
  }

  /** Builds the event that carries a patchset. The patchset covers only what the user may see. */
  static Element cibPatched(CibUser user, CibState before, CibState after) {
    Cib result = seen(user, after.copy().cib());
    return heading("cib-patched", after)
        .attribute("digest", result.digest().toString())
        .child(PatchCodec.write(Patchset.between(seen(user, before.copy().cib()), result)))
        .build();
  }

  private static Element.Builder heading(String name, CibState state) {
    Element.Builder changed =
        Element.builder(name).attribute("version", state.copy().cib().version().toString());
    EpochCodec.write(state.copy().term(), "term", "coordinator", changed);
    return changed;
  }

  /**
   * Reports the replica's state. A restricted user's digest covers only the visible part of the
   * CIB, so it reveals no hidden value.
   */
  static Element state(CibUser user, CibState state) {
    Cib cib = state.copy().cib();
    return Acl.of(cib, user).isEmpty()
        ? state(state)
        : state(state).with("digest", seen(user, cib).digest().toString());
  }

  static Element state(CibState state) {
    CibSummary summary = state.copy().summary();
    Element.Builder said =
        Element.builder("cib-state")
            .attribute("synchronised", Boolean.toString(state.synchronised()))
            .attribute("live", Boolean.toString(summary.live()));
    EpochCodec.write(summary.term(), "term", "coordinator", said);
    said.attribute("version", summary.version().toString())
        .attribute("digest", summary.digest().toString())
        .attribute("replicas", state.view().map(view -> view.id().toString()));
    EpochCodec.write(state.copy().seen(), "seen", "seen-coordinator", said);
    return LineageCodec.withSurvivors(
        said.build(), state.copy().lineage().flatMap(Lineage::survivors));
  }

  static CibEvent.SynchroniseOrdered readOrder(Element order) throws CibException {
    return new CibEvent.SynchroniseOrdered(
        EpochCodec.read(order, "epoch", "coordinator"),
        EpochCodec.node(order, "source"),
        replicas(order),
        Values.strictFlag(order.attribute("quorate", ""))
            .orElseThrow(() -> new CibException(order.line(), "quorate is true or false")),
        TermCodec.keepers(order));
  }

  static IpcError error(Refusal refusal) {
    if (refusal instanceof CibRefusal known) {
      return error(known, known.reason(), known.remedy());
    }
    throw new IllegalArgumentException("no refusal of a replica: " + refusal.name());
  }

  static IpcError error(CibRefusal cause, String reason, String remedy) {
    return new IpcError(Ascii.toLowerCase(cause.name()).replace('_', '-'), reason, remedy);
  }

  static IpcError denied(String what) {
    return new IpcError(
        EDIT_FAULT + EditRefusalReason.DENIED.word(),
        "you may not " + what,
        "ask an administrator for the right (section acls)");
  }

  static IpcError error(EditResult.Refused refused) {
    return new IpcError(EDIT_FAULT + refused.fault().word(), refused.reason(), refused.remedy());
  }

  private static ViewId replicas(Element order) throws CibException {
    String text = order.attribute("replicas", "");
    int at = text.indexOf('@');
    if (at < 0) {
      throw new CibException(
          order.line(), "replicas is a view's id as in 3@node1, but this is '" + text + "'");
    }
    Element parts =
        Element.of("replicas", "number", text.substring(0, at), "creator", text.substring(at + 1));
    return EpochCodec.readView(parts, "number", "creator");
  }
}
