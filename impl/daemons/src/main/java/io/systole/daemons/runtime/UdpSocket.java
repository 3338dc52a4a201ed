package io.systole.daemons.runtime;

import io.systole.posix.Threads;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.DatagramChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** {@link DatagramTransport} over UDP, with one thread that receives. */
record UdpSocket(DatagramChannel channel, Selector selector, InetSocketAddress address, Logger log)
    implements DatagramTransport {
  static UdpSocket open(InetSocketAddress address, Consumer<byte[]> receiver, Logger log)
      throws IOException {
    DatagramChannel channel = DatagramChannel.open();
    try {
      // Packets for a node that is off can fill the buffer, and a sender must not wait for that.
      channel.bind(address).configureBlocking(false);
      UdpSocket socket =
          new UdpSocket(
              channel, Selector.open(), (InetSocketAddress) channel.getLocalAddress(), log);
      Threads.start("datagrams", () -> socket.receive(receiver));
      return socket;
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  @Override
  public void send(InetSocketAddress to, byte[] message) {
    try {
      channel.send(ByteBuffer.wrap(message), to);
    } catch (IOException | UnsupportedAddressTypeException e) {
      log.log(Level.FINE, e, () -> "a datagram to " + to + " is lost");
    }
  }

  @Override
  public void close() {
    try (channel) {
      selector.close();
    } catch (IOException e) {
      log.log(Level.WARNING, "the socket " + address + " cannot be closed", e);
    }
  }

  private void receive(Consumer<byte[]> receiver) {
    ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);
    try {
      channel.register(selector, SelectionKey.OP_READ);
      while (selector.isOpen()) {
        selector.select(_ -> {});
        while (channel.receive(buffer.clear()) != null) {
          byte[] message = new byte[buffer.flip().remaining()];
          buffer.get(message);
          receiver.accept(message);
        }
      }
    } catch (IOException | ClosedSelectorException e) {
      log.log(
          selector.isOpen() ? Level.WARNING : Level.FINE,
          "the socket " + address + " receives no more",
          e);
    }
  }
}
