package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.systole.xml.Element;
import org.junit.jupiter.api.Test;

final class ResultReaderTest {
  @Test
  void aPermanentPromotionScoreCountsIfTheEntryHasAnotherLetterCase() throws Exception {
    StatusState state =
        RemoteCibs.member(
            """
            <node id='R' uname='R' type='remote'><instance_attributes id='i'>
              <nvpair id='p' name='master-db' value='5'/>
            </instance_attributes></node>
            """,
            "");
    Element probe = Element.of("lrm_rsc_op", "operation", "monitor", "rc-code", "8");
    ResultInCib result = new ResultInCib(RemoteCibs.REMOTE, "db", probe);

    assertFalse(new ResultReader(state).read(result).promotedWithoutScore());
  }
}
