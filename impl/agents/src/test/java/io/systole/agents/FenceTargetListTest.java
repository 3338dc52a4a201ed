package io.systole.agents;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSet;
import org.junit.jupiter.api.Test;

/** Parses the output of fence agents for {@code list}. */
final class FenceTargetListTest {

  private static ImmutableSet<String> names(String output) {
    return FenceTargetList.names(output);
  }

  @Test
  void oneTargetPerLine() {
    assertEquals(
        ImmutableSet.of("node1", "node2.example.org"), names("node1\nnode2.example.org\n"));
  }

  @Test
  void severalTargetsPerLine() {
    assertEquals(
        ImmutableSet.of("node1 node2", "node1", "node2", "node3"), names("node1 node2,node3\n"));
    assertEquals(ImmutableSet.of("node1", "node2"), names("node1\\nnode2\\n"));
  }

  @Test
  void numberNameAndStateOfAnOutlet() {
    assertEquals(ImmutableSet.of("1", "node1", "2", "node2"), names("1,node1,on\n2,node2,OFF\n"));
  }

  @Test
  void anOutletMayHaveSpacesInItsName() {
    assertEquals(ImmutableSet.of("2", "outlet 2", "outlet"), names("2,Outlet 2,on"));
  }

  @Test
  void aStateInParenthesesIsNotOfTheName() {
    assertEquals(ImmutableSet.of("vm1(running)", "vm1"), names("vm1(running)"));
  }

  @Test
  void complaintsAreNoTargets() {
    assertEquals(
        ImmutableSet.of("node1"), names("invalid option: cipher\nParse error: variable x\nnode1"));
  }

  @Test
  void anEmptyListHasNoTargets() {
    assertEquals(ImmutableSet.of(), names(" \n\n"));
  }
}
