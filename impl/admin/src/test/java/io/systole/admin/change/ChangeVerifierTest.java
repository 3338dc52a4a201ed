package io.systole.admin.change;

import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.options;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.SimulatedCluster.LIMIT;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.systole.admin.AdminException;
import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.StopBeforeEdit;
import io.systole.admin.edits.AddConstraint;
import io.systole.admin.edits.SetOptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An edit may not add an error. */
final class ChangeVerifierTest {

  private static final String RESOURCES =
      "<p id='a'/><p id='b'/><group id='g'><p id='c'/><p id='d'/></group><clone id='k'><meta promotable='true'/><p id='e'/></clone>";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <rsc_order first='a' then='b'/> | b a | "" | true
          <rsc_order first='a' then='b'/> | b g a | "" | true
          <rsc_order first='a' then='b'/> | b a | first-action=stop | false
          <rsc_order first='a' then='b'/> | a g b | "" | false
          "" | d c | symmetrical=false | true
          "" | c d | "" | false
          "" | c d | first-action=stop symmetrical=false | true
          "" | g c | "" | true
          <rsc_order first='k' first-action='promote' then='a' then-action='start'/> | a k | symmetrical=false | true
          <rsc_order first='k' first-action='promote' then='a' then-action='start'/> | k a | first-action=stop symmetrical=false | true
          <rsc_order first='k' then='a'/> | a k | then-action=promote | false
          <rsc_order first='a' then='b'/><rsc_order first='b' then='a'/> | b g | "" | false
          """)
  void aNewLoopIsRefused(String present, String subjects, String values, boolean loop)
      throws Exception {
    SimulatedCluster cluster = saved(RESOURCES, constraints(present));
    AddConstraint order = constraint("order", subjects, values + " id=new");
    if (loop) {
      cluster.refuses(order, "loop");
    } else {
      cluster.apply(order);
    }
    assertEquals(loop, cluster.find("new").isEmpty());
  }

  @Test
  void fencingWithoutADeviceNeedsForce() throws Exception {
    SimulatedCluster cluster =
        running("<p id='a'/><primitive id='pdu' class='stonith' type='fence_apc'/>");
    cluster.apply(options("stonith-enabled=true"));
    cluster.refuses(delete("pdu"), "--force accepts it");
    assertThrows(AdminException.class, () -> cluster.preview(delete("pdu")));
    cluster.apply(new StopBeforeEdit(delete("pdu").edit(), true, LIMIT));
    cluster.noted("no fence device");
    cluster.apply(options("stonith-enabled=false"));
    cluster.refuses(options("stonith-enabled=true"), "no fence device");
    cluster.apply(new SetOptions(SetOptions.Scope.CLUSTER, pairs("stonith-enabled=true"), true));
    saved("").apply(options("stonith-enabled=true"));
  }

  @Test
  void aLoopThroughHiddenResourcesIsRefused() throws Exception {
    saved(
            RESOURCES,
            constraints("<rsc_order id='o' first='a' then='g'/><rsc_order first='g' then='b'/>"),
            acls("write /cib", "deny g", "deny o"))
        .asAlice()
        .refuses(constraint("order", "b a", ""), "loop");
  }
}
