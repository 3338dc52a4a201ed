package io.systole.admin.edits;

import static io.systole.admin.Requests.cloning;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.group;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.cib.CibFragments;
import io.systole.xml.Element;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Constraints, permissions and shared sets follow a resource that changes its name or place. */
final class ReferencesTest {

  private static final String SHOP = "<group id='g'><p id='a'/><p id='b'/></group><p id='c'/>";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          <rsc_location id='l' rsc='g' node='n1' score='-INFINITY'/> | true | false
          <rsc_location id='l' rsc='g'><rule score='-INFINITY'><expression attribute='x' operation='defined'/></rule></rsc_location> | true | false
          <rsc_location id='l' rsc='g' node='n1' score='-5'/> | false | true
          <rsc_location id='l' rsc='c' node='n1' score='-INFINITY'/> | false | false
          <rsc_colocation id='l' rsc='g' with-rsc='c' score='-INFINITY'/> | false | true
          <rsc_ticket id='l' rsc='g' ticket='t'/> | true | false
          """)
  void aMemberTakesBansAndTicketsAlong(String constraint, boolean copied, boolean noted)
      throws Exception {
    SimulatedCluster cluster = saved(SHOP, constraints(constraint));
    cluster.apply(new Ungroup("b"));
    assertEquals(copied, cluster.find("l-b").isPresent());
    assertEquals(noted, cluster.notices().contains("l no longer applies to b"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "<group id='g'>SET<p id='a'/><p id='b'/></group>",
        "<clone id='g'>SET<p id='a'/></clone>"
      })
  void aContainerThatEndsLeavesItsSetsToTheirUsers(String container) throws Exception {
    SimulatedCluster cluster =
        saved(
            container.replace("SET", "<meta id='s' priority='1'/>")
                + "<p id='c'><meta id-ref='s'/></p>");
    cluster.apply(container.contains("clone") ? new Unclone("g") : new Ungroup("g"));
    assertEquals("priority=1", cluster.values("c"));
  }

  @Test
  void theOtherUsersOfChangedOperationsKeepTheirs() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a' type='stateful'><operations id='o'><op name='monitor' interval='5s'/></operations></p><p id='b'><operations id-ref='o'/></p><p id='c'><params id='s'/></p><p id='d'><params id-ref='s'/></p>");
    cluster.apply(cloning("a", true));
    assertEquals(
        "[monitor interval=5s]",
        ResourceSettings.of(cluster.find("b").orElseThrow()).operations().toString());
    assertEquals("note: the users of o get copies of it", cluster.notices());
  }

  @Test
  void aBundleOutlivesItsResource() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<bundle id='box'><podman image='i'/><network control-port='3121'/><p id='a'/></bundle>"
                + SHOP.replace("'a'", "'d'"));
    cluster.apply(delete("a g d"));
    assertEquals(words("box c"), CibFragments.resourceIds(cluster.root()));
  }

  @Test
  void aDeletionLeavesWhatNamesOthers() throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP.replace("<p id='c'/>", "<p id='c'><operations/></p>"),
            constraints(
                "<rsc_location id='l' rsc='g' node='n1' score='1'/><rsc_order id='o'><resource_set id='s'><resource_ref id='c'/></resource_set><resource_set id='t'><resource_ref id='g'/></resource_set></rsc_order>"));
    cluster.apply(delete("c"));
    assertEquals(
        List.of(true, false, true),
        Stream.of("l", "s", "t").map(id -> cluster.find(id).isPresent()).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          read /cib | cli-prefer-z
          read cli-prefer-c | cli-prefer-c
          read //*[@id='cli-prefer-c'] | cli-prefer-c
          """)
  void aMoveKeepsAnIdThatAPermissionNames(String permission, String id) throws Exception {
    SimulatedCluster cluster = saved(SHOP, acls(permission));
    cluster.apply(place(false, "c", "n1"));
    cluster.apply(rename("c", "z"));
    assertEquals(List.of(id), CibFragments.locations(cluster.root()).map(Element::id).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          cli-ban-old-on-n1 | node='n1' | false | cli-prefer-c
          cli-ban-old-on-n1 | "" | false | cli-prefer-c
          cli-ban-old | node='n1' | true | cli-ban-c-on-n1
          cli-ban-old | node='n2' | true | cli-ban-old cli-ban-c-on-n1
          cli-prefer-old | node='n2' | false | cli-prefer-c
          cli-prefer-old | node='n2' | true | cli-prefer-old cli-ban-c-on-n1
          cli-other | node='n1' | false | cli-other cli-prefer-c
          """)
  void aMoveOrBanEndsTheOnesThatItContradicts(String id, String node, boolean ban, String left)
      throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP,
            constraints(
                "<rsc_location id='"
                    + id
                    + "' rsc='c' "
                    + (node.isEmpty() ? ">ON_N1" : node + " score='1'>")
                    + "</rsc_location>"));
    cluster.apply(place(ban, "c", "n1"));
    assertEquals(words(left), CibFragments.locations(cluster.root()).map(Element::id).toList());
  }

  @Test
  void aMemberOfAClonedGroupLeavesBoth() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<clone id='k'><meta priority='1' critical='false'/><group id='g'><meta priority='2'/><params fake=''/><p id='a'/></group></clone>",
            constraints("<rsc_location id='l' rsc='k' node='n1' score='1'/>"));
    cluster.apply(group("h", "a"));
    assertEquals("critical=false fake= priority=2", cluster.values("a"));
    assertEquals(words("h a"), CibFragments.resourceIds(cluster.root()));
    cluster.exports("-location");
  }

  @Test
  void anInheritedValueStaysBelowTheRulesOfAMember() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><params fake='1'/><p id='a'><params score='5' fake='2'>ON_N1</params></p></group>");
    cluster.apply(new Ungroup("a"));
    assertEquals(
        words("5 4"),
        cluster.find("a").orElseThrow().children().stream()
            .map(set -> set.attribute("score", ""))
            .toList());
  }

  @Test
  void aHiddenOptionOrAKnownValueMayBeHandedDown() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><meta id='m' priority='1'/><params id='s' fake='1'/><p id='a'/></group><p id='c'><params fake='1'/></p>",
            acls("read /cib", "deny m", "deny s"));
    cluster.apply(new Ungroup("g"));
    assertEquals("fake=1 priority=1", cluster.values("a"));
  }

  @Test
  void aSetIsCopiedBesideOneThatIsHidden() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<p id='a'><params id='s' fake='1'/></p><p id='b'><params id-ref='s'/></p><p id='c'><params state='1'/></p>",
            acls("read /cib", "deny c"));
    cluster.apply(delete("a"));
    assertEquals("fake=1", cluster.values("b"));
  }

  @Test
  void aGroupOutlivesTheMoveOfAllItsMembers() throws Exception {
    SimulatedCluster cluster =
        saved("<group id='g'><meta priority='1'/><p id='a'/><p id='b'/></group>");
    cluster.apply(group("g", "b a"));
    assertEquals("priority=1", cluster.values("a"));
  }
}
