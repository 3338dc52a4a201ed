package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.CibVersion;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibState;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Finds out whether a client's last change of the configuration was applied, if the view changed
 * before the change was acknowledged. It looks at the configuration with which a later term begins.
 * If that equals the change's result, the change was applied. If it equals the configuration before
 * the change, it was not. Otherwise the outcome is unknown. The answer waits until a quorum has
 * stored that term.
 *
 * <p>Only the loop of the CIB manager may use this. It holds one change and one query per
 * connection.
 */
final class UncertainChangeResolver {

  private final BiFunction<CibState, IpcRequest, IpcError> whyNoTerm;
  private final Map<Long, Change> changes = new LinkedHashMap<>();
  private final Map<Long, IpcRequest> questions = new LinkedHashMap<>();
  private Optional<Term> term = Optional.empty();

  private record Configuration(CibVersion version, Digest digest) {
    Configuration(Cib cib) {
      this(cib.version().ofConfiguration(), cib.configurationDigest());
    }
  }

  private record Change(Epoch epoch, Configuration before, Configuration after) {}

  private record Term(Epoch epoch, Configuration first) {}

  UncertainChangeResolver(BiFunction<CibState, IpcRequest, IpcError> whyNoTerm) {
    this.whyNoTerm = whyNoTerm;
  }

  void proposed(ConnectedClient client, CibState state, Cib after) {
    if (client.isOpen()) {
      Configuration before = new Configuration(state.copy().cib());
      changes.put(
          client.number(), new Change(state.copy().seen(), before, new Configuration(after)));
    }
  }

  /** Forgets the last change of a client that has disconnected or sent another change. */
  void forget(ConnectedClient client) {
    changes.remove(client.number());
    giveUp(Optional.ofNullable(questions.remove(client.number())));
  }

  void ask(IpcRequest request, CibState state) {
    giveUp(Optional.ofNullable(questions.put(request.peer().number(), request)));
    follow(state);
  }

  /** Answers the waiting queries if possible. Call it after each step of the replica. */
  void follow(CibState state) {
    Epoch epoch = state.copy().seen();
    if (!state.hasTerm()) {
      term = Optional.empty();
    } else if (term.filter(known -> known.epoch().equals(epoch)).isEmpty()) {
      term = Optional.of(new Term(epoch, new Configuration(state.copy().cib())));
    }
    if (!questions.isEmpty() && (term.isEmpty() || state.isTermStored())) {
      questions.values().forEach(question -> answer(question, state));
      questions.clear();
    }
  }

  private void answer(IpcRequest question, CibState state) {
    Change change = changes.get(question.peer().number());
    if (change == null) {
      question.fail(CibMessages.UNKNOWN_OUTCOME);
    } else if (!state.synchronised()) {
      question.fail(CibMessages.error(CibRefusal.NOT_SYNCHRONISED));
    } else if (term.isEmpty()) {
      question.fail(whyNoTerm.apply(state, question));
    } else {
      outcome(change, term.get())
          .ifPresentOrElse(question::reply, () -> question.fail(CibMessages.UNKNOWN_OUTCOME));
    }
  }

  private static Optional<Element> outcome(Change change, Term term) {
    if (term.epoch().equals(change.epoch())) {
      return Optional.empty();
    }
    if (term.first().equals(change.after())) {
      return Optional.of(CibMessages.changed(change.after().version()));
    }
    return Optional.of(Element.of("not-changed")).filter(_ -> term.first().equals(change.before()));
  }

  private static void giveUp(Optional<IpcRequest> question) {
    question.ifPresent(open -> open.fail(CibMessages.UNKNOWN_OUTCOME));
  }
}
