package io.systole.cluster.jgroups;

import com.google.common.collect.ImmutableSortedSet;
import io.systole.cluster.group.NodeView;
import io.systole.kernel.NodeName;
import io.systole.kernel.ViewId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jgroups.Address;
import org.jgroups.View;

/**
 * Maps the addresses of a JGroups view to nodes. All members of a view compute the same mapping,
 * because they see the same addresses in the same order.
 *
 * <p>If two addresses have the same name, only the older address is admitted. A restarted node is
 * admitted once its old address has left the view. A second node of the same name is never
 * admitted.
 *
 * <p>Each node's configuration lists the cluster's members. If node A does not list node B, at most
 * one of the two is admitted. The node that more configurations list wins; on a tie, the older.
 */
final class ViewMembers {

  private final View view;
  private final TreeMap<NodeName, Address> addresses = new TreeMap<>();
  private final Map<Address, NodeName> names = new HashMap<>();
  private final Map<Address, String> strangers = new LinkedHashMap<>();

  /** A node of the view, and the node names that its configuration lists, stored as hashes. */
  private record Candidate(
      NodeName name, Address address, int checksum, Optional<Set<Integer>> members) {

    static Candidate of(NodeName name, Address address) {
      return new Candidate(name, address, NodeAddress.checksum(name), NodeAddress.members(address));
    }

    boolean lists(Candidate other) {
      return members.isEmpty() || members.get().contains(other.checksum);
    }
  }

  ViewMembers(View view) {
    this.view = view;
    Map<NodeName, Candidate> candidates = new LinkedHashMap<>();
    for (Address address : view.getMembers()) {
      Optional<NodeName> name = NodeAddress.name(address);
      if (name.isEmpty()) {
        strangers.put(address, "it speaks another version of the protocol; install the same");
      } else if (candidates.containsKey(name.get())) {
        strangers.put(
            address,
            "a node of this name is there already; unless it is just being restarted, give this"
                + " another name");
      } else {
        candidates.put(name.get(), Candidate.of(name.get(), address));
      }
    }
    place(candidates.values().stream().toList());
  }

  private void place(List<Candidate> candidates) {
    Map<Candidate, Long> listed = new HashMap<>();
    for (Candidate one : candidates) {
      listed.put(one, candidates.stream().filter(other -> other.lists(one)).count());
    }
    List<Candidate> ordered = new ArrayList<>(candidates);
    // Prefer nodes that more configurations list. On a tie, the stable sort keeps the older first.
    ordered.sort(Comparator.comparing((Candidate one) -> listed.getOrDefault(one, 0L)).reversed());
    List<Candidate> placed = new ArrayList<>();
    for (Candidate one : ordered) {
      if (placed.stream().allMatch(other -> other.lists(one) && one.lists(other))) {
        placed.add(one);
        addresses.put(one.name(), one.address());
        names.put(one.address(), one.name());
      } else {
        strangers.put(
            one.address(),
            "it is not a <member> in the systole.xml of all nodes, or has not all of them in its"
                + " own; give all nodes the same members, or stop it");
      }
    }
  }

  Optional<NodeName> name(Address address) {
    return Optional.ofNullable(names.get(address));
  }

  /** The address of the oldest admitted node, which puts the messages in order. */
  Address sequencer() {
    return view.getMembers().stream().filter(names::containsKey).findFirst().orElseThrow();
  }

  boolean holds(Address address) {
    return names.containsKey(address);
  }

  /** Maps each address that was not admitted to a text with the reason and the fix. */
  Map<Address, String> strangers() {
    return strangers;
  }

  NodeView nodes() {
    Address creator = view.getViewId().getCreator();
    return new NodeView(
        new ViewId(
            view.getViewId().getId(),
            strangers.containsKey(creator)
                ? addresses.firstKey()
                : NodeAddress.name(creator).orElseGet(addresses::firstKey)),
        ImmutableSortedSet.copyOf(addresses.keySet()));
  }
}
