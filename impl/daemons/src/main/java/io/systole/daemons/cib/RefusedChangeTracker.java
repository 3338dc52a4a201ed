package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.EditResult;
import io.systole.ipc.ConnectedClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.kernel.Epoch;
import io.systole.kernel.View;
import io.systole.protocol.cib.CibRefusal;
import io.systole.protocol.cib.CibState;
import io.systole.protocol.cib.ReasonForNoTerm;
import io.systole.protocol.cib.TermCodec;
import io.systole.xml.Element;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Tracks why this replica refuses changes of the configuration. Sometimes no term can begin until a
 * node is fenced, and the refused change is the one that adds the fence device. So refused changes
 * are kept here while their clients wait to repeat them, and the controller may already use their
 * fence devices (docs/adr/0040).
 *
 * <p>Only the loop of the CIB manager may use this.
 */
final class RefusedChangeTracker {

  /** The error code that makes a client wait, and repeat its change later. */
  private static final String AWAITS_FENCING = "awaits-fencing";

  /**
   * The most refused changes that are kept, in case one of them adds a needed fence device. The
   * limit bounds the work, because all kept changes are validated whenever one is added or dropped.
   */
  private static final int MAX_HELD = 32;

  private final Map<Long, CibChange> byPeer = new LinkedHashMap<>();

  /** The command or operation of each client that waits to retry a change, by connection id. */
  private final Map<Long, String> waiters = new LinkedHashMap<>();

  private Optional<Round> ordered = Optional.empty();
  private Optional<Round> present = Optional.empty();
  private Optional<Cib> result = Optional.empty();

  private record Round(Epoch epoch, ReasonForNoTerm obstacle) {}

  void ordered(Epoch epoch, Element order) {
    ordered = TermCodec.obstacle(order).map(obstacle -> new Round(epoch, obstacle));
  }

  /** Prepares the message that opens a round. If no term can begin, the reason is added. */
  Element explained(Epoch epoch, Element opening) {
    return TermCodec.withObstacle(opening, of(ordered, epoch));
  }

  /** Handles the message that opens a round. If no term can begin, the reason is remembered. */
  void opened(Epoch epoch, Element opening) {
    present = TermCodec.obstacle(opening).map(obstacle -> new Round(epoch, obstacle));
  }

  private static Optional<ReasonForNoTerm> of(Optional<Round> round, Epoch epoch) {
    return round.filter(known -> known.epoch().equals(epoch)).map(Round::obstacle);
  }

  /**
   * Builds the error for a change that is refused for lack of a term. If the error makes the client
   * retry later, the client is listed as waiting. The error quotes the DC's explanation of the
   * missing term. An older DC sends no explanation, and the error then has a standard text.
   */
  IpcError refuse(CibState state, IpcRequest request) {
    Optional<ReasonForNoTerm> obstacle = of(present, state.copy().seen());
    if (obstacle.isPresent()) {
      ReasonForNoTerm known = obstacle.get();
      Optional<String> operation = request.body().attribute("operation");
      boolean waits =
          switch (known.awaits()) {
            case FENCING -> true;
            case CONSENT -> operation.isPresent();
            case NOTHING -> false;
          };
      if (waits && request.peer().isOpen()) {
        waiters.put(request.peer().number(), operation.orElse(request.peer().role()));
        return new IpcError(AWAITS_FENCING, known.reason(), known.remedy());
      }
      return CibMessages.error(CibRefusal.NO_QUORUM, known.reason(), known.remedy());
    }
    return state.view().filter(View::quorate).isPresent()
        ? CibMessages.error(
            CibRefusal.NO_QUORUM,
            "the configuration can't be changed now: " + CibRefusal.TOO_FEW_PROMISES.reason(),
            CibRefusal.TOO_FEW_PROMISES.remedy())
        : CibMessages.error(CibRefusal.NO_QUORUM);
  }

  /**
   * Holds a client's refused change if no term can begin until a node is fenced. The change may add
   * the very fence device that this fencing needs.
   */
  void keep(CibState state, ConnectedClient peer, CibChange change) {
    if (awaits(state) == ReasonForNoTerm.Awaits.FENCING
        && peer.isOpen()
        && (byPeer.size() < MAX_HELD || byPeer.containsKey(peer.number()))) {
      byPeer.put(peer.number(), change);
    }
  }

  boolean release(ConnectedClient peer) {
    byPeer.remove(peer.number());
    return waiters.remove(peer.number()) != null;
  }

  /** Drops the changes and clients that need not wait any more. Returns whether it dropped any. */
  boolean releaseIfOver(CibState state) {
    int before = byPeer.size() + waiters.size();
    if (before > 0 && state.synchronised() && awaits(state) != ReasonForNoTerm.Awaits.FENCING) {
      byPeer.clear();
      if (awaits(state) == ReasonForNoTerm.Awaits.NOTHING) {
        waiters.clear();
      }
    }
    return byPeer.size() + waiters.size() < before;
  }

  private ReasonForNoTerm.Awaits awaits(CibState state) {
    return of(present, state.copy().seen())
        .map(ReasonForNoTerm::awaits)
        .orElse(ReasonForNoTerm.Awaits.NOTHING);
  }

  List<String> waiters() {
    return waiters.values().stream().distinct().toList();
  }

  /**
   * Applies the refused changes to a copy of the CIB, since one may add a fence device that the
   * controller needs now. Returns an event for the controller if that copy has changed.
   */
  Optional<Element> news(Cib cib) {
    Cib after = cib;
    for (CibChange change : byPeer.values()) {
      if (change.applyTo(after) instanceof EditResult.Applied applied
          && ChangeQueue.judged(after, applied) instanceof EditResult.Applied) {
        after = applied.cib();
      }
    }
    Optional<Cib> before = result;
    result =
        Optional.of(after)
            .filter(held -> !held.configurationDigest().equals(cib.configurationDigest()));
    return result.equals(before) ? Optional.empty() : Optional.of(event());
  }

  /** Builds the event that lets the controller use fence devices from changes not yet accepted. */
  Element event() {
    Element event = Element.of("changes-held");
    return result.map(cib -> event.plus(cib.root())).orElse(event);
  }

  boolean any() {
    return result.isPresent();
  }
}
