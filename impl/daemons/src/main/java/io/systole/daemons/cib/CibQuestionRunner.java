package io.systole.daemons.cib;

import io.systole.cib.Cib;
import io.systole.cib.acl.CibUser;
import io.systole.daemons.runtime.Platform;
import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.ClientListener;
import io.systole.ipc.ClientOptions;
import io.systole.ipc.IpcClient;
import io.systole.ipc.IpcError;
import io.systole.ipc.IpcException;
import io.systole.ipc.IpcRequest;
import io.systole.node.access.CibQuestions;
import io.systole.xml.Element;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.logging.Level;

/**
 * Answers questions about the CIB for users with access lists, one at a time and outside the event
 * loop. Questions that must run an agent are answered in parallel, so that they delay no others.
 */
final class CibQuestionRunner implements AutoCloseable {

  private static final int MAX_WAITING = 16;
  private static final int MAX_WITH_AGENTS = 4;

  private final Semaphore places = new Semaphore(MAX_WAITING);
  private final Semaphore placesWithAgents = new Semaphore(MAX_WITH_AGENTS);
  private Optional<Platform.Worker> worker = Optional.empty();

  void requested(RoleContext context, IpcRequest request, Cib cib, CibUser user) {
    Element question = request.body().child(CibQuestions.QUESTION).orElseThrow();
    boolean asksAgents = question.has(CibQuestions.ASKS_AGENTS);
    Semaphore lane = asksAgents ? placesWithAgents : places;
    if (!lane.tryAcquire()) {
      int limit = asksAgents ? MAX_WITH_AGENTS : MAX_WAITING;
      request.fail(
          new IpcError("busy", limit + " questions wait for answers already", "try again"));
      return;
    }
    CibQuestions.Controller controller =
        asksAgents ? body -> askController(context, body) : CibQuestions.Controller.NONE;
    Runnable work =
        () -> {
          try {
            request.reply(CibQuestions.service().answer(question, cib, user, controller));
          } catch (RuntimeException | StackOverflowError | LinkageError e) {
            // The exception may quote hidden values, so the client does not receive it.
            context.log().log(Level.SEVERE, "a question failed: " + e, e);
            request.fail(
                new IpcError(
                    "internal-error", "the question failed", "see the log of the CIB manager"));
          } finally {
            lane.release();
          }
        };
    if (asksAgents) {
      context.platform().aside("cib-question", work);
    } else {
      worker = worker.or(() -> Optional.of(context.platform().worker("cib-questions")));
      worker.orElseThrow().execute(work);
    }
  }

  private static Element askController(RoleContext context, Element request) {
    ClientOptions options =
        ClientOptions.of(context.socket("controller"), context.role(), context.build());
    try (IpcClient controller = IpcClient.connect(options, ClientListener.NONE)) {
      return controller.request(request);
    } catch (IpcException e) {
      return CibQuestions.Controller.noAnswer(e.error().reason());
    }
  }

  @Override
  public void close() {
    worker.ifPresent(Platform.Worker::close);
    worker = Optional.empty();
  }
}
