package io.systole.protocol.status;

import static io.systole.protocol.controller.TestCluster.node;
import static io.systole.protocol.controller.WebService.running;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import io.systole.cib.edit.CibEdit;
import io.systole.cib.edit.CibEdits;
import io.systole.cib.edit.EditResult;
import io.systole.protocol.controller.TestCluster;
import io.systole.protocol.controller.Timer;
import io.systole.xml.Element;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The DC purges the attributes of a node only once it counts as down. */
class AttributePurgeTest {

  private static final String PURGED = "n2's attributes are purged";

  private final TestCluster cluster = running();

  @Test
  void lostNodeIsPurgedWhenItIsFenced() {
    cluster.fencingSucceeds = false;
    cluster.crash(2);
    assertFalse(cluster.story.contains(PURGED), cluster.story::toString);
    cluster.fencingSucceeds = true;
    cluster.fire(1, Timer.of(Timer.Kind.FENCING_RETRY));
    assertTrue(cluster.story.contains(PURGED), cluster.story::toString);
  }

  @ParameterizedTest
  @CsvSource({"true, true", "true, false", "false, true", "false, false"})
  void lossAloneIsNoReason(boolean fencing, boolean quorate) {
    Element pair =
        Element.of(
            "nvpair", "id", "f", "name", "stonith-enabled", "value", Boolean.toString(fencing));
    edit(
        new CibEdit.Modify(
            "crm_config",
            Element.of("cluster_property_set", "id", "cib-bootstrap-options").plus(pair),
            true));
    cluster.fencingSucceeds = false;
    if (!quorate) {
      cluster.crash(3);
    }
    cluster.crash(2);
    assertFalse(cluster.story.contains(PURGED), cluster.story::toString);
  }

  @Test
  void nodeThatLeavesInOrderIsPurged() {
    edit(NodeStates.mayGo("2", node(2)));
    cluster.killController(2);
    assertTrue(cluster.story.contains(PURGED), cluster.story::toString);
  }

  private void edit(CibEdit edit) {
    cluster.changeCib(
        ((EditResult.Applied) CibEdits.apply(cluster.cib, ImmutableList.of(edit))).cib());
    cluster.run();
  }
}
