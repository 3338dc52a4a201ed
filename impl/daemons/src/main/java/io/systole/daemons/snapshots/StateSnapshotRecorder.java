package io.systole.daemons.snapshots;

import io.systole.cib.Cib;
import io.systole.cib.NodeState;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.kernel.NodeName;
import io.systole.node.snapshots.SnapshotKind;
import io.systole.xml.Digest;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Stores a snapshot of this node's CIB once the CIB has stopped changing. The stored input of a
 * plan shows the cluster before the plan's actions, and exists only on the DC. These snapshots show
 * the cluster after the actions, on every node. Only the event loop may use this.
 */
public final class StateSnapshotRecorder implements AutoCloseable {

  /** A CIB counts as settled after this long without a change. Also the interval of checks. */
  static final Duration LOOK = Duration.ofSeconds(1);

  /** The delay from a CIB change to the first check. Most transitions end sooner. */
  static final Duration FIRST_LOOK = Duration.ofSeconds(2);

  /** A CIB that keeps changing is stored anyway, this long after the first change. */
  static final Duration LONGEST_WAIT = Duration.ofSeconds(30);

  /** The least time between two snapshots that differ only in transient node attributes. */
  static final Duration ATTRIBUTES_ALONE = Duration.ofMinutes(10);

  private final RoleContext context;
  private final Supplier<Optional<NodeName>> dc;
  private final SnapshotWriter writer;
  private Optional<Change> pending = Optional.empty();
  private Optional<EventLoop.Timer> timer = Optional.empty();

  /** The last stored snapshot. Only the writer's thread uses this field. */
  private Optional<Kept> last = Optional.empty();

  /** A CIB that is not stored yet, with the DC that this node knew when the CIB changed. */
  private record Change(Cib cib, Optional<NodeName> dc, long millis, Duration elapsed) {}

  private record Kept(Digest essence, Duration elapsed) {}

  /**
   * @param dc supplies this node's DC. Without a DC, the CIB may be stale and is not stored
   */
  public StateSnapshotRecorder(RoleContext context, Supplier<Optional<NodeName>> dc) {
    this.context = context;
    this.dc = dc;
    this.writer = new SnapshotWriter(context);
  }

  public void cibChanged(Cib cib) {
    Duration now = context.platform().elapsed();
    pending = Optional.of(new Change(cib, dc.get(), context.platform().nowMillis(), now));
    if (timer.isEmpty()) {
      lookAfter(FIRST_LOOK, now);
    }
  }

  /** Stores any pending CIB at once, so that the last snapshot shows the stopped resources. */
  @Override
  public void close() {
    timer.ifPresent(EventLoop.Timer::cancel);
    keep();
    writer.close();
  }

  private void lookAfter(Duration delay, Duration firstChange) {
    timer = Optional.of(context.loop().after(delay, "keep the state", () -> look(firstChange)));
  }

  private void look(Duration firstChange) {
    Duration now = context.platform().elapsed();
    boolean settled = now.minus(pending.orElseThrow().elapsed()).compareTo(LOOK) >= 0;
    if (settled || now.minus(firstChange).compareTo(LONGEST_WAIT) >= 0) {
      keep();
    } else {
      lookAfter(LOOK, firstChange);
    }
  }

  private void keep() {
    pending.ifPresent(change -> change.dc().or(dc).ifPresent(known -> offer(change, known)));
    pending = Optional.empty();
    timer = Optional.empty();
  }

  private void offer(Change change, NodeName knownDc) {
    writer.offer(
        SnapshotKind.STATE,
        change.millis(),
        change.cib(),
        () -> {
          Kept next = new Kept(essence(change.cib()), change.elapsed());
          if (last.filter(before -> isRepeated(before, next)).isPresent()) {
            return Optional.empty();
          }
          last = Optional.of(next);
          return Optional.of(
              SnapshotSummaries.of(
                  change.cib(),
                  change.millis() / 1000,
                  knownDc.value(),
                  SnapshotSummaries.Planned.NOTHING));
        });
  }

  private static boolean isRepeated(Kept before, Kept next) {
    return before.essence().equals(next.essence())
        && next.elapsed().minus(before.elapsed()).compareTo(ATTRIBUTES_ALONE) < 0;
  }

  /** The digest of the CIB without its transient attributes and {@code num_updates}. */
  private static Digest essence(Cib cib) {
    Element status =
        cib.status()
            .withChildren(
                cib.status().children().stream()
                    .map(state -> state.withoutChildren(part -> part.is(NodeState.TRANSIENT)))
                    .toList());
    return cib.root()
        .without("num_updates")
        .withoutChildren(part -> part.is("status"))
        .plus(status)
        .digest();
  }
}
