package io.systole.client;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.ipc.IpcException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * One participant of an atomic commit. The outcome (commit or abort) is one key in the store, which
 * is written only once. So a participant that fails blocks no other, and reads the same outcome
 * after it has recovered.
 *
 * @param name the name of this commit; use each name only once
 * @param timeout how long to wait for the other participants in each phase, and for the store
 */
public record AtomicCommit(
    Coordinator store,
    String name,
    String self,
    ImmutableSortedSet<String> participants,
    Duration timeout) {
  private static final String COMMIT = "commit";
  private static final String DECISION = "decision";

  /** Another commit, with other participants or phases, already uses the same name. */
  public static final class OtherCommitException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    OtherCommitException(String message) {
      super(message);
    }
  }

  /**
   * Takes part in the commit, and returns whether all participants commit.
   *
   * @param votes this participant's yes or no for each phase: one supplier for a two-phase commit,
   *     two for a three-phase commit. Each is called only if all agreed in the phase before
   * @throws IpcException if the result is not known; call again
   * @throws OtherCommitException if a commit of this name has other participants
   */
  public boolean run(List<BooleanSupplier> votes) throws IpcException {
    // A yes vote is stored as this text, and counts only if it equals our own text. So all
    // participants must expect the same number of phases and the same participants.
    String yes = votes.size() + " " + participants;
    boolean agreed = true;
    for (int phase = 0; agreed && phase < votes.size(); phase++) {
      Coordinator.Entries before = store.retrying(timeout, () -> store.list(folder(name)));
      checkParticipants(before);
      agreed =
          decision(before).isEmpty()
              && votes.get(phase).getAsBoolean()
              && allAgree(folder(name) + phase + "/", yes);
    }
    String proposal = agreed ? COMMIT : "abort";
    Coordinator.Entries after =
        store.retrying(
            timeout,
            () -> {
              boolean _ = store.putIf(folder(name) + DECISION, proposal, 0);
              return store.list(folder(name));
            });
    boolean committed = decision(after).filter(COMMIT::equals).isPresent();
    if (committed
        && !votes.isEmpty()
        && !allVoted(after, folder(name) + (votes.size() - 1) + "/", yes)) {
      throw new OtherCommitException(
          "the commit '" + name + "' was decided by other participants, or in other phases");
    }
    return committed;
  }

  /** Removes a commit from the store. Call it only after all participants know the result. */
  public static void forget(Coordinator store, String name) throws IpcException {
    store.deleteAll(folder(name));
  }

  private boolean allAgree(String phase, String yes) throws IpcException {
    boolean _ = store.retrying(timeout, () -> store.putIf(phase + self, yes, 0));
    Predicate<Coordinator.Entries> complete = now -> allVoted(now, phase, yes);
    Predicate<Coordinator.Entries> decided = now -> decision(now).isPresent();
    try {
      return complete.test(store.await(folder(name), complete.or(decided), timeout));
    } catch (TimeoutException e) {
      return false;
    }
  }

  private void checkParticipants(Coordinator.Entries now) {
    List<String> lists =
        now.all().stream()
            .filter(entry -> entry.key().startsWith(folder(name) + "0/"))
            .map(vote -> vote.value().substring(vote.value().indexOf(' ') + 1))
            .toList();
    if (!lists.isEmpty() && !lists.contains(participants.toString())) {
      throw new OtherCommitException(
          "the commit '" + name + "' has the participants " + lists.getFirst());
    }
  }

  private boolean allVoted(Coordinator.Entries now, String phase, String yes) {
    return participants.stream()
        .allMatch(one -> value(now, phase + one).filter(yes::equals).isPresent());
  }

  private Optional<String> decision(Coordinator.Entries now) {
    return value(now, folder(name) + DECISION);
  }

  private static Optional<String> value(Coordinator.Entries now, String key) {
    return now.all().stream()
        .filter(entry -> entry.key().equals(key))
        .map(Coordinator.Entry::value)
        .findFirst();
  }

  private static String folder(String name) {
    return "/systole/commit/" + URLEncoder.encode(name, StandardCharsets.UTF_8) + "/";
  }
}
