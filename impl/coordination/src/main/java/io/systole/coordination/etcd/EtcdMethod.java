package io.systole.coordination.etcd;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.Message;
import io.systole.coordination.StoreApiForClient;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import io.systole.coordination.store.TransactionCheck;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * A method of etcd's interface.
 *
 * @param grpc the method's gRPC path, without the leading slash
 * @param json the method's paths in the JSON gateway, after {@code /v3/}
 * @param request an empty request, which serves as the prototype for parsing
 */
record EtcdMethod(
    String grpc,
    ImmutableList<String> json,
    Shape shape,
    Message request,
    BiFunction<StoreApiForClient, ResponseSender, CallHandler> open) {
  enum Shape {
    /** One request and one answer. */
    PLAIN,
    /** One request and one answer. The answer may take long, and the client may cancel. */
    WAITING,
    /** One request and many answers. */
    ANSWERS,
    /** Many requests and many answers. */
    DIALOGUE
  }

  @FunctionalInterface
  interface Handler<Q> {
    CompletableFuture<? extends Message> answer(StoreApiForClient calls, Q request)
        throws StoreException;
  }

  static <Q extends Message> EtcdMethod plain(
      String grpc, Q request, Handler<Q> handler, String... json) {
    return answering(Shape.PLAIN, grpc, request, handler).at(json);
  }

  /**
   * Creates a method that has one answer per request. With the shape {@code WAITING}, the handler's
   * future is cancelled if the client gives up the call.
   */
  @SuppressWarnings("unchecked") // requests are parsed by the empty one
  static <Q extends Message> EtcdMethod answering(
      Shape shape, String grpc, Q request, Handler<Q> handler) {
    return streaming(
        shape,
        grpc,
        request,
        (calls, out) ->
            new Answering(shape, calls, (_, given) -> handler.answer(calls, (Q) given), out));
  }

  static EtcdMethod streaming(
      Shape shape,
      String grpc,
      Message request,
      BiFunction<StoreApiForClient, ResponseSender, CallHandler> open) {
    return new EtcdMethod(grpc, ImmutableList.of(), shape, request, open);
  }

  EtcdMethod at(String... paths) {
    return new EtcdMethod(grpc, ImmutableList.copyOf(paths), shape, request, open);
  }

  boolean takesManyRequests() {
    return shape == Shape.DIALOGUE;
  }

  boolean hasManyAnswers() {
    return shape == Shape.ANSWERS || shape == Shape.DIALOGUE;
  }

  /** Whether the method needs no login, because clients call it before they log in. */
  boolean isPublic() {
    return grpc.endsWith("Auth/Authenticate") || grpc.endsWith("Cluster/MemberList");
  }

  int maxBytes() {
    return isPublic() ? EtcdServerLimits.PUBLIC_REQUEST_BYTES : TransactionCheck.MAX_BYTES;
  }

  private static final class Answering implements CallHandler {
    private final Shape shape;
    private final StoreApiForClient calls;
    private final Handler<Message> handler;
    private final ResponseSender out;
    private CompletableFuture<?> answered = CompletableFuture.completedFuture(true);
    private CompletableFuture<?> latest = answered;

    Answering(Shape shape, StoreApiForClient calls, Handler<Message> handler, ResponseSender out) {
      this.shape = shape;
      this.calls = calls;
      this.handler = handler;
      this.out = out;
    }

    @Override
    public void request(Message request) throws StoreException {
      StoreError.BUSY.when(!out.hasRoom());
      CompletableFuture<? extends Message> answer = handler.answer(calls, request);
      latest = answer;
      answered =
          answer
              .thenAcceptBoth(answered, (message, _) -> out.send(message))
              .whenComplete((_, failure) -> {
                if (failure != null && !answer.isCancelled()) {
                  out.end(CallStatus.of(failure));
                }
              });
      if (shape != Shape.DIALOGUE) {
        lastRequest();
      }
    }

    @Override
    public void lastRequest() {
      var _ = answered.thenRun(() -> out.end(CallStatus.OK));
    }

    @Override
    public void cancel() {
      if (shape == Shape.WAITING) {
        latest.cancel(false);
      }
    }
  }
}
