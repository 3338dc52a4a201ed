package io.systole.coordination;

import com.google.protobuf.ByteString;
import io.systole.coordination.store.HistoryRetention;
import io.systole.coordination.store.Store;
import io.systole.coordination.wire.StoreWire.Application;
import io.systole.coordination.wire.StoreWire.StoreCommand;
import io.systole.coordination.wire.StoreWire.StoreLimits;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;

/**
 * Creates the commands with which the leader sets the store's limits and discards old history.
 * These changes are commands so that all replicas apply them alike. Every replica tracks the age of
 * the revisions, in case it becomes the leader. Only one thread may use this class.
 */
public final class StoreMaintenanceCommands {
  /** Old history is discarded in this many steps per retention period. */
  private static final int STEPS = 256;

  private final StoreLimits limits;
  private final Duration history;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private long oldestNeeded;
  private long epoch;
  private boolean submitted;

  private record Sample(Duration at, long revision) {}

  /**
   * Sets the limits and the retention period that apply while this node is the store's leader.
   *
   * @param applications maps each application's key prefix to its quota in bytes, or to 0 for none
   */
  public StoreMaintenanceCommands(long maxBytes, Map<String, Long> applications, Duration history) {
    StoreLimits.Builder all = StoreLimits.newBuilder().setMaxBytes(maxBytes);
    applications.forEach((prefix, bytes) ->
        all.addApplications(
            Application.newBuilder()
                .setPrefix(ByteString.copyFromUtf8(prefix))
                .setMaxBytes(bytes)));
    this.limits = all.build();
    this.history = history;
  }

  /** On the leader, updates the store's limits or discards old history, one command at a time. */
  public void tick(StoreServer server) {
    StoreHealth condition = server.condition();
    if (!condition.serving()) {
      return;
    }
    Optional<StoreCommand.Builder> command = due(server.committed(), server.now());
    if (command.isPresent()
        && !submitted
        && condition.leader().equals(Optional.of(server.self()))) {
      submitted = true;
      // If the command fails, it is due again at the next tick.
      var _ = server.submit(command.get()).whenComplete((_, _) -> submitted = false);
    }
  }

  Optional<StoreCommand.Builder> due(Store store, Duration now) {
    observe(store, now);
    if (!store.room().applications().limits().equals(limits)) {
      return Optional.of(StoreCommand.newBuilder().setConfigure(limits));
    }
    boolean old =
        !store.history().kept().isEmpty() && store.history().kept().firstKey() < oldestNeeded;
    return old || HistoryRetention.hasEndedEvents(store)
        ? Optional.of(StoreCommand.newBuilder().setForget(oldestNeeded))
        : Optional.empty();
  }

  private void observe(Store store, Duration now) {
    if (store.epoch() != epoch) {
      epoch = store.epoch();
      samples.clear();
      oldestNeeded = 0;
    }
    if (samples.isEmpty()
        || now.minus(samples.getLast().at).compareTo(history.dividedBy(STEPS)) >= 0) {
      samples.add(new Sample(now, store.revision()));
    }
    while (!samples.isEmpty() && now.minus(samples.getFirst().at).compareTo(history) >= 0) {
      oldestNeeded = samples.removeFirst().revision;
    }
  }
}
