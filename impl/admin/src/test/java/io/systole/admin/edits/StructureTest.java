package io.systole.admin.edits;

import static io.systole.admin.Requests.cloning;
import static io.systole.admin.Requests.constraint;
import static io.systole.admin.Requests.delete;
import static io.systole.admin.Requests.group;
import static io.systole.admin.Requests.pairs;
import static io.systole.admin.Requests.place;
import static io.systole.admin.Requests.rename;
import static io.systole.admin.Requests.words;
import static io.systole.admin.SimulatedCluster.running;
import static io.systole.admin.SimulatedCluster.saved;
import static io.systole.testing.cibs.ShortXml.acls;
import static io.systole.testing.cibs.ShortXml.constraints;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.systole.admin.SimulatedCluster;
import io.systole.admin.actions.BasicResourceActions;
import io.systole.admin.change.Action;
import io.systole.admin.cib.CibFragments;
import io.systole.xml.Element;
import io.systole.xml.Xml;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits of groups, clones and names keep the meaning of all else. */
final class StructureTest {

  private static final String SHOP = "<group id='g'><p id='a'/><p id='b'/></group><p id='c'/>";

  @Test
  void membersKeepWhatTheyInherited() throws Exception {
    SimulatedCluster cluster =
        running(
            "<clone id='k'><meta clone-max='1' priority='1'/><group id='g'><meta target-role='Stopped' ordered='true'/><params notify='x' fake='1'/><params state='2'>ON_N1</params>"
                + "<p id='a'><params fake='2'>ON_N1</params></p><p id='b'><params fake='3'/></p></group></clone>");
    cluster.refuses(new Ungroup("a"), "is cloned First run");
    cluster.apply(new Unclone("a"));
    cluster.apply(new Ungroup("g"));
    assertEquals(
        "fake=1 fake=2 notify=x priority=1 state=2 target-role=Stopped", cluster.values("a"));
    assertEquals("fake=3 notify=x priority=1 state=2 target-role=Stopped", cluster.values("b"));
    assertEquals(3, cluster.find("b").orElseThrow().children().size());
    assertEquals(List.of(), cluster.operations());
    cluster.noted("a keeps target-role, priority of g");
  }

  @Test
  void theSettingsOfTheNextGroupCount() throws Exception {
    SimulatedCluster cluster =
        saved(
            "<group id='g'><meta priority='1' critical='false'/><p id='a'/></group><group id='h'><meta priority='2'/><p id='b'/></group>",
            constraints("<rsc_location id='l' rsc='g' node='n1' score='1'/>"));
    cluster.apply(group("h", "a"));
    assertEquals("critical=false priority=2", cluster.values("a"));
    cluster.noted("the constraint l no longer applies to a");
    cluster.exports("-location", "-group g");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          c | a | | c a b
          c | | a | a c b
          a | | | b a
          b a | | | b a
          """)
  void aMemberGetsItsPlace(
      String ids, @Nullable String before, @Nullable String after, String expected)
      throws Exception {
    SimulatedCluster cluster =
        saved(SHOP, constraints("<rsc_location id='l' rsc='g' node='n1' score='1'/>"));
    cluster.apply(
        new MoveIntoGroup(
            new GroupPosition("g", Optional.ofNullable(before), Optional.ofNullable(after)),
            words(ids)));
    assertEquals(
        words(expected),
        cluster.find("g").orElseThrow().children().stream().map(Element::id).toList());
    assertEquals("", cluster.notices());
    cluster.exports("+location g");
  }

  @Test
  void constraintsGoToTheLastMemberAndToAClone() throws Exception {
    SimulatedCluster cluster = saved(SHOP);
    cluster.apply(place(true, "g", "n1"));
    cluster.apply(new Ungroup("b"));
    cluster.exports("+location b n1 id=cli-ban-g-on-n1-b");
    cluster.apply(new Ungroup("g"));
    cluster.exports("+location a n1 id=cli-ban-a-on-n1");
    cluster.apply(cloning("a", false));
    cluster.exports("+location a-clone n1 id=cli-ban-a-clone-on-n1");
    cluster.apply(new Unclone("a-clone"));
    cluster.exports("+location a n1 id=cli-ban-a-on-n1");
    assertEquals(words("a b c"), CibFragments.resourceIds(cluster.root()));
  }

  @Test
  void aMoveReplacesOnlyTheMovesOfItsResource() throws Exception {
    SimulatedCluster cluster =
        running(
            "<p id='a'/><p id='b'/>",
            constraints(
                "<rsc_location id='cli-prefer-a' rsc='b' node='n1' score='INFINITY'/><rsc_location id='own' rsc='a' node='n1' score='1'/>"));
    cluster.apply(place(true, "a", "n1"));
    cluster.apply(place(true, "a", "n2"));
    assertEquals("cli-prefer-a-2", cluster.apply(place(false, "a", "n2")).result().constraint());
    assertEquals("cli-prefer-a-2", cluster.apply(place(false, "a", "n2")).result().constraint());
    cluster.apply(place(false, "b", "n2"));
    cluster.apply(place(true, "b", "n1"));
    cluster.apply(rename("b", "c"));
    assertEquals(
        words("cli-ban-a-on-n1 cli-prefer-a-2"),
        cluster.apply(BasicResourceActions.clear("a")).result());
    assertEquals(
        words("own cli-prefer-c cli-ban-c-on-n1"),
        CibFragments.locations(cluster.root()).map(Element::id).toList());
  }

  @Test
  void referencesFollowARenameAndEndWithADeletion() throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP
                + "<p id='in'><meta container='c'/><params container='c'/></p><primitive id='pdu' class='stonith' type='fence_apc'/>",
            "<tags><tag id='t'><obj_ref id='c'/></tag></tags><fencing-topology><fencing-level target='n1' index='1' devices='pdu,other'/></fencing-topology>");
    cluster.apply(constraint("order", "c g in", "id=o"));
    cluster.apply(constraint("location", "t n1", ""));
    cluster.apply(rename("c", "d"));
    cluster.apply(rename("pdu", "power"));
    cluster.exports("+container=c --meta container=d", "+order d g in", "+power,other");
    cluster.apply(delete("d power"));
    cluster.exports("-tag", "-location", "-level", "+resource_ref");
    cluster.apply(delete("a b in"));
    cluster.exports("-resource", "-order");
  }

  @Test
  void aPatternIsNotLostInSilence() throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP, constraints("<rsc_location id='l' rsc-pattern='^[gcd]$' node='n1' score='1'/>"));
    cluster.refuses(rename("c", "e"), "pattern of the constraint l");
    cluster.apply(rename("c", "d"));
    cluster.apply(rename("a", "c"));
    for (Action<?> edit :
        List.of(new Ungroup("b"), group("h", "d"), cloning("g", false), new Unclone("g"))) {
      cluster.apply(edit);
    }
    Stream.of("g and b", "d and h", "g and g-clone", "g-clone and g").forEach(cluster::noted);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          rename | read /cib | deny //primitive[@id='a'] | false | 2
          rename | read /cib | deny //primitive[starts-with(@id,'a')] | false | 3
          rename | read //nodes | write a | true | 2
          ungroup | read /cib | deny g | false | 3
          ungroup | read //nodes | write g | true | 3
          ungroup | deny //resources | read g | true | 3
          group | read /cib | deny g | false | 3
          group | read //nodes | read g | true | 3
          group | read /cib | write //group[@id='h'] | true | 2
          clone | read /cib | deny //resources/group | false | 3
          """)
  void permissionsFollow(String edit, String first, String second, boolean visible, int permissions)
      throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP.replace("<p id='a'/>", "<p id='a'><params fake='marked'/></p>"),
            acls(first, second));
    cluster.apply(
        switch (edit) {
          case "rename" -> rename("a", "z");
          case "ungroup" -> new Ungroup("g");
          case "group" -> group("h", "a");
          default -> cloning("g", false);
        });
    assertEquals(permissions, cluster.find("rights").orElseThrow().children().size());
    assertEquals(visible, Xml.write(cluster.asAlice().cib().query("")).contains("marked"));
  }

  @Test
  void noEditShowsAHiddenValue() throws Exception {
    saved(SHOP, acls("read //primitive[starts-with(@id,'pub')]"))
        .refuses(rename("c", "public"), "rights of alice");
    saved("<group id='g'><params id='s' fake='1'/><p id='a'/></group>", acls("read /cib", "deny s"))
        .refuses(new Ungroup("g"), "rights of alice");
    saved("<clone id='k'><params id='s' fake='1'/><p id='a'/></clone>", acls("read /cib", "deny s"))
        .refuses(new Unclone("k"), "rights of alice");
    String sharing = "<p id='a'><params id='s' fake='1'/></p><p id='b'><params id-ref='s'/></p>";
    running(sharing, acls("read /cib", "deny a")).refuses(delete("a"), "would escape");
    SimulatedCluster cluster = running(sharing, acls("read //resources"));
    cluster.apply(delete("a"));
    assertEquals(
        List.of("stop a n1"),
        cluster.operations().stream().filter(one -> one.contains(" a ")).toList());
    assertEquals("fake=1", cluster.values("b"));
  }

  @Test
  void theWrongKindOfResourceIsRefused() throws Exception {
    SimulatedCluster cluster =
        saved(
            SHOP
                + "<clone id='k'><p id='d'/></clone><p id='far' provider='pacemaker' type='remote'/>");
    cluster.refuses(cloning("a", false), "part of a group Clone g");
    cluster.refuses(cloning("k", false), "is a clone Change it");
    cluster.refuses(cloning("g", true), "cannot promote");
    cluster.refuses(
        new CloneResource("c", Optional.empty(), false, pairs("clone-max=x")), "no value");
    cluster.refuses(new Unclone("c"), "not cloned");
    cluster.refuses(new Ungroup("c"), "is in none See");
    cluster.refuses(group("h", "d"), "can't be a member");
    cluster.refuses(group("h", "g"), "can't be a member");
    cluster.refuses(group("c", "a"), "not a group");
    cluster.refuses(
        new MoveIntoGroup(new GroupPosition("g", Optional.of("d"), Optional.empty()), words("c")),
        "no other member");
    cluster.refuses(rename("far", "near"), "remote node");
    cluster.refuses(rename("a", "b"), "the resource 'b' exists");
    cluster.refuses(rename("a", "1"), "can't be an id");
    cluster.refuses(delete("c nothing"), "no resource 'nothing'");
  }

  @Test
  void aSiteWithoutTheTicketStartsNoFormerMember() throws Exception {
    SimulatedCluster cluster = running(SHOP, constraints("<rsc_ticket rsc='g' ticket='site'/>"));
    cluster.apply(new Ungroup("g"));
    assertEquals(List.of(), cluster.operations());
  }
}
