package io.systole.coordination.etcd;

import io.systole.coordination.store.StoreException;

import com.google.protobuf.Message;

/** One call, with any number of requests. For the thread of the server. */
interface Conversation {
void request(Message request) throws StoreException;

/** The client sends no more. */
default void lastRequest() {}

/** The client has gone. */
default void cancel() {}
}
