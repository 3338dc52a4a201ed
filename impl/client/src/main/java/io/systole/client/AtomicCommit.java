package io.systole.client;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.ipc.IpcException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One participant of a commit. The decision is one key that is written once, so no participant's
 * loss blocks the others, and one that comes back learns the same result.
 *
 * @param name of this commit; it is used once
 * @param timeout how long to wait for the others in each phase, and for the store
 */
public record AtomicCommit(
    Coordinator store,
    String name,
    String self,
    ImmutableSortedSet<String> participants,
    Duration timeout) {
  private static final String COMMIT = "commit";
  private static final String DECISION = "decision";

  /**
   * Takes part, and returns whether all commit.
   *
   * @param votes one for two phases (prepare), two for three (prepare, pre-commit). Each is asked
   *     only when all have agreed to the one before
   * @throws IpcException if the result is not known; call again
   */
  public boolean run(List<BooleanSupplier> votes) throws IpcException {
    // Participants that disagree on who takes part, or on the phases, do not count each other.
    String yes = votes.size() + " " + participants;
    boolean agreed = true;
    for (int phase = 0; agreed && phase < votes.size(); phase++) {
      agreed =
          store.retrying(timeout, () -> store.get(folder(name) + DECISION)).isEmpty()
              && votes.get(phase).getAsBoolean()
              && allAgree(folder(name) + phase + "/", yes);
    }
    String proposal = agreed ? COMMIT : "abort";
    return store.retrying(
        timeout,
        () -> {
          boolean _ = store.putIf(folder(name) + DECISION, proposal, 0);
          return store
              .get(folder(name) + DECISION)
              .filter(decision -> decision.value().equals(COMMIT))
              .isPresent();
        });
  }

  /** Removes a commit from the store. All participants must know its result. */
  public static void forget(Coordinator store, String name) throws IpcException {
    store.deleteAll(folder(name));
  }

  private boolean allAgree(String phase, String yes) throws IpcException {
    boolean _ = store.retrying(timeout, () -> store.putIf(phase + self, yes, 0));
    Predicate<Coordinator.Entries> complete =
        now ->
            participants.stream()
                .allMatch(one ->
                    now.all().stream()
                        .anyMatch(
                            vote -> vote.key().equals(phase + one) && vote.value().equals(yes)));
    Predicate<Coordinator.Entries> decided =
        now -> now.all().stream().anyMatch(entry -> entry.key().equals(folder(name) + DECISION));
    try {
      return complete.test(store.await(folder(name), complete.or(decided), timeout));
    } catch (TimeoutException e) {
      return false;
    }
  }

  private static String folder(String name) {
    return "/systole/commit/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "/";
  }
}
