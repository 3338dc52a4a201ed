package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.daemons.runtime.EventLoop;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.logging.Level;

/**
 * Caches the answer to one costly question about the CIB, so that no command waits for it. After
 * the first request, this class recomputes the answer in the background whenever the CIB changes.
 * Pauses limit that work to a tenth of the time.
 *
 * <p>Only the loop of the CIB manager may use this.
 */
final class CachedQueryAnswer {
  /**
   * How long the CIB must be unchanged before the cached answer is computed again. The wait keeps
   * that work from slowing a recovery.
   */
  private static final Duration CALM = Duration.ofSeconds(5);

  /** An answer older than this is recomputed on request, as CIB rules can depend on the time. */
  private static final Duration FRESH = Duration.ofMinutes(1);

  /** The cache is not refreshed any more once its question has gone unasked for this long. */
  private static final Duration INTEREST = Duration.ofDays(7);

  private static final int PAUSE_PER_WORK = 9;

  private final RoleContext context;
  private final Supplier<Cib> present;
  private Optional<Asked> asked = Optional.empty();
  private Optional<Kept> kept = Optional.empty();
  private Optional<EventLoop.Timer> next = Optional.empty();
  private Cib seen = Cib.empty();
  private Duration notBefore = Duration.ZERO;
  private boolean working;

  private record Asked(Element question, CibUser user, Duration at) {}

  private record Kept(Element question, Cib cib, Element answer, Duration at) {}

  CachedQueryAnswer(RoleContext context, Supplier<Cib> present) {
    this.context = context;
    this.present = present;
  }

  /** Replies at once with the cached answer, or with an empty answer if none fits this CIB. */
  void requested(IpcRequest request, Element question, CibUser user) {
    asked = Optional.of(new Asked(question, user, now()));
    Optional<Kept> valid =
        kept.filter(one -> one.question().equals(question) && one.cib().equals(present.get()));
    request.reply(valid.map(Kept::answer).orElse(Element.of(CibQuestions.ANSWER)));
    if (next.isEmpty()
        && !working
        && valid.filter(one -> now().minus(one.at()).compareTo(FRESH) < 0).isEmpty()) {
      schedule(Duration.ZERO);
    }
  }

  /** Schedules a refresh of the cache if the CIB has changed. Call it after each machine step. */
  void follow() {
    asked = asked.filter(one -> now().minus(one.at()).compareTo(INTEREST) < 0);
    if (asked.isPresent() && !seen.version().equals(present.get().version())) {
      seen = present.get();
      kept = Optional.empty();
      schedule(CALM);
    }
  }

  void close() {
    asked = Optional.empty();
    next.ifPresent(EventLoop.Timer::cancel);
  }

  private void schedule(Duration calm) {
    next.ifPresent(EventLoop.Timer::cancel);
    Duration rest = notBefore.minus(now());
    next =
        Optional.of(
            context.loop().after(rest.compareTo(calm) > 0 ? rest : calm, "answer", this::work));
  }

  private void work() {
    next = Optional.empty();
    if (working) {
      schedule(CALM);
    } else {
      asked.ifPresent(this::compute);
    }
  }

  private void compute(Asked what) {
    working = true;
    seen = present.get();
    Cib cib = seen;
    Duration begun = now();
    context
        .platform()
        .aside(
            "kept-answer",
            () -> {
              Optional<Element> answer = answer(what, cib);
              context
                  .loop()
                  .execute(() -> {
                    working = false;
                    notBefore = now().plus(now().minus(begun).multipliedBy(PAUSE_PER_WORK));
                    kept = answer.map(one -> new Kept(what.question(), cib, one, now()));
                  });
            });
  }

  private Optional<Element> answer(Asked what, Cib cib) {
    try {
      return Optional.of(CibQuestions.service().answer(what.question(), cib, what.user()));
    } catch (RuntimeException | StackOverflowError | LinkageError e) {
      context.log().log(Level.SEVERE, "a question failed: " + e, e);
      return Optional.empty();
    }
  }

  private Duration now() {
    return context.platform().elapsed();
  }
}
