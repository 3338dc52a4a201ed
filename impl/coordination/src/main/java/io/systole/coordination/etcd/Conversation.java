package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreException;

/** One call, with any number of requests. For the thread of the server. */
interface Conversation {
  void request(Message request) throws StoreException;

  /** The client sends no more. */
  default void lastRequest() {}

  /** The client has gone. */
  default void cancel() {}
}
