package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.CibQuestions;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;

/** Answers the questions of users with access lists beside the event loop, one at a time. */
final class RestrictedQuestions implements AutoCloseable {
  private static final int MAX_WAITING = 16;

  private final Semaphore places = new Semaphore(MAX_WAITING);
  private Optional<Platform.Worker> worker = Optional.empty();

  /** Handles a {@code <query>} that has a question. */
  void requested(RoleContext context, IpcRequest request, Cib cib, CibUser user) {
    if (!places.tryAcquire()) {
      request.fail(
          new IpcError("busy", MAX_WAITING + " questions wait for answers already", "try again"));
      return;
    }
    worker = worker.or(() -> Optional.of(context.platform().worker("cib-questions")));
    worker
        .orElseThrow()
        .execute(() -> {
          try {
            request.reply(
                CibQuestions.service()
                    .answer(request.body().child(CibQuestions.QUESTION).orElseThrow(), cib, user));
          } catch (RuntimeException | StackOverflowError | LinkageError e) {
            // The exception may quote hidden values.
            context.log().log(Level.SEVERE, "a question failed: " + e, e);
            request.fail(
                new IpcError(
                    "internal-error", "the question failed", "see the log of the CIB manager"));
          } finally {
            places.release();
          }
        });
  }

  @Override
  public void close() {
    worker.ifPresent(Platform.Worker::close);
    worker = Optional.empty();
  }
}
