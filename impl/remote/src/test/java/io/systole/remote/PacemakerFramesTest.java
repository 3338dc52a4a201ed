package io.systole.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Frames as Pacemaker's tools send them. */
final class PacemakerFramesTest {

  /** The first bytes that cibadmin sent, up to the password. */
  private static final String LOGIN_HEADER =
      "bddbdaba0100000001000000000000000000000000000000" + "7e000000280000000000000056000000";

  private static final String LOGIN =
      "<cib_command op=\"authenticate\" user=\"hacluster\" password=\"secret\""
          + " hidden=\"password\"/>\0";

  @Test
  void aLoginOfAToolIsRead() throws Exception {
    Element login = read(login()).orElseThrow();
    assertEquals("hacluster", login.attribute("user", ""));
    assertEquals("secret", login.attribute("password", ""));
  }

  @Test
  void whatIsWrittenIsWhatAToolSends() throws Exception {
    Element login = read(login()).orElseThrow();
    assertEquals(HexFormat.of().formatHex(login()), HexFormat.of().formatHex(written(login)));
  }

  @Test
  void theOtherOrderOfBytesIsReadToo() throws Exception {
    ByteBuffer little = ByteBuffer.wrap(login()).order(ByteOrder.LITTLE_ENDIAN);
    ByteBuffer big = ByteBuffer.wrap(login()).order(ByteOrder.BIG_ENDIAN);
    for (int at = 0; at < PacemakerFrames.HEADER; at += 4) {
      big.putInt(at, little.getInt(at));
    }
    assertEquals("hacluster", read(big.array()).orElseThrow().attribute("user", ""));
  }

  @Test
  void anEndBetweenFramesIsAnEnd() throws Exception {
    assertEquals(Optional.empty(), read(new byte[0]));
  }

  @Test
  void aFrameThatAnnouncesTooMuchIsRefused() {
    ByteBuffer frame = ByteBuffer.wrap(login()).order(ByteOrder.LITTLE_ENDIAN);
    frame.putInt(24, Integer.MAX_VALUE).putInt(36, Integer.MAX_VALUE - PacemakerFrames.HEADER);
    IOException refused = assertThrows(IOException.class, () -> read(frame.array()));
    assertTrue(String.valueOf(refused.getMessage()).contains("not accepted"));
  }

  @Test
  void theLimitOfBytesDoesNotCountTheFinalZero() throws Exception {
    int bytes = LOGIN.length() - 1;
    XmlLimits exact = new XmlLimits(bytes, 8, 8, 8);
    XmlLimits lower = new XmlLimits(bytes - 1, 8, 8, 8);

    assertEquals(read(login()), PacemakerFrames.read(new ByteArrayInputStream(login()), exact));
    IOException refused =
        assertThrows(
            IOException.class,
            () -> PacemakerFrames.read(new ByteArrayInputStream(login()), lower));
    assertEquals("a frame of 126 bytes with 86 is not accepted", refused.getMessage());
  }

  @Test
  void aFrameWithoutAPayloadIsRefused() {
    ByteBuffer frame = ByteBuffer.wrap(login()).order(ByteOrder.LITTLE_ENDIAN);
    frame.putInt(24, PacemakerFrames.HEADER).putInt(36, 0);
    IOException refused = assertThrows(IOException.class, () -> read(frame.array()));
    assertEquals("a frame of 40 bytes with 0 is not accepted", refused.getMessage());
  }

  @Test
  void anEndWithinAFrameIsAnError() {
    for (int length : new int[] {1, PacemakerFrames.HEADER, login().length - 1}) {
      assertThrows(EOFException.class, () -> read(Arrays.copyOf(login(), length)));
    }
  }

  @ParameterizedTest
  @CsvSource({"0, 1, no frame", "24, 127, 127 bytes", "28, 41, 126 bytes", "32, 9, compressed"})
  void aDamagedHeaderIsRefused(int at, int value, String reason) {
    byte[] frame =
        ByteBuffer.wrap(login()).order(ByteOrder.LITTLE_ENDIAN).putInt(at, value).array();
    String refusal =
        String.valueOf(assertThrows(IOException.class, () -> read(frame)).getMessage());
    assertTrue(refusal.contains(reason), refusal);
  }

  @Test
  void aPayloadOfZerosAloneIsRefused() {
    byte[] frame = login();
    Arrays.fill(frame, PacemakerFrames.HEADER, frame.length, (byte) 0);
    assertThrows(IOException.class, () -> read(frame));
  }

  @Test
  void aLongMessageIsReadWhole() throws Exception {
    Element message =
        Element.of("long").withChildren(Collections.nCopies(20_000, Element.of("part")));
    assertEquals(Optional.of(message), read(written(message)));
  }

  /** Whatever comes, it is read or refused, and what is read can be written. */
  @Property(tries = 2000)
  void anyBytesAreReadOrRefused(@ForAll long seed) throws Exception {
    Random random = new Random(seed);
    byte[] bytes = Arrays.copyOf(login(), random.nextInt(login().length + 1));
    for (int i = random.nextInt(4); i > 0 && bytes.length > 0; i--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    try {
      Optional<Element> read = read(bytes);
      if (read.isPresent()) {
        byte[] again = written(read.get());
        assertEquals(Xml.write(read.get()), Xml.write(read(again).orElseThrow()));
      }
    } catch (IOException e) {
      assertTrue(e.getMessage() == null || !e.getMessage().isEmpty());
    }
  }

  private static Optional<Element> read(byte[] bytes) throws IOException {
    return PacemakerFrames.read(new ByteArrayInputStream(bytes), XmlLimits.MESSAGE);
  }

  private static byte[] written(Element message) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PacemakerFrames.write(new BufferedOutputStream(out), 1, message);
    return out.toByteArray();
  }

  private static byte[] login() {
    byte[] header = HexFormat.of().parseHex(LOGIN_HEADER);
    byte[] text = LOGIN.getBytes(StandardCharsets.UTF_8);
    byte[] all = Arrays.copyOf(header, header.length + text.length);
    System.arraycopy(text, 0, all, header.length, text.length);
    return all;
  }
}
