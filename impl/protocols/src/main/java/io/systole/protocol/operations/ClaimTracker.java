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
 * The claims of a ledger, and the rules by which claims begin and end. A start, promotion or
 * migration creates a claim only when the operation ends. Until then, {@link ClaimGuard} counts the
 * running operation as a claim.
 *
 * <p>Spec: ClaimRules.
 */
public record ClaimTracker(Claims claims, ClaimCheckInputs around) {

  public static final ClaimTracker NONE = new ClaimTracker(Claims.NONE, ClaimCheckInputs.NONE);

  /**
   * Returns the claims with which a new DC begins. A migration can leave a claim that only a second
   * fencing ends. An earlier DC's request for that fencing may have failed, so it does not count.
   */
  static ClaimTracker inherited(LedgerEvent.ClaimsInherited inherited) {
    Claims claims = Claims.of(inherited.recorded());
    for (Claim claim : inherited.recorded()) {
      if (claim.arrival() == Arrival.FENCED_AGAIN) {
        claims = claims.plus(claim.delivered(claim.sender(), Arrival.LATE));
      }
    }
    ClaimTracker all = new ClaimTracker(claims, inherited.around());
    // Add the claims on guest nodes last: they need the claim of the guest's virtual machine.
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
   * Stores new facts about the nodes, and drops obsolete claims. A node that was removed from the
   * configuration loses all claims. A connected remote node has reported its resources, so it loses
   * the claim {@code *}, which stands for "may hold any resource".
   */
  ClaimTracker amid(ClaimCheckInputs next) {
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
   * Updates the claims when an operation ends. Even a failed start, promotion or migration leaves a
   * claim, because the failure might later be erased from the history.
   */
  ClaimTracker after(LedgerEntry intent, LedgerEntryOutcome ending) {
    LedgerEntry.Call call = intent.call();
    if (!call.isClaimed()) {
      return this;
    }
    String digest = intent.details().digest();
    ClaimTracker next = call.activates() ? raised(madeBy(intent)) : this;
    Optional<Claim> made = next.claims.get(call.resource(), intent.target());
    if (made.isPresent() && call.is(Task.MIGRATE_TO)) {
      // If the source is a remote node, "failed" may only mean that the connection was lost. The
      // migration might then still be running.
      boolean relayed = !call.node().equals(call.performer());
      return next.with(
          ending == LedgerEntryOutcome.UNKNOWN || (relayed && ending == LedgerEntryOutcome.FAILED)
              ? made.get().delivered(Optional.of(call.node()), made.get().arrival())
              : arrived(made.get()));
    }
    boolean applies = call.is(Task.START) || call.task().reloads();
    return made.filter(_ -> applies && ending == LedgerEntryOutcome.SUCCEEDED)
        .map(claim -> next.with(claim.using(digest)))
        .orElse(next);
  }

  /** Records a role that a history shows. Never ends a claim, and never lowers its role. */
  ClaimTracker seen(ObservedRole sighting) {
    return sighting
        .role()
        .map(
            role -> raised(Claim.of(sighting.resource(), sighting.node(), role, sighting.digest())))
        .orElse(this);
  }

  /**
   * Updates or ends a claim according to an operation's result. The result shows the resource's
   * current state on the node. Earlier operations there have finished, and {@link ClaimGuard} lets
   * no start, promotion or migration run at the same time.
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

  /**
   * Drops the claims for numbered instances, such as {@code db:0}, after a unique clone was made
   * anonymous. The node now reports the instance under another id, so no result would end them.
   */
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
   * Updates the claims when the DC requests a fencing.
   *
   * @param again whether this request repeats a completed fencing of the node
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

  /** Ends a fenced node's claims. Keeps a claim if a migration might still bring the resource. */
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
   * Adds a claim, or raises the role of an existing claim. Impossible claims on a guest node are
   * ignored: a stopped virtual machine holds no resources, and no virtual machine runs in itself.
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

  /** Ends the wait for migrations from the source node, so their targets accept orders again. */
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
