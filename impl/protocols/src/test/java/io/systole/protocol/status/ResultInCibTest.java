package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.graph.TransitionKey;
import io.systole.xml.Element;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResultInCibTest {

  @Test
  void anEntryHasItsKeyAndMayLackItsTime() {
    Element entry = Element.of("lrm_rsc_op", "transition-key", "1:2:0:dc", "last-rc-change", "");
    ResultInCib result = new ResultInCib(RemoteCibs.SELF, "db", entry);

    assertEquals(Optional.of(new TransitionKey(1, 2, 0, "dc")), result.key());
    assertEquals(Optional.empty(), result.at());
  }
}
