package io.systole.coordination.link;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import java.util.ArrayList;
import java.util.List;

/**
 * Writes the messages of one connection in call order. Any thread may queue a message. The
 * connection's thread then writes all queued messages together.
 */
final class ConnectionWriter {
  /** The most bytes in this writer's queue. The socket's write buffer has the same limit. */
  static final int MAX_UNSENT_BYTES = 64 << 20;

  private final Channel channel;
  private List<byte[]> waiting = new ArrayList<>();
  private int waitingBytes;

  ConnectionWriter(Channel channel) {
    this.channel = channel;
  }

  /** Queues a message. If too much is unsent, closes the connection and returns false. */
  synchronized boolean send(byte[] message) {
    if (!channel.isWritable() || waitingBytes > MAX_UNSENT_BYTES) {
      close();
      return false;
    }
    waiting.add(message);
    waitingBytes += Integer.BYTES + message.length;
    if (waiting.size() == 1) {
      channel.eventLoop().execute(this::flush);
    }
    return true;
  }

  void close() {
    var _ = channel.close();
  }

  private void flush() {
    var _ = channel.writeAndFlush(takeAll());
  }

  private synchronized ByteBuf takeAll() {
    ByteBuf frames = Unpooled.buffer(waitingBytes);
    for (byte[] message : waiting) {
      frames.writeInt(message.length).writeBytes(message);
    }
    waiting = new ArrayList<>();
    waitingBytes = 0;
    return frames;
  }
}
