package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import java.util.concurrent.CompletableFuture;

/** The way back to the client of one call. For any thread; nothing blocks. */
interface Responses {
  void send(Message response);

  /** Ends the call after the responses that were sent. Later ones are dropped. */
  void end(CallStatus status);

  /** Ends the call if a step of it fails. */
  default void endOnFailure(CompletableFuture<?> step) {
    var _ =
        step.whenComplete((_, failure) -> {
          if (failure != null) {
            end(CallStatus.of(failure));
          }
        });
  }

  /** Whether the client has read most of what was sent. */
  boolean hasRoom();

  /**
   * Runs {@code action} once, on the thread of the port, when there is room. It replaces an earlier
   * one.
   */
  void whenRoom(Runnable action);

  /** Charges memory that the call keeps, or returns it. The end of the call returns all. */
  void charge(long bytes);
}
