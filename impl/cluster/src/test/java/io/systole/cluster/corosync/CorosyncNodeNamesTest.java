package io.systole.cluster.corosync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableSortedMap;
import io.systole.kernel.NodeName;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class CorosyncNodeNamesTest {

  @Test
  void anIdGetsItsNewNameWhenItEntersTheRing() throws Exception {
    Map<Integer, NodeName> list = new TreeMap<>(Map.of(1, new NodeName("a"), 2, new NodeName("b")));
    CorosyncNodeNames nodes = new CorosyncNodeNames(() -> ImmutableSortedMap.copyOf(list));
    assertEquals("[a, b]", nodes.ringChanged(List.of(1, 2)).toString());

    list.put(2, new NodeName("c"));
    nodes.arrived(List.of(2));
    assertEquals("b", nodes.name(2).value());
    assertEquals("[a]", nodes.ringChanged(List.of(1)).toString());
    assertEquals("[a, c]", nodes.ringChanged(List.of(1, 2)).toString());
  }
}
