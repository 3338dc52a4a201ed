package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreException;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Carries the requests of one call from the thread of the port to that of the server. */
final class OpenCall {
  /** Smaller requests are covered by the charge for the call and by the server's mailbox. */
  private static final int UNCHARGED_BYTES = 1024;

  private final EtcdMethod method;
  private final Executor loop;
  private final CallAnswers out;
  private final Supplier<Conversation> start;
  private Optional<Conversation> conversation = Optional.empty();

  /** {@code start} runs on the server's thread, at the first request. */
  OpenCall(EtcdMethod method, Executor loop, CallAnswers out, Supplier<Conversation> start) {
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

  /** The call is over, in whatever way. */
  void cancel() {
    if (method.shape() != EtcdMethod.Shape.PLAIN) {
      loop.execute(() -> conversation.ifPresent(Conversation::cancel));
    }
  }

  private Conversation conversation() {
    conversation = conversation.or(() -> Optional.of(start.get()));
    return conversation.orElseThrow();
  }
}
