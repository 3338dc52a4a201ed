package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.edit.CibChange;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEditCodec;
import io.systole.cib.history.FailedPrimaryBan;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import java.time.Duration;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Writes the ban that keeps a clone off the node on which its primary has failed. Only the DC does
 * this. The ledger already records that ban as a duty. But duties are lost when all nodes stop,
 * while a constraint stays.
 *
 * <p>Spec: Holds!Writes.
 */
final class FailedPrimaryHoldWriter implements AutoCloseable {

  /** The write is repeated if the CIB does not have the constraint after this time. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  /**
   * The pause after a refused write. A new CIB ends the pause early, because it can mean that
   * writes work again (quorum is back, or a node was fenced).
   */
  private static final Duration AFTER_REFUSAL = Duration.ofSeconds(30);

  private final RoleContext context;
  private final CibClient manager;
  private final BooleanSupplier isDc;
  private final Set<FailedPrimaryBan> warnedOf = new HashSet<>();
  private boolean awaitsAnswer;
  private Optional<EventLoop.Timer> pause = Optional.empty();
  private Cib cib = Cib.empty();

  FailedPrimaryHoldWriter(RoleContext context, CibClient manager, BooleanSupplier isDc) {
    this.context = context;
    this.manager = manager;
    this.isDc = isDc;
  }

  void cibChanged(Cib changed) {
    cib = changed;
    if (!awaitsAnswer) {
      write();
    }
  }

  @Override
  public void close() {
    pause.ifPresent(EventLoop.Timer::cancel);
  }

  private void write() {
    ImmutableList<FailedPrimaryBan> missing =
        isDc.getAsBoolean() ? FailedPrimaryBan.owed(cib) : ImmutableList.of();
    warnedOf.retainAll(missing);
    close();
    awaitsAnswer = !missing.isEmpty();
    if (awaitsAnswer) {
      writeAgainAfter(RETRY);
      missing.forEach(this::propose);
    }
  }

  private void propose(FailedPrimaryBan hold) {
    Cib basis = cib;
    CibChange change =
        CibChange.of(ImmutableList.of(new CibEdit.Create("constraints", hold.constraint())));
    manager.change(
        CibEditCodec.write(change.from(Author.Simple.CLUSTER)),
        () -> context.log().warning(sentence(hold)),
        () -> refused(hold, basis));
  }

  private void refused(FailedPrimaryBan hold, Cib basis) {
    if (warnedOf.add(hold)) {
      context
          .log()
          .warning(
              sentence(hold)
                  + ". The configuration takes no change now, so only the status has the hold");
    }
    if (basis.version().equals(cib.version())) {
      awaitsAnswer = false;
      writeAgainAfter(AFTER_REFUSAL);
    }
  }

  private void writeAgainAfter(Duration wait) {
    close();
    pause = Optional.of(context.loop().after(wait, "holds", this::write));
  }

  private static String sentence(FailedPrimaryBan hold) {
    return hold.resource() + " has failed as a primary, and is held on " + hold.node();
  }
}
