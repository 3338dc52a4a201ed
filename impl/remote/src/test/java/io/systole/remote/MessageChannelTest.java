package io.systole.remote;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

/** The order of messages, and each way in which a connection ends. */
class MessageChannelTest {

  private final FarEnd far = new FarEnd();
  private final Socket near = far.dial();
  private final MessageChannel channel = MessageChannel.open(near, FarEnd.PLAIN.connect(near));

  MessageChannelTest() throws IOException {}

  @AfterEach
  void close() throws IOException {
    channel.close("the test is over");
    far.close();
  }

  @Test
  void anIdleConnectionLastsAndSmallMessagesAreNotDelayed() throws IOException {
    assertEquals(0, near.getSoTimeout());
    assertTrue(near.getTcpNoDelay());
  }

  @Test
  void messagesAreSentInOrderWithTheirTypeIdAndCount() throws IOException {
    channel.send("request", "7", Element.of("first"));
    channel.send("notify", "0", Element.of("second"));

    ByteArrayOutputStream expected = new ByteArrayOutputStream();
    PacemakerFrames.write(
        expected, 1, Element.of("first", LrmdProtocol.TYPE, "request", LrmdProtocol.ID, "7"));
    PacemakerFrames.write(
        expected, 2, Element.of("second", LrmdProtocol.TYPE, "notify", LrmdProtocol.ID, "0"));
    assertArrayEquals(
        expected.toByteArray(), far.socket().getInputStream().readNBytes(expected.size()));
  }

  @Test
  void messagesAreReceivedUntilTheOtherEndCloses() throws IOException {
    far.send(Element.of("first"));
    far.send(Element.of("second"));
    far.close();
    List<String> received = new ArrayList<>();

    channel.receive(message -> received.add(message.name()));

    assertEquals(List.of("first", "second"), received);
    assertEquals("the other end has closed the connection", channel.ended().resultNow());
    assertTrue(near.isClosed());
  }

  @Test
  void anotherProtocolEndsTheConnection() throws IOException {
    far.socket().getOutputStream().write(new byte[PacemakerFrames.HEADER]);

    channel.receive(message -> Assertions.fail(message.name()));

    assertEquals("this is no frame of Pacemaker's remote protocol", channel.ended().resultNow());
  }

  @Test
  void aReceiverThatFailsEndsTheConnection() throws IOException {
    far.send(Element.of("first"));
    far.close();

    assertThrows(
        AssertionError.class, () -> channel.receive(message -> Assertions.fail(message.name())));

    assertEquals("a message could not be handled", channel.ended().resultNow());
  }

  @Test
  void aWriteThatFailsEndsTheConnection() throws Exception {
    near.shutdownOutput();
    channel.send("notify", "0", Element.of("lost"));

    assertFalse(FarEnd.result(channel.ended()).isEmpty());
  }

  @Test
  void aPeerThatDoesNotReadIsDisconnected() throws IOException {
    try (PipedInputStream unread = new PipedInputStream(1)) {
      MessageChannel blocked =
          MessageChannel.open(near, new Handshake.Streams(unread, new PipedOutputStream(unread)));
      for (int i = 0; i < 4096; i++) {
        blocked.send("notify", "0", Element.of("news"));
      }
      assertFalse(blocked.ended().isDone());

      blocked.send("notify", "0", Element.of("news"));
      blocked.send("notify", "0", Element.of("news"));

      assertEquals("the other end does not read", blocked.ended().resultNow());
    }
  }
}
