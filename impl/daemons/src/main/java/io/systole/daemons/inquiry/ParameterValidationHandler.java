package io.systole.daemons.inquiry;

import io.systole.daemons.runtime.RoleContext;
import io.systole.ipc.AsyncClient;
import io.systole.ipc.ClientListener;
import io.systole.ipc.IpcException;
import io.systole.kernel.NodeName;
import io.systole.node.validation.AgentValidationCall;
import io.systole.node.validation.AgentValidationResult;
import io.systole.xml.Element;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Answers requests to validate resource parameters, through this node's executor. Other questions
 * go to {@code others}. Each question opens its own connection to the executor, so that no order of
 * the DC waits behind it. Only the event loop may use this.
 */
public final class ParameterValidationHandler implements NodeInquiries.Answerer {

  private static final int MAX_OPEN = 8;

  private final RoleContext context;
  private final NodeInquiries.Answerer others;
  private int open;

  public ParameterValidationHandler(RoleContext context, NodeInquiries.Answerer others) {
    this.context = context;
    this.others = others;
  }

  @Override
  public void answer(Element question, Consumer<Element> receiver) {
    if (!question.is(AgentValidationCall.QUESTION)) {
      others.answer(question, receiver);
    } else if (open >= MAX_OPEN) {
      receiver.accept(NodeInquiries.failure("it runs agents for " + open + " other previews"));
    } else {
      open++;
      List<Element> calls =
          question.children(AgentValidationCall.TAG).stream()
              .filter(call -> NodeName.same(call.attribute("host", ""), context.node().value()))
              .toList();
      Consumer<Element> done =
          answer -> {
            open--;
            receiver.accept(answer);
          };
      Runnable asking =
          () -> {
            var _ = ask(calls).thenAcceptAsync(done, context.loop());
          };
      context.platform().aside("validation", asking);
    }
  }

  /** Has the executor run the validations. Blocks while connecting. The future never fails. */
  private CompletableFuture<Element> ask(List<Element> calls) {
    AsyncClient executor;
    try {
      executor = context.platform().connect("executor", ClientListener.NONE);
    } catch (IpcException e) {
      return CompletableFuture.completedFuture(
          NodeInquiries.failure("its executor does not answer: " + e.error().reason()));
    }
    List<CompletableFuture<Element>> results =
        calls.stream()
            .map(call -> executor.requestAsync(call).handle(ParameterValidationHandler::result))
            .toList();
    return CompletableFuture.allOf(results.toArray(CompletableFuture<?>[]::new))
        .thenApply(_ -> {
          executor.close();
          return Element.of(AgentValidationResult.ANSWER)
              .withChildren(results.stream().map(CompletableFuture::join).toList());
        });
  }

  /** Parses and rebuilds a reply, since a remote node may have sent anything. */
  private static Element result(@Nullable Element reply, @Nullable Throwable failure) {
    if (reply != null) {
      return AgentValidationResult.read(reply).toXml();
    }
    boolean old = failure instanceof IpcException e && e.error().code().equals("unknown-request");
    return AgentValidationResult.unknown(
            old ? "it runs an older version" : "its executor has not answered: " + failure)
        .toXml();
  }
}
