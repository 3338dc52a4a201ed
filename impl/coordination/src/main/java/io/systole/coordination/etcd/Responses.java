package io.systole.coordination.etcd;

import com.google.protobuf.Message;

/** The way back to the client of one call. For any thread; nothing blocks. */
interface Responses {
  void send(Message response);

  /** Ends the call after the responses that were sent. Later ones are dropped. */
  void end(CallStatus status);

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
