package io.systole.coordination.etcd;

import com.google.common.collect.ImmutableList;
import com.google.protobuf.Message;
import io.systole.coordination.StoreCalls;
import io.systole.coordination.store.StoreError;
import io.systole.coordination.store.StoreException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/**
 * A method of the interface.
 *
 * @param grpc its path for gRPC, after {@code /etcdserverpb.}
 * @param json its paths in the gateway, after {@code /v3/}
 * @param request an empty request
 */
record EtcdMethod(
    String grpc,
    ImmutableList<String> json,
    Message request,
    BiFunction<StoreCalls, Responses, Conversation> open) {
  /** Answers one request. */
  @FunctionalInterface
  interface Handler<Q> {
    CompletableFuture<? extends Message> answer(StoreCalls calls, Q request) throws StoreException;
  }

  /** A method that has one answer per request. */
  @SuppressWarnings("unchecked") // requests are parsed by the empty one
  static <Q extends Message> EtcdMethod of(
      String grpc, Q request, Handler<Q> handler, String... json) {
    return new EtcdMethod(
        grpc,
        ImmutableList.copyOf(json),
        request,
        (calls, out) -> new Answering(calls, (_, given) -> handler.answer(calls, (Q) given), out));
  }

  boolean isStream() {
    return grpc.equals("Watch/Watch") || grpc.equals("Lease/LeaseKeepAlive");
  }

  /** Clients ask these before they log in. */
  boolean isPublic() {
    return grpc.equals("Auth/Authenticate") || grpc.equals("Cluster/MemberList");
  }

  private static final class Answering implements Conversation {
    private final StoreCalls calls;
    private final Handler<Message> handler;
    private final Responses out;
    private CompletableFuture<?> answered = CompletableFuture.completedFuture(true);

    Answering(StoreCalls calls, Handler<Message> handler, Responses out) {
      this.calls = calls;
      this.handler = handler;
      this.out = out;
    }

    @Override
    public void request(Message request) throws StoreException {
      StoreError.BUSY.when(!out.hasRoom());
      answered =
          handler
              .answer(calls, request)
              .thenAcceptBoth(answered, (answer, _) -> out.send(answer))
              .whenComplete((_, failure) -> {
                if (failure != null) {
                  out.end(Optional.of(StoreCalls.error(failure)));
                }
              });
    }

    @Override
    public void lastRequest() {
      var _ = answered.thenRun(() -> out.end(Optional.empty()));
    }
  }
}
