package io.systole.daemons.inquiry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.systole.daemons.runtime.ManualNode;
import io.systole.daemons.runtime.PlayedRequest;
import io.systole.kernel.NodeName;
import io.systole.testing.roles.NodeSettings;
import io.systole.testing.roles.Timeouts;
import io.systole.xml.Element;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class NodeInquiriesTest {

  private static final NodeName N2 = new NodeName("n2");
  private static final NodeName N3 = new NodeName("n3");

  @TempDir private Path folder;
  private final List<Element> sent = new ArrayList<>();
  private ManualNode node;
  private NodeInquiries inquiries;

  @BeforeEach
  void begin() throws Exception {
    node = new ManualNode(folder, NodeSettings.engine(4));
    inquiries =
        new NodeInquiries(node, sent::add, (_, receiver) -> receiver.accept(Element.of("checks")));
    inquiries.membersChanged(Set.of(node.node(), N2, N3));
  }

  @Test
  void thisNodeAloneIsAskedWithoutAMessage() {
    assertEquals(List.of("n1 checks"), answers(ask("n1")));
    assertEquals(List.of(), sent);
  }

  @Test
  void nodesThatDoNotAnswerAreNamed() {
    PlayedRequest request = ask("n1", "N2", "n3", "n4");
    deliver(N2, "inquiry-accepted");
    node.driver().pass(Duration.ofSeconds(20));
    inquiries.delivered(N2, message("inquiry-answer").plus(Element.of("checks")));
    assertEquals(
        List.of(
            "N2 checks",
            "n1 checks",
            "n3 it does not react; it may run an older version",
            "n4 it is no member of the cluster now"),
        answers(request));
  }

  @Test
  void theWaitEndsWithTheMembershipOrTheLimit() {
    PlayedRequest request = ask("n2", "n3");
    deliver(N2, "inquiry-accepted");
    deliver(N3, "inquiry-accepted");
    inquiries.membersChanged(Set.of(node.node(), N3));
    node.driver().pass(Duration.ofSeconds(50));
    assertEquals(
        List.of("n2 it has left the cluster", "n3 it has not answered within 50 s"),
        answers(request));
  }

  @Test
  void onlyANamedNodeAnswers() {
    Element question = Element.of("inquiry", "id", "x").plus(Element.of("check"));
    assertTrue(inquiries.delivered(N2, question.plus(Element.of("node", "name", "n3"))));
    assertFalse(inquiries.delivered(N2, Element.of("vote")));
    assertEquals(List.of(), sent);
    inquiries.delivered(N2, question.plus(Element.of("node", "name", "n1")));
    assertEquals(
        List.of("inquiry-accepted", "inquiry-answer"), sent.stream().map(Element::name).toList());
  }

  @Test
  void aCheckRunsAsAChildWithALimit() throws IOException {
    Path program = folder.resolve("systole");
    Files.writeString(
        program, "#!/bin/sh\necho \"<r><checks call='$* $SYSTOLE_CONFIG'/></r>\"; exit 1\n");
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
    assertEquals(
        Element.of("checks", "call", "cluster check --local --output-as=xml /s.xml"),
        LocalInquiryHandler.runCheck(program, Path.of("/s.xml"), Timeouts.HANG));
    Files.writeString(program, "#!/bin/sh\nexec sleep 3600\n");
    IOException late =
        assertThrows(
            IOException.class, () -> LocalInquiryHandler.runCheck(program, folder, Duration.ZERO));
    assertEquals("its check has not ended within 0 s", late.getMessage());
  }

  private PlayedRequest ask(String... names) {
    Element body = Element.of("ask-nodes").plus(Element.of("check"));
    for (String name : names) {
      body = body.plus(Element.of("node", "name", name));
    }
    PlayedRequest request = new PlayedRequest(body);
    inquiries.requested(request);
    return request;
  }

  private void deliver(NodeName sender, String name) {
    assertTrue(inquiries.delivered(sender, message(name)));
  }

  private Element message(String name) {
    return Element.of(name, "id", sent.getFirst().id());
  }

  private static List<String> answers(PlayedRequest request) {
    return request.answer().children().stream()
        .map(answer -> {
          Element content = answer.children().getFirst();
          return answer.attribute("node", "") + " " + content.attribute("reason", content.name());
        })
        .toList();
  }
}
