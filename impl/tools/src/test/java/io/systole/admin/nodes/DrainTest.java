package io.systole.admin.nodes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.node.config.NodeConfiguration;
import io.systole.tools.SampleCluster;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DrainTest {
  @Test
  void itSaysWhatWillMove() throws Exception {
    Drain.Outlook outlook = outlook("", true);
    assertEquals(List.of(), outlook.obstacles());
    assertTrue(
        outlook.moves().stream().anyMatch(move -> move.matches("Move +web.*a -> b.*")),
        outlook::toString);
  }

  @ParameterizedTest
  @CsvSource({
    "'', false, no quorum",
    "location ban=-INFINITY, true, web would run nowhere",
    "meta is-managed=false, true, web would stay"
  })
  void anObstacleIsNamed(String changes, boolean twoNode, String words) throws Exception {
    String found = outlook(changes, twoNode).obstacles().toString();
    assertTrue(found.contains(words), found);
  }

  private static Drain.Outlook outlook(String changes, boolean twoNode) throws Exception {
    Element standby =
        Xml.parse(
            "<node id='1'><instance_attributes id='n'><nvpair id='n-s'"
                + " name='standby' value='on'/></instance_attributes></node>");
    return Drain.outlook(
        SampleCluster.cib(changes),
        standby,
        "a",
        new NodeConfiguration.Engine(
            NodeConfiguration.EngineType.COROSYNC,
            2,
            twoNode,
            Optional.empty(),
            ImmutableList.of()));
  }
}
