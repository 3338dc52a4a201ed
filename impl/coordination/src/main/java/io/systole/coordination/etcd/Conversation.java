package io.systole.coordination.etcd;

import com.google.protobuf.Message;
import io.systole.coordination.store.StoreException;

/** One call. For the thread of the server. */
interface Conversation {
  void request(Message request) throws StoreException;

  /** The client of a method with many requests sends no more. */
  default void lastRequest() {}

  /** The call is over, also after its regular end. */
  default void cancel() {}
}
