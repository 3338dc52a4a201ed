package io.systole.protocol.operations;

import static io.systole.kernel.Invariants.invariant;

import io.systole.kernel.Invariants;

/** The invariants of the ledger. */
public final class LedgerInvariants {
  public static final Invariants<LedgerState> ALL =
      Invariants.of(
          invariant("ClosedIsEmpty", s -> s.open() || s.equals(LedgerState.CLOSED)),
          invariant(
              "UnsentAwaitAWrite", s -> s.writes().underWay() || s.writes().unsent().isEmpty()),
          invariant(
              "UnsentAreEntries",
              s -> s.writes().unsent().stream().allMatch(s.entries()::containsKey)));

  private LedgerInvariants() {}
}
