package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreException;

/** Handles the requests of one call. Only the server's thread may use it. */
interface CallHandler {
  void request(Message request) throws StoreException;

  /** The client has sent the last request of a streaming call. */
  default void lastRequest() {}

  /** Releases the call's resources. It is also called when the call has ended normally. */
  default void cancel() {}
}
