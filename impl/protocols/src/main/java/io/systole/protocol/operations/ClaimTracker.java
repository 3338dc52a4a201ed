package io.systole.protocol.operations;

import com.google.common.collect.Comparators;
import io.systole.cib.history.Claim;
import io.systole.cib.history.Claim.Arrival;
import io.systole.cib.history.Claim.Role;
import io.systole.cib.history.LedgerEntry;
import io.systole.cib.history.ObservedRole;
import io.systole.kernel.NodeName;
import io.systole.kernel.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The claims of a ledger, and the rules by which claims begin and end. An open activation counts as
 * a claim too ({@link ClaimGuard}), and becomes a real claim when the operation ends.
 *
 * <p>Spec: ClaimRules.
 */
public record ClaimTracker(Claims claims, ClaimContext around) {

  public static final ClaimTracker NONE = new ClaimTracker(Claims.NONE, ClaimContext.NONE);

  /** A new DC's claims. An earlier DC's fencing is not trusted: it may still run or have failed. */
  static ClaimTracker inherited(LedgerEvent.ClaimsInherited inherited) {
    Claims claims = Claims.of(inherited.recorded());
    for (Claim claim : inherited.recorded()) {
      if (claim.arrival() == Arrival.FENCED_AGAIN) {
        claims = claims.plus(claim.delivered(claim.sender(), Arrival.LATE));
      }
    }
    ClaimTracker all = new ClaimTracker(claims, inherited.around());
    // Guest nodes come last: their claims need the claim of their virtual machine.
    for (boolean inGuests : List.of(false, true)) {
      for (Claim claim : inherited.found()) {
        if (inherited.around().allowed().machines().containsKey(claim.node()) == inGuests) {
          all = all.raised(claim);
        }
      }
    }
    return all;
  }

  /**
   * Applies a new context. A node that was removed from the configuration loses its claims, as if
   * confirmed off. A connected remote node has reported its resources, and loses the wildcard claim
   * {@code *}.
   */
  ClaimTracker amid(ClaimContext next) {
    ClaimTracker all = new ClaimTracker(claims, next);
    for (NodeName node : claims.byNode().keySet()) {
      if (next.present().contains(node)) {
        all = claims.get(Claim.ANY, node).map(all::ended).orElse(all);
      } else if (!next.allowed().nodes().contains(node)) {
        all = all.emptied(node);
      }
    }
    return all;
  }

  static Claim madeBy(LedgerEntry activation) {
    return Claim.of(
        activation.call().resource(),
        activation.target(),
        activation.call().is(Task.PROMOTE) ? Role.PROMOTED : Role.STARTED,
        activation.details().digest());
  }

  /**
   * The claims after an operation's end. Even a failed activation leaves a claim, because the
   * history that shows the failure may be erased.
   */
  ClaimTracker after(LedgerEntry intent, OperationEnding ending) {
    LedgerEntry.Call call = intent.call();
    if (!call.isClaimed()) {
      return this;
    }
    String digest = intent.details().digest();
    ClaimTracker next = call.activates() ? raised(madeBy(intent)) : this;
    Optional<Claim> made = next.claims.get(call.resource(), intent.target());
    if (made.isPresent() && call.is(Task.MIGRATE_TO)) {
      // The host of a remote node also reports a failure when it has only lost the connection.
      boolean relayed = !call.node().equals(call.performer());
      return next.with(
          ending == OperationEnding.UNKNOWN || (relayed && ending == OperationEnding.FAILED)
              ? made.get().delivered(Optional.of(call.node()), made.get().arrival())
              : arrived(made.get()));
    }
    boolean applies = call.is(Task.START) || call.task().reloads();
    return made.filter(_ -> applies && ending == OperationEnding.SUCCEEDED)
        .map(claim -> next.with(claim.using(digest)))
        .orElse(next);
  }

  /** Applies a history change that is no exact result of an open entry. No claim can end. */
  ClaimTracker seen(ObservedRole sighting) {
    return sighting
        .role()
        .map(
            role -> raised(Claim.of(sighting.resource(), sighting.node(), role, sighting.digest())))
        .orElse(this);
  }

  /**
   * Applies the exact result of an open ledger entry, which may also end a claim. The result is
   * reliable: {@link ClaimGuard} let no activation overlap, and the executor ran earlier calls
   * first.
   */
  ClaimTracker answered(ObservedRole sighting) {
    String resource = sighting.resource();
    ClaimTracker next =
        withoutRenamed(sighting).silenced(sighting.node(), claims.ofId(resource)).seen(sighting);
    return next.claims
        .get(resource, sighting.node())
        .map(old ->
            sighting
                .role()
                .map(role -> next.with(Claim.of(resource, old.node(), role, old.digest())))
                .orElseGet(() -> next.ended(old)))
        .orElse(next);
  }

  /** Drops the numbered claims of a clone that was unique and is anonymous now. */
  private ClaimTracker withoutRenamed(ObservedRole sighting) {
    if (!around.allowed().of(sighting.resource()).anonymous()) {
      return this;
    }
    Claims rest = claims;
    for (Claim claim : claims.numbered(sighting.resource(), sighting.node())) {
      rest = claim.sender().isEmpty() ? rest.minus(claim) : rest;
    }
    return new ClaimTracker(rest, around);
  }

  /**
   * The claims after the DC has requested a fencing.
   *
   * @param again whether the node is already recorded as fenced, and no fencing is under way
   */
  ClaimTracker fencingOrdered(NodeName node, boolean again) {
    ClaimTracker next = new ClaimTracker(claims, around.without(Claim.spelling(node)));
    for (Claim claim : claims.on(node)) {
      if (again && claim.arrival() == Arrival.LATE && claim.sender().isEmpty()) {
        next = next.with(claim.delivered(Optional.empty(), Arrival.FENCED_AGAIN));
      }
    }
    return next;
  }

  /** Ends a fenced node's claims, except where a migration may have reached it after its reboot. */
  ClaimTracker fenced(NodeName node) {
    ClaimTracker next = new ClaimTracker(claims, around.fenced(Claim.spelling(node)));
    for (Claim claim : claims.on(node)) {
      if (claim.arrival() != Arrival.LATE && claim.sender().isEmpty()) {
        next = next.ended(claim);
      }
    }
    return next.silenced(node, next.claims.stream());
  }

  boolean isRefutedBy(ObservedRole sighting) {
    return claims.get(sighting.resource(), sighting.node()).filter(sighting::refutes).isPresent();
  }

  /**
   * Adds a claim, or raises the role of an existing claim. Ignores a claim on a guest node if the
   * guest's virtual machine has no claim, or if the claim is for that virtual machine.
   */
  private ClaimTracker raised(Claim claim) {
    String machine = around.allowed().machines().get(claim.node());
    if (machine != null
        && (machine.equals(claim.resource()) || claims.ofId(machine).findAny().isEmpty())) {
      return this;
    }
    return with(
        claims
            .get(claim.resource(), claim.node())
            .map(old -> old.in(Comparators.max(old.role(), claim.role())))
            .orElse(claim));
  }

  private ClaimTracker ended(Claim claim) {
    ClaimTracker next = new ClaimTracker(claims.minus(claim), around);
    if (!around.allowed().machines().containsValue(claim.resource())
        || next.claims.ofId(claim.resource()).findAny().isPresent()) {
      return next;
    }
    for (Map.Entry<NodeName, String> guest : around.allowed().machines().entrySet()) {
      next = guest.getValue().equals(claim.resource()) ? next.emptied(guest.getKey()) : next;
    }
    return next;
  }

  private ClaimTracker emptied(NodeName node) {
    Claims rest = new Claims(claims.byNode().minus(node));
    return new ClaimTracker(rest, around).silenced(node, rest.stream());
  }

  /** Notes in the claims {@code among} that no migration from {@code source} still runs. */
  private ClaimTracker silenced(NodeName source, Stream<Claim> among) {
    Optional<NodeName> sender = Optional.of(Claim.spelling(source));
    ClaimTracker next = this;
    for (Claim claim : among.filter(one -> one.sender().equals(sender)).toList()) {
      next = next.with(arrived(claim.delivered(Optional.empty(), claim.arrival())));
    }
    return next;
  }

  private Claim arrived(Claim claim) {
    return around.present().contains(claim.node())
        ? claim
        : claim.delivered(claim.sender(), Arrival.LATE);
  }

  private ClaimTracker with(Claim claim) {
    return new ClaimTracker(claims.plus(claim), around);
  }
}
