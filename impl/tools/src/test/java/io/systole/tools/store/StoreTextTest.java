package io.systole.tools.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.admin.store.StoreStatus;
import io.systole.tools.command.Terminal;
import io.systole.xml.Xml;
import io.systole.xml.XmlException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

final class StoreTextTest {
  private static String text(String answer) throws XmlException {
    PrintStream nowhere =
        new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    StoreStatus status = StoreStatus.read(Xml.parse(answer), List.of("a", "b", "c"), 4 << 20);
    return String.join("\n", new StoreText(new Terminal(nowhere, nowhere, false)).lines(status))
        + "\n";
  }

  @Test
  void eachReplicaHasItsLagAndSize() throws XmlException {
    assertEquals(
        """
        Store: serves, revision 9, 2 keys, 1.9 MiB of 2.0 MiB
          a                       in, leads, lag 0, revision 9, 1.9 MiB
          b                       OUT (it does not answer), lag 5, revision 4, 2 KiB
          c                       OUT (its node is out of reach)
          The store has used 95 % of its room. Delete keys, or raise mebibytes in systole.xml.
        """,
        text(
            """
            <store revision='9' keys='2' bytes='2000000' max-bytes='2097152' leader='a'>
            <replica node='a' standing='in' revision='9' lag='0' bytes='2000000'/>
            <replica node='b' standing='silent' revision='4' lag='5' bytes='1500'/></store>
            """));
  }

  @Test
  void aWaitHasItsReason() throws XmlException {
    assertTrue(
        text("<store revision='1'><waiting reason='needs-consent' text='b may be newer.'/></store>")
            .startsWith("Store: WAITS, revision 1, 0 keys, 0 KiB of 4.0 MiB\n  b may be newer.\n"));
  }
}
