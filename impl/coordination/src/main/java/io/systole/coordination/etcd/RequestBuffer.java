package io.systole.coordination.etcd;

import com.google.protobuf.ByteString;
import io.netty.buffer.ByteBuf;

/** Buffers a request while it arrives, within the port's memory budget and a timeout. */
final class RequestBuffer {
  private final ConnectionUsage connection;
  private ByteString bytes = ByteString.EMPTY;

  RequestBuffer(ConnectionUsage connection) {
    this.connection = connection;
  }

  /** Starts the timeout for receiving a whole request. A repeated call does not restart it. */
  void expect() {
    connection.await(this);
  }

  void add(ByteBuf more) {
    if (more.isReadable()) {
      expect();
      bytes = bytes.concat(ByteString.copyFrom(more.nioBuffer()));
      connection.charge(more.readableBytes());
    }
  }

  int size() {
    return bytes.size();
  }

  ByteString peek(int length) {
    return bytes.substring(0, length);
  }

  /** Removes a complete request, and starts the timeout of the next request if one has begun. */
  ByteString take(int length) {
    ByteString request = peek(length);
    bytes = bytes.substring(length);
    connection.charge(-length);
    connection.stopWaiting(this);
    if (!bytes.isEmpty()) {
      expect();
    }
    return request;
  }

  void clear() {
    ByteString _ = take(size());
  }
}
