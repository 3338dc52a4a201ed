package io.systole.daemons.controller;

import com.google.common.collect.ImmutableList;
import io.systole.cib.Author;
import io.systole.cib.Cib;
import io.systole.cib.CibChange;
import io.systole.cib.CibEdit;
import io.systole.cib.CibEditCodec;
import io.systole.cib.resources.PrimaryHold;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * On the DC: writes the constraint for each hold that a plan has stored as a duty. The status ends
 * with the last node, and the configuration does not.
 *
 * <p>Spec: Holds!Writes.
 */
final class HoldKeeper implements AutoCloseable {

  /** The pause between attempts. The cluster may take no change of the configuration yet. */
  private static final Duration RETRY = Duration.ofSeconds(1);

  private final RoleContext context;
  private final CibClient manager;
  private final BooleanSupplier isDc;
  private Optional<EventLoop.Timer> pause = Optional.empty();
  private Cib cib = Cib.empty();

  HoldKeeper(RoleContext context, CibClient manager, BooleanSupplier isDc) {
    this.context = context;
    this.manager = manager;
    this.isDc = isDc;
  }

  void cibChanged(Cib changed) {
    cib = changed;
    if (pause.isEmpty()) {
      write();
    }
  }

  @Override
  public void close() {
    pause.ifPresent(EventLoop.Timer::cancel);
  }

  private void write() {
    ImmutableList<PrimaryHold> missing =
        isDc.getAsBoolean() ? PrimaryHold.owed(cib) : ImmutableList.of();
    pause = Optional.empty();
    if (missing.isEmpty()) {
      return;
    }
    pause = Optional.of(context.loop().after(RETRY, "holds", this::write));
    for (PrimaryHold hold : missing) {
      CibChange change =
          CibChange.of(ImmutableList.of(new CibEdit.Create("constraints", hold.constraint())));
      manager.change(
          CibEditCodec.write(change.from(Author.Simple.CLUSTER)),
          () ->
              context
                  .log()
                  .warning(
                      hold.resource() + " has failed as a primary, and is held on " + hold.node()),
          () -> {});
    }
  }
}
