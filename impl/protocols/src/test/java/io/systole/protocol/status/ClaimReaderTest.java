package io.systole.protocol.status;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.cib.resources.ActiveInstanceLimits;
import io.systole.kernel.NodeName;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClaimReaderTest {
  @ParameterizedTest
  @CsvSource({
    // The option startup-fencing; the node's expected state; whether it was fenced; the result.
    "false, member, false, true",
    "true, down, false, false",
    "true, member, true, false"
  })
  void theStateOfAnAbsentNodeCountsIfItsEntryHasAnotherLetterCase(
      boolean startupFencing, String expected, boolean fenced, boolean unfenced) throws Exception {
    StatusState state =
        RemoteCibs.configured(
            """
            <crm_config><cluster_property_set id='options'>
              <nvpair id='o' name='startup-fencing' value='%s'/>
            </cluster_property_set></crm_config>
            <nodes><node id='2' uname='N2'/></nodes>
            """
                .formatted(startupFencing),
            "<node_state id='2' uname='n2' expected='%s'/>".formatted(expected));
    Set<NodeName> absent = Set.of(new NodeName("n2"));
    ClaimReader.Peers peers =
        new ClaimReader.Peers(
            true, Set.of(RemoteCibs.SELF), Set.of(), fenced ? absent : Set.of(), Set.of());

    ClaimReader reader = new ClaimReader(state.cib(), 0, RemoteCibs.IDS, peers);

    assertEquals(
        unfenced ? absent : Set.of(), reader.surroundings(ActiveInstanceLimits.NONE, 0).unfenced());
  }
}
