package io.systole.cluster.jgroups;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgroups.Address;
import org.jgroups.View;
import org.jgroups.util.ExtendedUUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the members of a view when the member lists of the nodes differ. */
final class ViewMembersTest {

  /** A node by its name, a colon and the members that it lists; the oldest comes first. */
  @ParameterizedTest
  @CsvSource({
    "all the same,                    a:abc b:abc c:abc,             abc",
    "a stranger came last,            a:abc b:abc x:abcx,            ab",
    "a stranger came first,           x:abcx a:abc b:abc,            ab",
    "two strangers came first,        x:abcxy y:abcxy a:abc b:abc,   ab",
    "two strangers and one member,    x:abcxy y:abcxy a:abc,         a",
    "a node is added to one list,     a:abcd b:abc c:abc d:abcd,     abc",
    "a node is added to all lists,    a:abcd b:abcd c:abcd d:abcd,   abcd",
    "one node does not list another,  a:abc b:abc c:ac,              ac",
    "a former member is still there,  a:abc b:ab c:abc,              ab",
  })
  void onlyNodesThatListEachOtherCount(String what, String view, String expected) {
    List<Address> members =
        Splitter.on(' ')
            .splitToStream(view)
            .map(node -> address(node.substring(0, 1), node.substring(2)))
            .toList();
    ViewMembers roster = new ViewMembers(new View(members.getFirst(), 7, members));
    assertEquals(
        expected,
        roster.nodes().nodes().stream().map(NodeName::value).collect(Collectors.joining()),
        what);
    assertTrue(roster.holds(roster.sequencer()));
    assertEquals(members.size() - expected.length(), roster.strangers().size());
    assertTrue(expected.contains(roster.nodes().id().creator().value()));
  }

  @Test
  void aNodeOfAnEarlierVersionTellsNoListAndIsJudgedByTheOthers() {
    Address earlier = NodeAddress.of(new NodeName("b"), List.of());
    Address stranger = NodeAddress.of(new NodeName("x"), List.of());
    Address self = address("a", "ab");
    ViewMembers roster = new ViewMembers(new View(self, 7, List.of(self, earlier, stranger)));
    assertTrue(roster.holds(earlier));
    assertFalse(roster.holds(stranger));
  }

  @Test
  void theLongestMemberListFitsIntoAnAddress() {
    List<NodeName> most =
        IntStream.range(0, 128).mapToObj(i -> new NodeName("a-long-node-name" + i)).toList();
    ExtendedUUID address = NodeAddress.of(most.getFirst(), most);
    assertEquals(128, NodeAddress.members(address).orElseThrow().size());
  }

  private static Address address(String name, String members) {
    return NodeAddress.of(
        new NodeName(name),
        members.chars().mapToObj(c -> new NodeName(Character.toString(c))).toList());
  }
}
