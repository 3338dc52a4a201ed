package io.systole.daemons.cib;

import com.google.common.base.Suppliers;
import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.cib.configuration.SettingAuthors;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.EditRefusalReason;
import io.systole.cib.edit.EditResult;
import io.systole.cib.edit.XmlSizeBudget;
import io.systole.cib.schema.SchemaGuard;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcLimits;
import io.systole.ipc.IpcRequest;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * Queues the changes of this node's clients. The configuration that a change would produce is
 * validated against the schema, on this node only. The change is then proposed for exactly the CIB
 * version that was checked. If another change is applied first, the validation is repeated.
 *
 * <p>A change is proposed only after the engine has delivered the previous one, so that no change
 * is based on a replaced version. Changes of the status are not validated and do not wait. Only the
 * loop of the CIB manager may use this. See docs/adr/0016.
 */
final class ChangeQueue {

  static final int MAX_WAITING = CibState.MAX_PROPOSALS;

  /** The most times that a change is proposed. Each try fails if another change comes first. */
  static final int MAX_TRIES = 100;

  /** The size limit of a configuration, which is in memory several times during a change. */
  private static final XmlLimits LARGEST = IpcLimits.MESSAGE;

  /** The format of {@code cib-last-written}: that of ctime(3), which monitoring tools read. */
  private static final Supplier<DateTimeFormatter> WRITTEN =
      Suppliers.memoize(() ->
          DateTimeFormatter.ofPattern("EEE MMM ppd HH:mm:ss uuuu", Locale.US)
              .withZone(ZoneId.systemDefault()));

  private final Supplier<CibState> replica;
  private final LongSupplier nowMillis;
  private final Proposer proposer;
  private final Deque<Waiting> waiting = new ArrayDeque<>();
  private Optional<Proposed> proposed = Optional.empty();
  private boolean advancing;

  interface Proposer {

    /** Returns the proposal's number, or empty if it was refused and answered at once. */
    OptionalLong propose(IpcRequest request, CibChange change);

    /** Called before {@link #propose} with the CIB that the change would produce. */
    void expect(IpcRequest request, Cib after);

    void answer(IpcRequest request, EditResult result);
  }

  private record Waiting(IpcRequest request, CibChange change, int tries) {}

  /** A change with its author and time added, and the result of applying it. */
  private record Signed(CibChange change, EditResult result) {}

  private record Proposed(long number, Waiting what) {}

  ChangeQueue(Supplier<CibState> replica, LongSupplier nowMillis, Proposer proposer) {
    this.nowMillis = nowMillis;
    this.replica = replica;
    this.proposer = proposer;
  }

  void take(IpcRequest request, CibChange change) {
    if (change.dryRun()) {
      Cib cib = replica.get().copy().cib();
      proposer.answer(request, SchemaGuard.judged(cib, change.applyTo(cib)));
    } else if (change.isAboutStatus() && waiting.isEmpty()) {
      OptionalLong _ = proposer.propose(request, change);
    } else if (waiting.size() >= MAX_WAITING) {
      request.fail(CibMessages.error(CibRefusal.TOO_MANY_OUTSTANDING));
    } else {
      waiting.addLast(new Waiting(request, change, 0));
      advance();
    }
  }

  /** Requeues a change that was refused because another came first. Returns whether it did. */
  boolean triesAgain(long number, EditResult.Refused why) {
    Optional<Waiting> refused =
        proposed
            .filter(one -> one.number() == number && why.fault() == EditRefusalReason.OUTDATED)
            .map(Proposed::what)
            .filter(what -> what.change().ifVersion().isEmpty() && what.tries() < MAX_TRIES);
    refused.ifPresent(waiting::addFirst);
    return refused.isPresent();
  }

  /** Calls {@code action} only if {@code number} belongs to the latest proposal. */
  void ifProposed(long number, BiConsumer<ConnectedClient, CibChange> action) {
    proposed
        .filter(one -> one.number() == number)
        .ifPresent(one -> action.accept(one.what().request().peer(), one.what().change()));
  }

  /** Proposes the changes whose turn has come. Call this after each step of the replica. */
  void advance() {
    if (advancing) {
      return;
    }
    advancing = true;
    try {
      while (!waiting.isEmpty() && !isUnderWay()) {
        propose(waiting.removeFirst());
      }
    } finally {
      advancing = false;
    }
  }

  /** Whether the schema allows XML attributes such as {@code update-user} on the CIB's root. */
  private static boolean isSignable(Cib cib) {
    return !cib.root().attribute("validate-with", "").equals("pacemaker-1.0");
  }

  /** Whether the last proposal still awaits its place in the agreed order. */
  private boolean isUnderWay() {
    return proposed
        .flatMap(one -> Optional.ofNullable(replica.get().proposals().get(one.number())))
        .filter(proposal -> proposal.applied().isEmpty())
        .isPresent();
  }

  static EditResult judged(Cib before, EditResult.Applied result) {
    Element configuration = result.cib().configuration();
    // A configuration that is already too large may still be made smaller.
    if (!new XmlSizeBudget(LARGEST).take(configuration)
        && configuration.descendants().count() >= before.configuration().descendants().count()) {
      return new EditResult.Refused(
          EditRefusalReason.INVALID,
          "the configuration would have more than "
              + LARGEST.maxElements()
              + " elements or "
              + LARGEST.maxBytes()
              + " characters, for which this process has no memory",
          "remove something first, or give the node more memory");
    }
    return SchemaGuard.judged(before, result);
  }

  private void propose(Waiting what) {
    CibState state = replica.get();
    CibChange change = what.change();
    if (state.synchronised() && !change.isAboutStatus()) {
      Cib cib = state.copy().cib();
      EditResult result = change.applyTo(cib);
      if (result instanceof EditResult.Applied applied
          && judged(cib, applied) instanceof EditResult.Refused invalid) {
        proposer.answer(what.request(), invalid);
        return;
      }
      if (result instanceof EditResult.Applied applied
          && applied.kind() == EditResult.Kind.CONFIGURATION) {
        ConnectedClient client = what.request().peer();
        String user = change.user().map(CibUser::name).orElse(client.credentials().user());
        Signed signed = signed(change, applied, client.role(), user);
        change = signed.change();
        result = signed.result();
      }
      if (result instanceof EditResult.Applied applied
          && applied.kind() != EditResult.Kind.STATUS) {
        proposer.expect(what.request(), applied.cib());
      }
      change = change.boundTo(cib.version().ofConfiguration()).withOutcome(cib, result);
    }
    OptionalLong number = proposer.propose(what.request(), change);
    proposed =
        number.isPresent()
            ? Optional.of(
                new Proposed(
                    number.getAsLong(),
                    new Waiting(what.request(), what.change(), what.tries() + 1)))
            : Optional.empty();
  }

  /** Adds author, time and version to the CIB manager's own change; empty if it can't apply. */
  Optional<CibChange> own(CibChange change) {
    Cib cib = replica.get().copy().cib();
    if (!(change.applyTo(cib) instanceof EditResult.Applied applied)) {
      return Optional.empty();
    }
    Signed signed = signed(change, applied, CibRole.NAME, "hacluster");
    return Optional.of(
        signed.change().boundTo(cib.version().ofConfiguration()).withOutcome(cib, signed.result()));
  }

  private Signed signed(CibChange change, EditResult.Applied result, String client, String user) {
    CibState state = replica.get();
    Cib cib = state.copy().cib();
    Element signature =
        isSignable(result.cib())
            ? dated(nowMillis.getAsLong()).toBuilder()
                .attribute("update-origin", state.self().value())
                .attribute("update-client", client)
                .attribute("update-user", user)
                .build()
            : dated(nowMillis.getAsLong());
    List<CibEdit> record = SettingAuthors.edits(cib.root(), result.cib().root(), change.author());
    CibChange signed = change.signed(cib, result.cib(), record, signature);
    return new Signed(signed, record.isEmpty() ? result : signed.applyTo(cib));
  }

  static Element dated(long millis) {
    return Element.of(
        "cib", "cib-last-written", WRITTEN.get().format(Instant.ofEpochMilli(millis)));
  }
}
