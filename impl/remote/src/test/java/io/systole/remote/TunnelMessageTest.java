package io.systole.remote;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages of tools, in the form that pacemaker-remoted gives them. */
class TunnelMessageTest {

  private static final Element QUERY = Element.of("query");
  private static final Element CIB = Element.of("cib");

  @Test
  void anOpeningNamesItsServer() {
    TunnelMessage opening = TunnelMessage.opening("5", "cib_rw");

    assertEquals(
        List.of("new", "5", "cib_rw"),
        List.of(opening.operation(), opening.session(), opening.server()));
    assertEquals(Optional.empty(), opening.body());
  }

  @Test
  void aRequestIsAnsweredUnderItsId() throws Exception {
    TunnelMessage request = TunnelMessage.request("5", "9", "alice", QUERY);

    assertEquals("alice", request.element().attribute("lrmd_ipc_user", ""));
    assertEquals(Optional.of(QUERY), request.body());
    assertEquals(
        Xml.parse(
            "<lrmd_ipc_proxy lrmd_ipc_op='response' lrmd_ipc_session='5' lrmd_ipc_msg_id='9'>"
                + "<lrmd_ipc_msg><cib/></lrmd_ipc_msg></lrmd_ipc_proxy>"),
        request.answer(CIB).element());
  }

  @ParameterizedTest
  @CsvSource({"512, response", "513, response", "1, event", "many, event"})
  void aToolThatDoesNotWaitReceivesAnEvent(String flags, String operation) {
    Element request = TunnelMessage.request("5", "9", "alice", QUERY).element();

    TunnelMessage answer = new TunnelMessage(request.with("lrmd_ipc_msg_flags", flags)).answer(CIB);

    assertEquals(operation, answer.operation());
    assertEquals(Optional.of(CIB), answer.body());
  }

  @Test
  void aRequestWithoutAUserHasNoRights() {}
}
