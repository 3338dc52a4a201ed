package io.systole.remote;

import io.systole.xml.Element;
import io.systole.xml.XmlLimits;
import java.io.EOFException;
import java.io.IOException;
import java.net.Socket;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Messages over an encrypted socket. One thread receives. Any thread may send, without waiting. */
public final class MessageChannel {
  /** The size of the send queue. If the queue overflows, the peer is disconnected. */
  private static final int MAX_UNSENT = 4096;

  private final Socket socket;
  private final Handshake.Streams streams;
  private final BlockingQueue<Element> unsent = new LinkedBlockingQueue<>(MAX_UNSENT);
  private final CompletableFuture<String> ended = new CompletableFuture<>();

  private MessageChannel(Socket socket, Handshake.Streams streams) {
    this.socket = socket;
    this.streams = streams;
  }

  public static MessageChannel open(Socket socket, Handshake.Streams streams) throws IOException {
    socket.setSoTimeout(0);
    socket.setTcpNoDelay(true);
    MessageChannel channel = new MessageChannel(socket, streams);
    Thread writer = Thread.ofVirtual().name("remote-writer").start(channel::write);
    var _ = channel.ended.thenRun(writer::interrupt);
    return channel;
  }

  /** Completes with the reason when the connection has ended. */
  public CompletableFuture<String> ended() {
    return ended;
  }

  /**
   * Queues a message.
   *
   * @param type {@code request}, {@code reply} or {@code notify}
   * @param id the id of the request; 0 for a notification
   */
  public void send(String type, String id, Element message) {
    if (!unsent.offer(message.with(LrmdProtocol.TYPE, type).with(LrmdProtocol.ID, id))) {
      close("the other end does not read");
    }
  }

  /** Passes each received message to {@code receiver}, until the connection ends. */
  public void receive(Consumer<Element> receiver) {
    try {
      while (true) {
        receiver.accept(
            PacemakerFrames.read(streams.in(), XmlLimits.MESSAGE).orElseThrow(EOFException::new));
      }
    } catch (EOFException e) {
      close("the other end has closed the connection");
    } catch (IOException e) {
      close(String.valueOf(e.getMessage()));
    } finally {
      close("a message could not be handled");
    }
  }

  /** Ends the connection. Only the reason of the first call is kept. */
  public void close(String reason) {
    ended.complete(reason);
    try {
      socket.close();
    } catch (IOException e) {
      Logger.getLogger(MessageChannel.class.getName()).log(Level.FINE, "not closed in order", e);
    }
  }

  private void write() {
    try {
      for (long count = 1; !ended.isDone(); count++) {
        PacemakerFrames.write(streams.out(), count, unsent.take());
      }
    } catch (IOException e) {
      close(String.valueOf(e.getMessage()));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
