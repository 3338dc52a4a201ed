package io.systole.cluster.corosync;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Maps;
import io.systole.kernel.NodeName;
import java.util.Collection;
import java.util.TreeMap;

/** Maps Corosync's node ids to names. A node's name is read again when it enters the ring. */
final class CorosyncNodeNames {

  private ImmutableSortedMap<Integer, NodeName> names;

  private ImmutableList<Integer> ring = ImmutableList.of();
  private final NodeList list;

  interface NodeList {
    ImmutableSortedMap<Integer, NodeName> read() throws CorosyncException;
  }

  CorosyncNodeNames(NodeList list) throws CorosyncException {
    this.list = list;
    this.names = list.read();
  }

  static CorosyncNodeNames read() throws CorosyncException {
    return new CorosyncNodeNames(CorosyncMapConnection::nodes);
  }

  /**
   * Reads the names of nodes that enter the ring, because a reload of corosync.conf can reassign
   * ids. Nodes already in the ring are not renamed, so a node joins and leaves under the same name.
   */
  void arrived(Collection<Integer> ids) throws CorosyncException {
    if (!ring.containsAll(ids)) {
      TreeMap<Integer, NodeName> known = new TreeMap<>(names);
      known.putAll(Maps.filterKeys(list.read(), id -> ids.contains(id) && !ring.contains(id)));
      names = ImmutableSortedMap.copyOfSorted(known);
    }
  }

  /** Records a new ring, and returns the names of its nodes. */
  ImmutableSortedSet<NodeName> ringChanged(Collection<Integer> ids) throws CorosyncException {
    arrived(ids);
    ImmutableSortedSet.Builder<NodeName> all = ImmutableSortedSet.naturalOrder();
    for (int id : ids) {
      all.add(name(id));
    }
    ring = ImmutableList.copyOf(ids);
    return all.build();
  }

  NodeName name(int id) throws CorosyncException {
    NodeName known = names.get(id);
    if (known != null) {
      return known;
    }
    arrived(ImmutableList.of(id));
    NodeName read = names.get(id);
    if (read == null) {
      throw new CorosyncException(
          "node "
              + Integer.toUnsignedString(id)
              + " is in the cluster, but not in this node's corosync.conf; bring the nodelist up to"
              + " date on all nodes (corosync-cfgtool -R reads it again)");
    }
    return read;
  }
}
