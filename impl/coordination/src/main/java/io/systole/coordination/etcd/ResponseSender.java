package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;

/** Sends the responses of one call to its client. Any thread may call; no method blocks. */
interface ResponseSender {
  void send(Message response);

  /** Ends the call after the responses that were sent. Later responses are dropped. */
  void end(CallStatus status);

  default void endOnFailure(CompletableFuture<?> step) {
    var _ =
        step.whenComplete((_, failure) -> {
          if (failure != null) {
            end(CallStatus.of(failure));
          }
        });
  }

  /** Whether the client's unread responses are few enough to send more. */
  boolean hasRoom();

  /**
   * Runs {@code action} once on the port's thread when the client has read most of what was sent.
   * It replaces an earlier action.
   */
  void whenRoom(Runnable action);

  /** Charges bytes to the memory budget, or refunds them. All is refunded when the call ends. */
  void charge(long bytes);
}
