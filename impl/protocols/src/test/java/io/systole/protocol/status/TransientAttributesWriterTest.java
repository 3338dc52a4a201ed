package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.kernel.NodeName;
import java.util.Set;
import org.junit.jupiter.api.Test;

class TransientAttributesWriterTest {

  @Test
  void anIdKeepsOnlyTheCharactersThatItMayHave() {
    assertEquals(
        "status-1-azAZ09-_.60..7b..40..5b..2f..3a.",
        TransientAttributesWriter.pairId("1", "azAZ09-_`{@[/:"));
  }

  /** There may be thousands of remote nodes. */
  @Test
  void onlyRemoteNodesWithAttributesAreCompared() throws Exception {
    StatusState state =
        RemoteCibs.member(
            "<node_state id='a' uname='a' remote_node='true'><transient_attributes/></node_state>"
                + "<node_state id='b' uname='b' remote_node='true'/>");

    assertEquals(
        Set.of(new NodeName("a")),
        TransientAttributesWriter.remoteWithAttributes(state.cib(), Set.of()));
  }
}
