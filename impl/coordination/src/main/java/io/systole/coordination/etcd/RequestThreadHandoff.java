package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Passes the requests of one call from the port's thread to the server's thread. */
final class RequestThreadHandoff {
  /**
   * The server limits the memory that its clients occupy, but does not count requests up to this
   * size. They are covered anyway: each call counts as 2 KiB, and the queue of requests is bounded.
   */
  private static final int UNCHARGED_BYTES = 1024;

  private final EtcdMethod method;
  private final Executor loop;
  private final ResponseWriter out;
  private final Supplier<CallHandler> start;
  private Optional<CallHandler> conversation = Optional.empty();

  /** At the first request, {@code start} runs on {@code loop} to create the call's handler. */
  RequestThreadHandoff(
      EtcdMethod method, Executor loop, ResponseWriter out, Supplier<CallHandler> start) {
    this.method = method;
    this.loop = loop;
    this.out = out;
    this.start = start;
  }

  EtcdMethod method() {
    return method;
  }

  void request(Message request) {
    int charge = request.getSerializedSize() > UNCHARGED_BYTES ? request.getSerializedSize() : 0;
    out.hold(charge);
    loop.execute(() -> {
      try {
        conversation().request(request);
      } catch (StoreException e) {
        out.end(CallStatus.of(e.error()));
      }
      if (charge > 0 && method.takesManyRequests()) {
        out.charge(-charge);
      }
    });
  }

  void lastRequest() {
    loop.execute(() -> conversation().lastRequest());
  }

  /** Cancels the call's handler. Call it when the call has ended, for whatever reason. */
  void cancel() {
    if (method.shape() != EtcdMethod.Shape.PLAIN) {
      loop.execute(() -> conversation.ifPresent(CallHandler::cancel));
    }
  }

  private CallHandler conversation() {
    conversation = conversation.or(() -> Optional.of(start.get()));
    return conversation.orElseThrow();
  }
}
