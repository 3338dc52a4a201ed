package io.systole.tools.pacemaker.fencing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.tools.OutputGrammar;
import io.systole.tools.command.Terminal;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import io.systole.xml.XmlLimits;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The history of fencing as Pacemaker's scripts read it. */
final class FencingHistoryOutputTest {

  private static final Element REBOOT =
      Element.of("fenced", "target", "n2", "action", "reboot", "status", "ok", "executor", "n1")
          .with("client", "controller")
          .with("client-node", "n3")
          .with("reason", "")
          .with("finished", "1767225603");

  private static final Element FAILED =
      REBOOT.with("action", "off").with("status", "failed").with("reason", "no power");

  private static final Element PENDING =
      REBOOT.with("status", "pending").without("finished").without("executor");

  private final ByteArrayOutputStream out = new ByteArrayOutputStream();

  @Test
  void latestSuccessIsShown() {
    events(false, "n2").showLatest();
    String text = out.toString(StandardCharsets.UTF_8);
    assertTrue(
        text.startsWith(
            "reboot of n2 successful: delegate=n1, client=controller, origin=n3, completed='20"),
        text);
    assertTrue(text.endsWith("1 event found" + System.lineSeparator()), text);
  }

  @Test
  void failedAndPendingOperationsAreShownWithAll() {
    events(false, "*").showAll();
    String text = out.toString(StandardCharsets.UTF_8);
    assertTrue(text.contains("turning off of n2 failed (no power): delegate=n1"), text);
    assertTrue(text.contains("reboot of n2 pending: client=controller, origin=n3"), text);
  }

  @Test
  void quietIsTheTimeAlone() {
    events(false, "n2").showTime();
    assertEquals("1767225603", out.toString(StandardCharsets.UTF_8).strip());
  }

  @Test
  void nodeWithoutFencingIsSaidToHaveNone() {
    events(false, "n4").showLastOff("n4");
    assertEquals("Node n4 has never been fenced", out.toString(StandardCharsets.UTF_8).strip());
  }

  @Test
  void xmlIsAsWrittenDown() throws Exception {
    events(true, "*").showAll();
    assertAllowed();
    out.reset();
    events(true, "n2").showLastOff("n2");
    assertAllowed();
  }

  private void assertAllowed() throws Exception {
    Element printed = Xml.parse(out.toByteArray(), XmlLimits.MESSAGE);
    assertEquals(ImmutableList.of(), OutputGrammar.of("stonith_admin").judge(printed));
  }

  private FencingHistoryOutput events(boolean xml, String target) {
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    Terminal terminal = new Terminal(stream, stream, false);
    return new FencingHistoryOutput(
        new StonithResultWriter(terminal, "stonith_admin", xml),
        List.of(REBOOT, FAILED, PENDING),
        target);
  }
}
