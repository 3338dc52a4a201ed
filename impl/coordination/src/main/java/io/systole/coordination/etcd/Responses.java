package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreError;
import java.util.Optional;

/** The way back to the client of one call. For any thread; nothing blocks. */
interface Responses {
  void send(Message response);

  /** Ends the call. Whatever follows is dropped. */
  void end(Optional<StoreError> error);

  /** Whether the client has read most of what was sent. */
  boolean hasRoom();
}
